// Shows a value as text, JSON or hex. A large value is shown in parts, so that the page stays quick.

const FORMAT_NAMES = {text: "Text", json: "JSON", hex: "Hex"};
const PART_BYTES = {text: 64 << 10, json: 32 << 10, hex: 4 << 10};

// INDENT_MAX bounds the indentation, which would otherwise grow with the square of a value's size.
const INDENT_MAX = 20;

function isJSON(bytes) {
  try {
    JSON.parse(toText(bytes) ?? "");
    return true;
  } catch {
    return false;
  }
}

// indentJSON changes only the white space of valid JSON. Parsing and printing it would round large
// numbers, drop repeated members and reorder others.
function indentJSON(bytes) {
  const lineBreaks = Array.from({length: INDENT_MAX + 1}, (_, depth) => "\n" + "  ".repeat(depth));
  let depth = 0;
  const lineBreak = () => lineBreaks[Math.min(depth, INDENT_MAX)];
  return bytes.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|[[{][ \t\r\n]*[\]}]|[[\]{},:]|[ \t\r\n]+/g, token => {
    switch (token[0]) {
      case '"': return token;
      case ":": return ": ";
      case ",": return "," + lineBreak();
      case "[": case "{":
        if (token.length > 1) return token[0] + token.at(-1);
        depth++;
        return token + lineBreak();
      case "]": case "}":
        depth--;
        return lineBreak() + token;
      default: return "";
    }
  });
}

// colourJSON works on lines of indented JSON. A line that is cut off at a part's edge stays plain.
function colourJSON(bytes) {
  const show = (kind, part) => part ? el("span", {class: kind}, showEscapes(part, ESCAPED_IN_VALUES)) : null;
  return bytes.split(/(?<=\n)/).map(line => {
    const parts = line.match(/^( *)(?:("(?:[^"\\]|\\.)*")(: ))?(?:("(?:[^"\\]|\\.)*")|([\w.+-]+))?([[\]{},]*\n?)$/);
    if (!parts) return showEscapes(line, ESCAPED_IN_VALUES);
    const [, indent, member, colon, string, literal, end] = parts;
    return [indent, show("member", member), colon, show("string", string), show("literal", literal), end];
  });
}

function hexDump(bytes, offset) {
  return (bytes.match(/.{1,16}/gs) ?? []).map((line, i) => (offset + 16 * i).toString(16).padStart(8, "0") + "  " +
    [...line].map(hexOf).join(" ").padEnd(49) + line.replace(/[^ -~]/g, ".")).join("\n");
}

// formatsOf returns the formats that suit a value, the best one first.
function formatsOf(value) {
  if (!isText(value)) return ["hex", "text"];
  if (!isJSON(value)) return ["text", "hex"];
  return /^\s*[[{]/.test(value) ? ["json", "text", "hex"] : ["text", "json", "hex"];
}

// valueBlock returns the element for the part of some bytes that has a given index.
function valueBlock(bytes, format, index = 0) {
  const size = PART_BYTES[format], edge = i => format === "hex" ? i * size : characterStart(bytes, i * size);
  const part = bytes.slice(edge(index), edge(index + 1));
  return el("pre", {class: format, tabindex: 0, role: "region", "aria-label": "Value"},
    bytes === "" ? el("i", {class: "soft"}, "The value is empty.") : format === "hex" ? hexDump(part, edge(index)) :
    format === "json" ? colourJSON(part) : showEscapes(part, ESCAPED_IN_VALUES));
}

// viewer has the value on display, and in `bytes` what is shown of it in the current format.
const viewer = {value: null, formats: [], format: "", bytes: "", part: 0};

function showValue(value) {
  $("value").hidden = value === undefined;
  if (value === undefined) return Object.assign(viewer, {value: null, bytes: "", part: 0});
  const isNew = value !== viewer.value, formats = isNew ? formatsOf(value) : viewer.formats;
  const format = formats.includes(place.as) ? place.as : formats[0];
  put($("formats"), Object.keys(FORMAT_NAMES).filter(as => formats.includes(as)).map(as =>
    el("a", {href: hrefOf({...place, as}), "aria-current": as === format && "true"}, FORMAT_NAMES[as])));
  if (!isNew && format === viewer.format) return;
  const part = format === viewer.format ? viewer.part : 0, scrolled = $("value-text").firstChild?.scrollTop;
  const isUpdate = viewer.value !== null && format === viewer.format;
  Object.assign(viewer, {value, formats, format, bytes: format === "json" ? indentJSON(value) : value});
  $("copy-value").hidden = formats[0] === "hex";
  showValuePart(part);
  if (isUpdate) $("value-text").firstChild.scrollTop = scrolled;
}

const previousPart = () => showValuePart(viewer.part - 1), nextPart = () => showValuePart(viewer.part + 1);

function showValuePart(wanted) {
  const parts = Math.max(1, Math.ceil(viewer.bytes.length / PART_BYTES[viewer.format]));
  const part = viewer.part = Math.min(wanted, parts - 1);
  put($("value-text"), valueBlock(viewer.bytes, viewer.format, part));
  put($("value-paging"), parts > 1 && [`Part ${part + 1} of ${amount(parts)}`,
    part > 0 && button("Previous", previousPart, {class: "plain"}),
    part < parts - 1 && button("Next", nextPart, {class: "plain"}),
    part < parts - 1 && button("Last", () => showValuePart(Infinity), {class: "plain"})]);
}

$("copy-value").addEventListener("click", event => {
  event.currentTarget.dataset.copy = toText(viewer.value);
  copy(event);
  delete event.currentTarget.dataset.copy;
});

$("download").addEventListener("click", () => {
  const href = URL.createObjectURL(new Blob([toArray(viewer.value)], {type: "application/octet-stream"}));
  const name = place.key.slice(parentOf(place.key).length).replace(/[^\w.-]+/g, "_").slice(0, 100);
  el("a", {href, download: /\w/.test(name) ? name : "value"}).click();
  setTimeout(() => URL.revokeObjectURL(href), 10_000);
});
