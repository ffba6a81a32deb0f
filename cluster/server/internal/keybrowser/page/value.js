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
  // A token is a string, an empty array or object, a punctuation mark, or white space.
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
    // A line has an indent, perhaps a member's name, perhaps a string or a literal, and punctuation.
    const parts = line.match(/^( *)(?:("(?:[^"\\]|\\.)*")(: ))?(?:("(?:[^"\\]|\\.)*")|([\w.+-]+))?([[\]{},]*\n?)$/);
    if (!parts) return showEscapes(line, ESCAPED_IN_VALUES);
    const [, indent, member, colon, string, literal, end] = parts;
    return [indent, show("member", member), colon, show("string", string), show("literal", literal), end];
  });
}

// hexLines splits bytes into lines of 16, and hexPairs shows such a line.
const hexLines = bytes => bytes.match(/.{1,16}/gs) ?? [];
const hexPairs = line => [...line].map(hexOf).join(" ");

function hexDump(bytes, offset) {
  return hexLines(bytes).map((line, i) => {
    const address = (offset + 16 * i).toString(16).padStart(8, "0");
    return address + "  " + hexPairs(line).padEnd(49) + line.replace(/[^ -~]/g, ".");
  }).join("\n");
}

// formatsOf returns the formats that suit a value, the best one first.
function formatsOf(value) {
  if (!isText(value)) return ["hex", "text"];
  if (!isJSON(value)) return ["text", "hex"];
  return /^\s*[[{]/.test(value) ? ["json", "text", "hex"] : ["text", "json", "hex"];
}

// valueBlock returns the element for the part of some bytes that has a given index.
function valueBlock(bytes, format, index = 0) {
  const startOf = i => format === "hex" ? i * PART_BYTES.hex : characterStart(bytes, i * PART_BYTES[format]);
  const part = bytes.slice(startOf(index), startOf(index + 1));
  const block = content => el("pre", {class: format, tabindex: 0, role: "region", "aria-label": "Value"}, content);
  if (bytes === "") return block(el("i", {class: "soft"}, "The value is empty."));
  if (format === "hex") return block(hexDump(part, startOf(index)));
  if (format === "json") return block(colourJSON(part));
  return block(showEscapes(part, ESCAPED_IN_VALUES));
}

const viewer = {
  value: null, // the value on display, or null
  formats: [], // those that suit it
  format: "",
  bytes: "",   // the value as that format shows it: indented if it is JSON
  part: 0,     // the index of the part of these bytes that is on display
};

// showValue shows a value in the format that the location names, or hides the viewer for undefined.
// If only the value changes, the part and the scroll position stay.
function showValue(value) {
  $("value").hidden = value === undefined;
  if (value === undefined) {
    Object.assign(viewer, {value: null, format: "", bytes: "", part: 0});
    return;
  }
  const formats = value === viewer.value ? viewer.formats : formatsOf(value);
  const format = formats.includes(place.as) ? place.as : formats[0];
  put($("formats"), Object.keys(FORMAT_NAMES).filter(as => formats.includes(as)).map(as =>
    el("a", {href: hrefOf({...place, as}), "aria-current": as === format && "true"}, FORMAT_NAMES[as])));

  const isSameFormat = format === viewer.format;
  if (isSameFormat && value === viewer.value) return;
  const scrollTop = isSameFormat ? $("value-text").firstChild.scrollTop : 0;
  Object.assign(viewer, {value, formats, format, bytes: format === "json" ? indentJSON(value) : value});
  $("copy-value").hidden = formats[0] === "hex";
  showValuePart(isSameFormat ? viewer.part : 0);
  $("value-text").firstChild.scrollTop = scrollTop;
}

function showValuePart(wanted) {
  const parts = Math.max(1, Math.ceil(viewer.bytes.length / PART_BYTES[viewer.format]));
  viewer.part = Math.min(wanted, parts - 1);
  const isLast = viewer.part === parts - 1;
  put($("value-text"), valueBlock(viewer.bytes, viewer.format, viewer.part));
  put($("value-paging"), parts > 1 && [
    `Part ${viewer.part + 1} of ${amount(parts)}`,
    viewer.part > 0 && button("Previous", () => showValuePart(viewer.part - 1), {class: "plain"}),
    !isLast && button("Next", () => showValuePart(viewer.part + 1), {class: "plain"}),
    !isLast && button("Last", () => showValuePart(Infinity), {class: "plain"}),
  ]);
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
