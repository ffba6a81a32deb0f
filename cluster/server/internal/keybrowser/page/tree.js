// The tree: one page of the keys and the prefixes that are directly below the current prefix.

const ROWS_MAX = 100;

// After a prefix with more than BATCH_KEYS keys the next one is probably large too, so the scan
// asks only for PROBE_KEYS keys.
const BATCH_KEYS = 500, PROBE_KEYS = 8;

const BRANCH_ICON = "M1.5 3h4.5l1.5 2h7v8.5h-13z", KEY_ICON = "M3.5 1.5h6l3 3v10h-9zM6 8h4M6 11h4";

// A row has a path, which is a key or a prefix that ends in a slash, and a count of its keys, which
// is null while that is unknown. next is where the following page begins. total counts the keys
// from the beginning of this page to the end of the prefix.
const tree = {rows: [], next: "", total: null, isLoading: false, error: null, opensExactKey: false};

function rowOf(key) {
  const slash = key.indexOf("/", place.prefix.length);
  return slash < 0 ? {path: key, isBranch: false, count: 0} : {path: key.slice(0, slash + 1), isBranch: true, count: 0};
}

function clearTree() {
  Object.assign(tree, {rows: [], next: "", total: null, isLoading: true, error: null});
  showTree();
}

// scanTree reads the page, and returns the revision and the instance at which it did. When a batch
// ends inside a prefix, the next request begins after that prefix, so a page costs at most one
// request for each row, however many keys there are. Each response has the number of keys up to
// the end of the range, so the difference between two is the number of keys that were skipped.
async function scanTree(signal) {
  const rows = [], to = prefixEnd(place.prefix), showsProgress = tree.rows.length === 0;
  let from = place.from || place.prefix, limit = ROWS_MAX + 1, next = "", first, last, isPinned = true;
  for (let isDone = false; !isDone;) {
    let batch;
    try {
      batch = await readRange({from, to, limit, keysOnly: true, revision: isPinned && first?.revision}, signal);
    } catch (error) {
      if (!first || !isPinned || !["compacted", "future-revision"].includes(error.kind)) throw error;
      isPinned = false;
      continue;
    }
    first ??= batch;
    const skipped = rows.at(-1);
    if (skipped?.count === null && isPinned) {
      skipped.count = skipped.seen + last.count - last.items.length - batch.count;
    }
    const rowsBefore = rows.length;
    for (const {key} of batch.items) {
      const row = rowOf(key);
      if (row.path !== rows.at(-1)?.path) {
        if (rows.length === ROWS_MAX) {
          next = row.path;
          break;
        }
        rows.push(row);
      }
      rows.at(-1).count++;
    }
    isDone = Boolean(next) || !batch.more;
    if (!isDone) {
      const row = rows.at(-1);
      limit = skipped?.count > BATCH_KEYS && rows.length === rowsBefore + 1 ? PROBE_KEYS : BATCH_KEYS;
      last = batch;
      from = row.isBranch ? prefixEnd(row.path) : row.path + "\0";
      if (row.isBranch) Object.assign(row, {seen: row.count, count: null});
    }
    if (showsProgress || isDone) {
      Object.assign(tree, {rows, next, total: first.count, isLoading: !isDone, error: null});
      showTreeSoon();
    }
    if (tree.opensExactKey && rows[0]?.path === place.prefix) location.replace(keyHref(place.prefix));
    tree.opensExactKey = false;
  }
  return first;
}

// changeTree applies the creation (+1) or the deletion (-1) of a key, so that no change needs a scan.
function changeTree(key, difference) {
  if (key < place.from) return;
  tree.total += difference;
  showTreeSoon();
  if (tree.next && key >= tree.next) return;
  const {rows} = tree, wanted = rowOf(key);
  let at = rows.findIndex(row => row.path >= wanted.path);
  if (at < 0) at = rows.length;
  if (rows[at]?.path !== wanted.path) rows.splice(at, 0, wanted);
  if (rows[at].count !== null && (rows[at].count += difference) <= 0) rows.splice(at, 1);
  if (rows.length > ROWS_MAX) tree.next = rows.pop().path;
}

let rowNodes = new Map(); // by link
const showTreeSoon = throttled(100, () => showTree());

function showTree() {
  const before = rowNodes, base = parentOf(place.prefix).length;
  rowNodes = new Map();
  for (const {path, isBranch, count} of tree.rows) {
    const href = isBranch ? hrefOf({prefix: path}) : keyHref(path), id = base + href;
    const node = before.get(id) ?? el("li", {}, el("a", {href, class: isBranch ? "row branch" : "row"},
      svg("svg", {viewBox: "0 0 16 16", "aria-hidden": "true"}, svg("path", {d: isBranch ? BRANCH_ICON : KEY_ICON})),
      path.length > base ? showName(path.slice(base)) : showName(path), el("span", {class: "soft"})));
    rowNodes.set(id, node);
    markCurrent(node.firstChild, !isBranch && path === place.key);
    put(node.firstChild.lastChild, isBranch ? count !== null && plural(count, "key") :
      path.length === base && "the prefix itself");
  }
  reconcile($("rows"), [...rowNodes.values()]);
  $("tree").setAttribute("aria-busy", tree.isLoading);
  put($("tree-count"), tree.total !== null && amount(tree.total) + (place.from ? " from this page on" : ""));
  put($("tree-message"), treeMessage());
  put($("tree-paging"), place.from && el("a", {href: hrefOf({prefix: place.prefix})}, "First page") || null,
    tree.next && el("a", {href: hrefOf({prefix: place.prefix, from: tree.next}), rel: "next"}, "More keys") || null);
}

function treeMessage() {
  if (tree.error?.kind === "permission-denied") {
    const prefixes = (tree.error.caller?.prefixes ?? []).map(fromText);
    return [el("p", {}, explain(tree.error, place.prefix ? "list this prefix" : "list all keys"),
      prefixes.length ? " It has access to these prefixes:" : " Enter a prefix that it may read in the field above."),
    prefixes.map(prefix => el("p", {}, el("a", {href: hrefOf({prefix})}, showName(prefix))))];
  }
  if (tree.error) return explain(tree.error);
  if (tree.isLoading) return "Loading…";
  if (tree.rows.length > 0) return null;
  if (place.from || tree.next) return "This page has no keys.";
  if (place.prefix) return "No key begins with this prefix.";
  return [el("p", {}, "The store is empty. Add a key with “New key”, or from a terminal:"),
    el("pre", {}, `curl -X PUT -d hello ${new URL("../v1/greeting", location)}`)];
}

// PATH_PARTS_MAX bounds the links to the prefixes above the current one.
const PATH_PARTS_MAX = 32;

function showPath() {
  const parts = place.prefix.match(/[^/]*\/|[^/]+/g) ?? [];
  if (parts.length > PATH_PARTS_MAX) parts.unshift(parts.splice(0, parts.length - PATH_PARTS_MAX + 1).join(""));
  const link = (prefix, content) =>
    el("a", {href: hrefOf({prefix}), "aria-current": prefix === place.prefix && !place.key && "true"}, content);
  put($("path"), link("", "All keys"), parts.map((part, i) => link(parts.slice(0, i + 1).join(""), showName(part))));
}
