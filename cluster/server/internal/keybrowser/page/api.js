// The reads of the HTTP API. They use /keys instead of /v1/KEY, because a browser can't name the
// keys "." and ".." in a path, and proxies change paths.

// QUERY_BYTES_MAX keeps a request line below the 8 KiB that proxies commonly allow.
const QUERY_BYTES_MAX = 7000;

const queryOf = parameters => Object.entries(parameters).filter(([, value]) => value)
  .map(([name, value]) => name + "=" + percentEncode(String(value))).join("&");

const bytesOf = (object, name) =>
  name + "_base64" in object ? atob(object[name + "_base64"]) : fromText(object[name] ?? "");

const itemOf = object => ({
  key: bytesOf(object, "key"), value: bytesOf(object, "value"), created: object.create_revision,
  modified: object.mod_revision, version: object.version, lease: object.lease,
});

const read = (path, signal) => persist(signal, () => send(path, signal).then(bodyOf));

// readRange reads keys from `from` up to `to`, exclusive; "" is no bound. It returns the items, the
// number of all keys in the range, whether the limit has cut the items short, the revision that was
// read, and the cluster's instance.
function readRange({from, to, limit, revision, keysOnly}, signal) {
  return persist(signal, async () => {
    const query = queryOf({
      from, to, limit, revision, only: keysOnly && "keys", encoding: "base64",
      consistency: connection.isStale && "stale",
    });
    const range = {
      key_base64: btoa(from || "\0"), range_end_base64: btoa(to || "\0"), limit, keys_only: Boolean(keysOnly),
      revision: Number(revision || 0),
    };
    const response = await (query.length <= QUERY_BYTES_MAX ? send("keys?" + query, signal) :
      send("txn", signal, {method: "POST", body: JSON.stringify({success: [{range}]})}));
    const body = await bodyOf(response);
    if (body.reads_unavailable) throw new Problem(400, {title: "The key is too long to read so large a value"});
    const list = body.results?.[0].range ?? body;
    return {
      items: list.keys.map(itemOf), count: list.count, more: list.more, revision: range.revision || body.revision,
      instance: response.headers.get("Lockstep-Instance"),
    };
  });
}

// readKey returns a key's item, which is undefined if the key is absent, and the revision that was read.
async function readKey(key, revision, signal) {
  const list = await readRange({from: key, to: key + "\0", limit: 1, revision}, signal);
  return {item: list.items[0], revision: list.revision};
}
