// The earlier values of the open key. The value before one that was written at revision N is the
// key's value at revision N-1, so each costs one request.

const VERSIONS_MAX = 200; // rows; beyond that the newest ones are dropped
const VERSIONS_AT_FIRST = 4, VERSIONS_PER_CLICK = 20;
const VERSION_BYTES_MAX = 256 << 10; // a step ends early when its values exceed this

// A row describes a version, and has only a preview of its value. end says why there are no more.
const versions = {rows: [], end: "", isLoading: false, task: new Task()};

const versionOf = ({created, modified, version, value}) =>
  ({created, modified, version, size: sizeOf(value), preview: previewOf(value)});

function clearHistory() {
  versions.task.stop();
  Object.assign(versions, {rows: [], end: "", isLoading: false});
  showHistory();
}

// beginHistory makes the history begin at an item, unless it has that version already.
function beginHistory(item) {
  const {rows} = versions, newest = rows[0];
  if (rows.some(row => row.modified === item.modified)) return;
  if (newest?.created === item.created && newest.version + 1 === item.version && rows.length < VERSIONS_MAX) {
    return rows.unshift(versionOf(item));
  }
  clearHistory();
  versions.rows = [versionOf(item)];
  if (item.value.length < VERSION_BYTES_MAX) loadVersions(VERSIONS_AT_FIRST - 1);
}

function loadVersions(count) {
  versions.task.start(async signal => {
    const {rows} = versions;
    versions.isLoading = true;
    try {
      for (let bytes = 0; count > 0 && bytes < VERSION_BYTES_MAX && rows.at(-1).version > 1; count--) {
        showHistory();
        const {item} = await readKey(place.key, rows.at(-1).modified - 1, signal);
        if (!item) throw new Problem(410, {type: "#compacted"}); // an imported key has no earlier versions
        bytes += item.value.length;
        if (rows.push(versionOf(item)) > VERSIONS_MAX) rows.shift();
      }
    } catch (error) {
      versions.end = error.kind === "compacted" ? "Older values are compacted." : explain(error, "read this key");
    }
    versions.isLoading = false;
    showHistory();
  });
}

function showHistory() {
  const {rows, end, isLoading} = versions, oldest = rows.at(-1);
  $("history").hidden = !oldest;
  reconcile($("history-rows"), rows.map(row => {
    row.node ??= el("li", {}, el("a", {class: "row"}, el("span", {class: "version"}, "Version " + row.version),
      el("span", {class: "preview"}, row.preview), el("span", {class: "soft"}, `${row.size} · revision ${row.modified}`)));
    const link = row.node.firstChild;
    link.href = hrefOf({...place, revision: row.modified === opened.current?.modified ? "" : row.modified});
    markCurrent(link, row.modified === shownItem()?.modified);
    return row.node;
  }));
  put($("history-end"), oldest && (oldest.version === 1 ? `The key was created here, at revision ${oldest.created}.` :
    end || button(isLoading ? "Loading…" : "Older values", () => loadVersions(VERSIONS_PER_CLICK), {class: "plain"})));
}
