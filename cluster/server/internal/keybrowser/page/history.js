// The earlier values of the open key. The value before one that was written at revision N is the
// key's value at revision N-1, so each costs one request.

const VERSIONS_MAX = 200; // rows
const VERSIONS_AT_FIRST = 4, VERSIONS_PER_CLICK = 20;
const VERSION_BYTES_MAX = 256 << 10; // loading stops early when the values exceed this

// rows describes versions since the key was last created, newest first. Versions between them may
// be missing. A row has only a preview of its value, and in `end` why the one before can't be read.
const versions = {rows: [], loadingAfter: null, task: new Task()};

function clearHistory() {
  versions.task.stop();
  Object.assign(versions, {rows: [], loadingAfter: null});
}

// addVersion adds an item to the history, and returns its row. With the first item it loads a few more.
function addVersion({created, modified, version, value}) {
  if (versions.rows[0]?.created !== created) clearHistory();
  const {rows} = versions;
  let at = rows.findIndex(row => row.version <= version);
  if (at < 0) at = rows.length;
  if (rows[at]?.version === version) return rows[at];
  const row = {created, modified, version, size: sizeOf(value), preview: previewOf(value)};
  rows.splice(at, 0, row);
  // Drop a row that is far from the new one, but neither the newest nor the one on display.
  const isSpare = (other, i) => i > 0 && other.modified !== shownItem()?.modified;
  if (rows.length > VERSIONS_MAX) {
    rows.splice(at < VERSIONS_MAX / 2 ? rows.findLastIndex(isSpare) : rows.findIndex(isSpare), 1);
  }
  if (rows.length === 1 && value.length < VERSION_BYTES_MAX) loadVersions(row, VERSIONS_AT_FIRST - 1);
  return row;
}

const lacksPrevious = row => row.version > 1 && !versions.rows.some(other => other.version === row.version - 1);

// loadVersions reads up to count versions before a row.
function loadVersions(row, count) {
  versions.task.start(async signal => {
    try {
      for (let bytes = 0; count > 0 && bytes < VERSION_BYTES_MAX && lacksPrevious(row); count--) {
        versions.loadingAfter = row;
        showHistory();
        const {item} = await readKey(place.key, row.modified - 1, signal);
        if (item?.created !== row.created) throw new Problem(410, {type: "#compacted"}); // as after an import
        bytes += item.value.length;
        row = addVersion(item);
      }
    } catch (error) {
      row.end = error.kind === "compacted" ? "Older values are compacted." : explain(error, "read this key");
    }
    versions.loadingAfter = null;
    showHistory();
  });
}

function showHistory() {
  const {rows} = versions, oldest = rows.at(-1);
  const more = (row, text) => row.end ??
    button(versions.loadingAfter === row ? "Loading…" : text, () => loadVersions(row, VERSIONS_PER_CLICK),
      {class: "plain", "data-after": row.modified});
  $("history").hidden = !oldest;
  reconcile($("history-rows"), rows.map((row, i) => {
    row.node ??= el("li", {}, el("a", {class: "row"}, el("span", {class: "version"}, "Version " + row.version),
      el("span", {class: "preview"}, row.preview), el("span", {class: "soft size"}, row.size),
      el("span", {class: "soft"}, "revision " + row.modified)), el("div", {class: "between soft"}));
    const [link, between] = row.node.children, missing = row === oldest ? 0 : row.version - rows[i + 1].version - 1;
    link.href = hrefOf({...place, revision: row.modified === opened.current?.modified ? "" : row.modified});
    markCurrent(link, row.modified === shownItem()?.modified);
    put(between, missing > 0 && more(row, plural(missing, "version") + " in between"));
    return row.node;
  }));
  put($("history-end"), oldest && (oldest.version === 1 ? `The key was created here, at revision ${oldest.created}.` :
    more(oldest, "Older values")));
}
