// Keeps the tree, the list of changes and the open key up to date: it scans the tree at one
// revision, and then watches the prefix from the next one.

// If a watch delivers more than this within FLOOD_MILLIS, the page closes it, waits, and scans
// again. That bounds the work of the tab and of the node, and so many changes can't be read anyway.
const FLOOD_CHANGES = 2000, FLOOD_BYTES = 8 << 20, FLOOD_MILLIS = 5000, FLOOD_PAUSE_MILLIS = 2000;

// A node sends a line at least every 30 s, so a longer silence means that the connection is broken.
const SILENCE_MILLIS_MAX = 45_000;

const GAPS = {
  "flood": "Some changes are left out here, since there were too many. A longer prefix has fewer.",
  "compacted": "Some changes are left out here, since they were compacted before the page could read them.",
  "other-cluster": "The cluster was set up anew. The changes below are from the one before.",
};

async function followPrefix(signal) {
  clearTree();
  clearChanges();
  for (;;) {
    const began = performance.now();
    let position;
    try {
      const {revision, instance} = await scanTree(signal);
      position = {revision, instance, applied: 0};
    } catch (error) {
      if (!(error instanceof Problem)) throw error;
      Object.assign(tree, {rows: [], next: "", total: null, isLoading: false, error, opensExactKey: false});
      showTree();
      return setChangesState("off", explain(error, "watch these keys"));
    }
    const scanMillis = performance.now() - began;
    refreshKey(position.revision);
    if (connection.isStale) return setChangesState("off", "Changes are not shown during stale reads.");
    if (percentEncode(place.prefix).length > QUERY_BYTES_MAX) {
      return setChangesState("off", "This prefix is too long to watch.");
    }
    let gap;
    try {
      gap = await watchPrefix(position, signal);
    } catch (error) {
      if (!(error.kind in GAPS)) return setChangesState("off", explain(error, "watch these keys"));
      gap = error.kind;
    }
    addChange({gap: GAPS[gap]});
    if (gap !== "flood") openKey(); // the revisions may be those of another or a restored cluster
    setChangesState(gap === "flood" ? "sampling" : "connecting");
    await until(signal, {millis: gap === "flood" ? Math.max(FLOOD_PAUSE_MILLIS, 3 * scanMillis) : 500});
  }
}

// watchPrefix applies the changes after a position until there is a flood. It resumes after any
// outage. A hidden tab closes its watch, since a browser has only six connections for each node.
async function watchPrefix(position, signal) {
  for (;;) {
    await untilVisible(signal);
    const stream = new AbortController(), close = () => stream.abort();
    document.addEventListener("visibilitychange", close, {signal: stream.signal});
    try {
      const response = await persist(signal, () => send("watch?" + queryOf({
        prefix: place.prefix, revision: position.revision + 1, instance: position.instance, encoding: "base64",
      }), signal));
      position.instance ??= response.headers.get("Lockstep-Instance");
      setChangesState("live");
      if (!document.hidden && await readWatch(response, position, stream.signal, signal)) return "flood";
      if (!response.body.locked) response.body.cancel().catch(() => {});
    } finally {
      close();
    }
    setChangesState("connecting");
    await until(signal, {millis: 500});
  }
}

// readWatch applies the lines of a response until it ends or `closed` aborts. It returns true for a
// flood. An error line needs no handling: the next attempt gets the same error as its status.
async function readWatch(response, position, closed, signal) {
  const reader = response.body.getReader(), decoder = new TextDecoder(), cancel = () => reader.cancel().catch(() => {});
  closed.addEventListener("abort", cancel);
  let rest = "", period = {end: 0}, seen = 0;
  for (;;) {
    const timer = setTimeout(cancel, SILENCE_MILLIS_MAX);
    const {value} = await reader.read().catch(() => ({}));
    clearTimeout(timer);
    signal.throwIfAborted();
    if (!value) return false;
    if (performance.now() > period.end) period = {end: performance.now() + FLOOD_MILLIS, changes: 0, bytes: 0};
    const lines = decoder.decode(value, {stream: true}).split("\n");
    lines[0] = rest + lines[0];
    rest = lines.pop();
    for (const text of lines) {
      if (period.changes > FLOOD_CHANGES || period.bytes > FLOOD_BYTES) return true;
      const line = JSON.parse(text);
      if (line.error) return false;
      period.changes += line.changes.length;
      period.bytes += text.length;
      // A large revision has several lines. If a watch broke between them, the next one repeats the
      // changes that were applied already.
      for (const change of line.changes) {
        if (++seen <= position.applied) continue;
        position.applied = seen;
        applyChange(change);
      }
      if (!line.more && line.revision > position.revision) {
        position.revision = line.revision;
        position.applied = seen = 0;
      }
    }
  }
}

function applyChange(change) {
  const key = atob(change.key_base64), revision = change.mod_revision;
  const kind = change.deleted ? "deleted" : change.version === 1 ? "created" : "updated";
  if (kind !== "updated") changeTree(key, change.deleted ? -1 : 1);
  addChange({kind, key, revision, preview: previewOf(atob((change.value_base64 ?? "").slice(0, 168)))});
  if (key === place.key) refreshKey(revision, change.deleted);
}
