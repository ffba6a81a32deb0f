// Shows what the location names, and cancels the requests of the location before.

const viewTask = new Task();

function route({reload}) {
  const before = reload ? {} : place;
  place = readPlace();
  const isLeases = place.view === "leases", differs = (...names) => names.some(name => place[name] !== before[name]);
  if (isLeases) place.key = "";
  $("keys-view").hidden = isLeases;
  $("leases").hidden = !isLeases;
  markCurrent($("tab-keys"), !isLeases);
  markCurrent($("tab-leases"), isLeases);
  const title = isLeases ? "Leases" : keyText((place.key || place.prefix).slice(0, 200)) || "Keys";
  document.title = title + " · Lockstep";

  const isOtherList = differs("view", "prefix", "from", "after", "lease");
  if (differs("key")) openKey();
  else if (differs("revision")) openRevision();
  else showKey();
  if (isOtherList) viewTask.start(isLeases ? followLeases : followPrefix);
  else showTree();
  showPath();
  showTrouble();

  // The focus moves to the heading of what a link has opened if that link is gone, or if the user
  // would have to tab through the rest of the tree.
  const focused = document.activeElement, isGone = focused === document.body || focused.getClientRects().length === 0;
  if (!reload && (isGone || place.key && focused.matches("#rows :focus-visible"))) {
    $(isLeases ? "leases-title" : place.key ? "key-name" : "tree-title").focus({preventScroll: true});
  }
  if (!reload && (isOtherList || differs("key", "revision"))) scrollTo(0, 0);
}

$("jump").addEventListener("submit", event => {
  event.preventDefault();
  const prefix = parseKey($("jump-text").value);
  tree.opensExactKey = true;
  history.pushState(null, "", hrefOf({prefix}));
  route({reload: true});
});
$("create").addEventListener("click", () => openEditor({key: place.prefix, value: "", isNew: true}));
$("keys-view").addEventListener("keydown", event => {
  const row = event.target.closest(".rows > li");
  const target = event.key === "Escape" ? $("rows").querySelector("[aria-current]") :
    {ArrowUp: row?.previousSibling, ArrowDown: row?.nextSibling}[event.key]?.querySelector("a");
  if (!target) return;
  event.preventDefault();
  target.focus();
});
addEventListener("hashchange", () => route({}));

route({reload: true});
new Task().start(pollHealth);
