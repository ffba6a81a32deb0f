// The list of the latest changes under the current prefix, newest first. It keeps no values.

const CHANGES_MAX = 100;

const changes = {
  entries: [],         // {kind, key, revision, preview} or {gap: text}, and its node once it is shown
  isPaused: false,     // stops only the display
  state: "connecting", // or "live", "sampling" or "off"
  reason: "",          // why the state is "off"
};

function clearChanges() {
  changes.entries = [];
  changes.isPaused = false;
  setChangesState("connecting");
}

function addChange(entry) {
  if (entry.gap && entry.gap === changes.entries[0]?.gap) return;
  changes.entries.unshift(entry);
  if (changes.entries.length > CHANGES_MAX) changes.entries.pop();
  showChangesSoon();
}

function setChangesState(state, reason = "") {
  changes.state = state;
  changes.reason = reason;
  showChanges();
}

function changeNode({gap, kind, key, revision, preview}) {
  if (gap) return el("li", {class: "gap"}, gap);
  const href = keyHref(key, kind === "deleted" ? revision - 1 : revision); // the value before a delete
  return el("li", {}, el("a", {class: "row", href},
    el("span", {class: "kind " + kind}, kind),
    showName(key),
    el("span", {class: "preview"}, preview),
    el("span", {class: "soft"}, "revision " + revision)));
}

const showChangesSoon = throttled(250, showChanges);

function showChanges() {
  showChangesState();
  put($("changes-pause"), changes.isPaused ? "Resume" : "Pause");
  if (changes.isPaused) return;
  for (const entry of changes.entries) entry.node ??= changeNode(entry);
  reconcile($("changes-rows"), changes.entries.map(entry => entry.node));
  const hint = `Changes to ${place.prefix ? "keys with this prefix" : "any key"} appear here as they happen.`;
  put($("changes-message"), changes.reason || (changes.entries.length === 0 && hint));
}

function showChangesState() {
  let state = changes.state;
  if (state === "live" && isCutOff()) state = "waiting";
  if (changes.isPaused) state = "paused";
  $("changes").dataset.state = state;
  put($("changes-state"), state);
}

$("changes-pause").addEventListener("click", () => {
  changes.isPaused = !changes.isPaused;
  showChanges();
});
