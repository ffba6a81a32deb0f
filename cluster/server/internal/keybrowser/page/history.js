// The earlier values of the open key. The value before one that was written at revision N is the
// key's value at revision N-1, so each costs one request.

const VERSIONS_MAX = 200; // rows
const VERSIONS_AT_FIRST = 4;
const VERSIONS_PER_CLICK = 20;
const VERSION_BYTES_MAX = 256 << 10; // loading stops early when the values exceed this

const versions = {
  // rows describes versions since the key was last created, newest first. Versions between them may
  // be missing. A row has only a preview of its value, and in `end` why the one before can't be read.
  rows: [],
  loadingAfter: null, // the row whose predecessor the task is reading
  task: new Task(),
};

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
  const {rows} = versions;
  $("history").hidden = rows.length === 0;
  rows.forEach((row, i) => showVersion(row, rows[i + 1]));
  reconcile($("history-rows"), rows.map(row => row.node));
  const oldest = rows.at(-1);
  if (!oldest) put($("history-end"));
  else if (oldest.version === 1) put($("history-end"), `The key was created here, at revision ${oldest.created}.`);
  else put($("history-end"), moreVersions(oldest, "Older values"));
}

// showVersion creates or updates a row's element. older is the row below it, if there is one.
function showVersion(row, older) {
  row.node ??= el("li", {},
    el("a", {class: "row"},
      el("span", {class: "version"}, "Version " + row.version),
      el("span", {class: "preview"}, row.preview),
      el("span", {class: "soft size"}, row.size),
      el("span", {class: "soft"}, "revision " + row.modified)),
    el("div", {class: "between soft"}));
  const [link, between] = row.node.children;
  const isCurrent = row.modified === opened.current?.modified;
  const missing = older ? row.version - older.version - 1 : 0;
  link.href = hrefOf({...place, revision: isCurrent ? "" : row.modified});
  markCurrent(link, row.modified === shownItem()?.modified);
  put(between, missing > 0 && moreVersions(row, plural(missing, "version") + " in between"));
}

// moreVersions returns the button that loads the versions before a row, or why they can't be loaded.
function moreVersions(row, text) {
  if (row.end) return row.end;
  // Without data-after, put would keep the button of another row, since it looks the same.
  return button(versions.loadingAfter === row ? "Loading…" : text, () => loadVersions(row, VERSIONS_PER_CLICK),
    {class: "plain", "data-after": row.modified});
}
