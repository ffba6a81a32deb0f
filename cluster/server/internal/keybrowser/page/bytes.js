// Keys and values are byte strings: JavaScript strings with one character from 0 to 255 for each
// byte, as atob returns them. They compare in the store's order, and can be keys of a Map.

function toArray(bytes) {
  const array = new Uint8Array(bytes.length);
  for (let i = 0; i < bytes.length; i++) array[i] = bytes.charCodeAt(i);
  return array;
}

function fromArray(array) {
  const parts = [];
  for (let i = 0; i < array.length; i += 8192) { // a call takes a limited number of arguments
    parts.push(String.fromCharCode.apply(null, array.subarray(i, i + 8192)));
  }
  return parts.join("");
}

const isASCII = bytes => !/[\x80-\uffff]/.test(bytes);
const fromText = text => isASCII(text) ? text : fromArray(new TextEncoder().encode(text));
const strictUTF8 = new TextDecoder("utf-8", {fatal: true, ignoreBOM: true});

// toText decodes UTF-8, and keeps a byte order mark. It returns null if the bytes are not UTF-8.
function toText(bytes) {
  try {
    return isASCII(bytes) ? bytes : strictUTF8.decode(toArray(bytes));
  } catch {
    return null;
  }
}

// isText reports whether bytes are UTF-8 without control characters, except tabs and line ends.
const isText = bytes => !/[\0-\x08\x0b\x0c\x0e-\x1f\x7f]/.test(bytes) && toText(bytes) !== null;

const hexOf = byte => byte.charCodeAt(0).toString(16).padStart(2, "0");
const byteOf = hex => String.fromCharCode(parseInt(hex, 16));
const percentEncode = bytes => bytes.replace(/[^\w.~/-]/g, byte => "%" + hexOf(byte).toUpperCase());
const percentDecode = text => fromText(text).replace(/%([0-9a-f]{2})/gi, (_, hex) => byteOf(hex));

// prefixEnd returns the first key after all keys that have a prefix, or "" if there is none.
function prefixEnd(prefix) {
  let n = prefix.length;
  while (n > 0 && prefix[n - 1] === "\xff") n--;
  return n === 0 ? "" : prefix.slice(0, n - 1) + String.fromCharCode(prefix.charCodeAt(n - 1) + 1);
}

// parentOf returns a key up to and including its last slash.
const parentOf = key => key.slice(0, key.lastIndexOf("/") + 1);

function sizeOf(bytes) {
  const rounded = n => n.toLocaleString("en-US", {maximumFractionDigits: 1});
  if (bytes.length < 10 << 10) return plural(bytes.length, "byte");
  if (bytes.length < 1 << 20) return rounded(bytes.length / (1 << 10)) + " KiB";
  return rounded(bytes.length / (1 << 20)) + " MiB";
}
