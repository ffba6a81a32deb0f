// The operations that the page embeds (pageData in Go). The scripts identify an operation by p, its
// position in the embedded columns, from 0.

const record = JSON.parse(document.getElementById("record").textContent);

const KINDS = ["", "get", "put", "delete", "append", "transaction", "acquire", "release"];
const OUTCOMES = ["unknown", "done", "condition failed", "refused"];
const UNKNOWN = 0, FAILED = 2, REFUSED = 3;
const FAULT = 1, LEADER = 2, NOTE = 3;
const STRIPS = {[FAULT]: "faults", [LEADER]: "leader", [NOTE]: "notes"};
const MANY = {...STRIPS, [LEADER]: "leaders"};

const cols = record.ops;
const count = cols.index.length;
const starts = Float64Array.from(cols.invoke);
const ends = Float64Array.from(cols.length, (length, p) => length < 0 ? Infinity : cols.invoke[p] + length);
const places = new Map(); // index in the history -> p
cols.index.forEach((index, p) => places.set(index, p));
const inTime = Uint32Array.from({length: count}, (_, p) => p).sort((a, b) => starts[a] - starts[b] || a - b);

const pins = new Map(); // p -> [{card, number}]: the numbered pins of contradicting operations
record.cards.forEach((card, c) => card.ops.slice(0, card.focus).forEach((index, n) => {
  const p = places.get(index);
  pins.set(p, [...(pins.get(p) || []), {card: c + 1, number: n + 1}]);
}));

const isRead = p => cols.readOnly[p] === 1; // the operation can't write
const callOf = p => record.strings[cols.call[p]];
const resultOf = p => record.strings[cols.result[p]];
const clientOf = p => record.clients[cols.client[p]];
const keyOf = p => record.keys[cols.key[p]];
const whereOf = p => (keyOf(p).group ? "" : "key ") + cut(keyOf(p).name, 80);
const shortOf = p => isRead(p)
  ? callOf(p) + (cols.outcome[p] === 1 ? " → " + resultOf(p) : " " + OUTCOMES[cols.outcome[p]])
  : callOf(p) + (cols.outcome[p] === UNKNOWN ? " ?" : cols.outcome[p] === FAILED ? " ≠" : cols.outcome[p] === REFUSED ? " ✕" : "");

// hueOf names an operation's colour in the style sheet.
const hueOf = p => isRead(p) ? "read" : ["delete", "transaction"].find(kind => kind === KINDS[cols.kind[p]]) || "write";

function classOf(p) {
  return hueOf(p) + (["  unknown", "", " failed", " refused"][cols.outcome[p]] || "");
}
