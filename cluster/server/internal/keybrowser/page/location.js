// The location is in the URL's fragment, so that the back button, a reload and links work:
//
//   #prefix=a/&from=a/m&key=a/b&revision=7&as=hex    the keys, a page of them, a key, an earlier value
//   #view=leases&after=12, #view=leases&lease=12     the leases, or one of them

const PLACE_FIELDS = ["view", "prefix", "from", "key", "revision", "as", "after", "lease"];

// place is the current location. Each field is a byte string, and "" if it is absent.
let place = {};

function readPlace() {
  const found = Object.fromEntries(PLACE_FIELDS.map(name => [name, ""]));
  for (const pair of location.hash.slice(1).split("&")) {
    const [, name, value] = pair.match(/^([^=]*)=?(.*)$/s);
    if (PLACE_FIELDS.includes(name)) found[name] = percentDecode(value);
  }
  const hasPrefix = /[#&]prefix=/.test(location.hash);
  if (found.key && !(hasPrefix && found.key.startsWith(found.prefix))) found.prefix = parentOf(found.key);
  if (!found.from.startsWith(found.prefix)) found.from = "";
  if (!/^[1-9]\d*$/.test(found.revision)) found.revision = "";
  for (const name of ["after", "lease"]) if (!/^\w+$/.test(found[name])) found[name] = "";
  return found;
}

// hrefOf returns the link to a location. A key without a prefix is shown under its parent.
function hrefOf(fields) {
  const isSet = name => fields[name] || name === "prefix" && fields.prefix === "" && fields.key?.includes("/");
  return "#" + PLACE_FIELDS.filter(isSet).map(name => name + "=" + percentEncode(String(fields[name]))).join("&");
}

// keyHref returns the link that opens a key and leaves the tree as it is.
const keyHref = (key, revision) => hrefOf({prefix: place.prefix, from: place.from, key, revision});
