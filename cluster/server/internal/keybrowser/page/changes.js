// The list of the latest changes under the current prefix, newest first. It keeps no values.

const CHANGES_MAX = 100;

// An entry is a change, or has the text of a gap. isPaused stops only the display.
const changes = {entries: [], isPaused: false, state: "connecting", error: ""};

function clearChanges() {
  Object.assign(changes, {entries: [], isPaused: false, state: "connecting", error: ""});
  showChanges();
}

function addChange(entry) {
  if (entry.gap && entry.gap === changes.entries[0]?.gap) return;
  if (changes.entries.unshift(entry) > CHANGES_MAX) changes.entries.pop();
  showChangesSoon();
}

function setChangesState(state, error = "") {
  Object.assign(changes, {state, error});
  showChanges();
}

function changeNode({gap, kind, key, revision, preview}) {
  if (gap) return el("li", {class: "gap"}, gap);
  // A delete links to the value before it.
  return el("li", {}, el("a", {class: "row", href: keyHref(key, kind === "deleted" ? revision - 1 : revision)},
    el("span", {class: "kind " + kind}, kind), showName(key), el("span", {class: "preview"}, preview),
    el("span", {class: "soft"}, "revision " + revision)));
}

const showChangesSoon = throttled(250, () => showChanges());

function showChanges() {
  const state = $("changes").dataset.state = changes.isPaused ? "paused" : changes.state;
  put($("changes-state"), state);
  put($("changes-pause"), changes.isPaused ? "Resume" : "Pause");
  if (changes.isPaused) return;
  reconcile($("changes-rows"), changes.entries.map(entry => entry.node ??= changeNode(entry)));
  put($("changes-message"), changes.error || changes.entries.length === 0 &&
    `Changes to ${place.prefix ? "keys with this prefix" : "any key"} appear here as they happen.`);
}

$("changes-pause").addEventListener("click", () => {
  changes.isPaused = !changes.isPaused;
  showChanges();
});
