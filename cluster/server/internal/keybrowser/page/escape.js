// Shows bytes as text with visible escapes, and parses the keys that users type.

// NAME_BYTES_MAX is the length above which the page shows only the beginning and the end of a name.
const NAME_BYTES_MAX = 160;

const NAMED_ESCAPES = {"\n": "\\n", "\r": "\\r", "\t": "\\t", "\\": "\\\\"};
const escapeCharacter = character => NAMED_ESCAPES[character] ??
  (character < "\x80" ? "\\x" + hexOf(character) : `\\u{${character.codePointAt(0).toString(16)}}`);

// INVISIBLE matches characters that show nothing, look like a blank, or change the text around them.
const INVISIBLE = String.raw`(?! )[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}\u2800\ufffc\ufffd]`;
const ESCAPED_IN_KEYS = new RegExp(String.raw`((?:${INVISIBLE}|\\|^ | $| (?= )|(?<= ) )+)`, "u");
const ESCAPED_IN_VALUES = new RegExp(String.raw`((?:(?![\n\t])${INVISIBLE})+)`, "u");
const ESCAPED_IN_ASCII = /((?:[^ -~]|\\|^ | $)+)/u;
const MULTIBYTE = /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|[\x80-\xff]/g;

// splitEscapes returns the parts of a text: plain ones at even indexes, and escapes between them.
// pattern captures the characters to escape. Bytes that are not UTF-8 are always escaped.
function splitEscapes(bytes, pattern) {
  // A lone surrogate represents each invalid byte, since no UTF-8 decodes to one.
  const invalid = sequence => sequence.replace(/./gs, byte => String.fromCharCode(0xdc00 + byte.charCodeAt(0)));
  const text = toText(bytes) ?? bytes.replace(MULTIBYTE, sequence => toText(sequence) ?? invalid(sequence));
  const escape = c => /\p{Cs}/u.test(c) ? "\\x" + (c.charCodeAt(0) - 0xdc00).toString(16) : escapeCharacter(c);
  return text.split(pattern).map((part, i) => i % 2 ? [...part].map(escape).join("") : part);
}

const showEscapes = (bytes, pattern) =>
  splitEscapes(bytes, pattern).map((part, i) => i % 2 ? el("span", {class: "escape"}, part) : part || null);

// keyText returns a key as a user would type it. asciiText does so with ASCII characters only.
const keyText = key => splitEscapes(key, ESCAPED_IN_KEYS).join("");
const asciiText = key => splitEscapes(key, ESCAPED_IN_ASCII).join("");

// parseKey is the inverse of keyText. A backslash that begins no escape is a backslash.
function parseKey(text) {
  return fromText(text).replace(/\\(?:x([0-9a-fA-F]{2})|u\{([0-9a-fA-F]{1,6})\}|[nrt\\])/g, (escape, byte, point) => {
    if (byte) return byteOf(byte);
    if (!point) return Object.keys(NAMED_ESCAPES).find(character => NAMED_ESCAPES[character] === escape);
    return parseInt(point, 16) > 0x10ffff ? escape : fromText(String.fromCodePoint(parseInt(point, 16)));
  });
}

// showName returns the element for a key or a part of one. Different names could look the same if
// they are shortened or not ASCII (Latin and Cyrillic "a", or a missing font), so these get a
// checksum.
function showName(bytes) {
  const show = part => showEscapes(part, ESCAPED_IN_KEYS), isLong = bytes.length > NAME_BYTES_MAX;
  const tail = characterStart(bytes, bytes.length - 24);
  const name = el("bdi", {dir: "ltr"}, !isLong ? show(bytes) :
    [show(bytes.slice(0, characterStart(bytes, NAME_BYTES_MAX - 48))), el("span", {class: "escape"}, "…"),
      show(bytes.slice(tail))]);
  const title = "A checksum, since different keys can look the same";
  return el("span", {class: "name"}, name,
    (isLong || !isASCII(name.textContent)) && el("span", {class: "checksum", title}, "#" + checksum(bytes)));
}

// characterStart returns the start of the UTF-8 character that has the byte at an offset.
function characterStart(bytes, offset) {
  for (let i = offset; i > 0 && i > offset - 4; i--) if ((bytes.charCodeAt(i) & 0xc0) !== 0x80) return i;
  return offset;
}

// checksum is the 32-bit FNV-1a hash.
function checksum(bytes) {
  let hash = 0x811c9dc5;
  for (let i = 0; i < bytes.length; i++) hash = Math.imul(hash ^ bytes.charCodeAt(i), 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, "0");
}

// previewOf returns the beginning of a value as one line. The result shares no memory with the value.
function previewOf(value) {
  const start = value.slice(0, characterStart(value, 120)).replace(/[ \t\r]*\n[ \t\r\n]*/g, " ");
  return splitEscapes(fromArray(toArray(start)), ESCAPED_IN_VALUES).join("") + (value.length > 120 ? "…" : "");
}
