// The open key: its current or an earlier value, its revisions and its lease.

const KEY_REFRESH_MILLIS = 500; // a key that changes all the time is read at most this often

// current is the key's item at revision readAt, or undefined if the key is absent. earlier is its
// item at the revision in the location. wanted is the revision up to which it must be read again.
const opened = {};
const keyTask = new Task(), earlierTask = new Task(), leaseTask = new Task(), keyEvents = new EventTarget();

const shownItem = () => place.revision ? opened.earlier : opened.current;

function openKey() {
  Object.assign(opened, {current: undefined, readAt: null, wanted: 0, deletedAt: 0, error: null, lease: null});
  [keyTask, leaseTask].forEach(task => task.stop());
  clearHistory();
  showValue(undefined);
  put($("key-name"), showName(place.key));
  const isAmbiguous = !isASCII(keyText(place.key)) || place.key.length > NAME_BYTES_MAX;
  put($("key-exact"), isAmbiguous && asciiText(place.key));
  if (place.key) keyTask.start(followKey);
  openRevision();
}

// refreshKey notes that the open key may have changed at a revision.
function refreshKey(revision, isDeleted) {
  opened.wanted = Math.max(opened.wanted, revision);
  if (isDeleted) opened.deletedAt = revision;
  keyEvents.dispatchEvent(new Event("change"));
}

async function followKey(signal) {
  for (;;) {
    try {
      const {item, revision} = await readKey(place.key, 0, signal);
      Object.assign(opened, {current: item, readAt: revision});
    } catch (error) {
      if (!(error instanceof Problem)) throw error;
      Object.assign(opened, {current: undefined, error});
      return showKey();
    }
    showKey();
    warnEditor(place.key, opened.current);
    await until(signal, {millis: KEY_REFRESH_MILLIS});
    while (opened.wanted <= opened.readAt) await until(signal, {target: keyEvents, event: "change"});
  }
}

function openRevision() {
  Object.assign(opened, {earlier: undefined, earlierError: ""});
  earlierTask.stop();
  showKey();
  if (!place.key || !place.revision) return;
  earlierTask.start(async signal => {
    try {
      opened.earlier = (await readKey(place.key, place.revision, signal)).item;
      if (!opened.earlier) opened.earlierError = `The key did not exist at revision ${place.revision}.`;
    } catch (error) {
      opened.earlierError = error.kind === "compacted" ? `Revision ${place.revision} is compacted.` :
        explain(error, "read this key");
    }
    showKey();
  });
}

const editKey = () => openEditor({key: place.key, base: opened.current, value: shownItem()?.value ?? ""});
const deleteKey = () => confirmDelete(opened.current);

function showKey() {
  $("key").hidden = !place.key;
  $("keys-view").classList.toggle("has-key", Boolean(place.key));
  const {current, readAt} = opened, item = shownItem(), isCurrent = item && item.modified === current?.modified;
  if (current) addVersion(current);
  if (item && readAt !== null && (!current || current.created === item.created)) addVersion(item);
  put($("key-actions"), readAt !== null && !opened.error && (
    isCurrent ? [button("Edit", editKey, {id: "edit"}), button("Delete…", deleteKey, {id: "delete"})] :
    item ? button("Restore this value…", editKey, {id: "restore"}) :
    !place.revision && button("Create it…", editKey)));
  put($("key-notice"), keyNotice(item, isCurrent));
  followLease(isCurrent && item.lease);
  const fact = (name, ...value) => el("div", {}, el("dt", {}, name), el("dd", {}, value));
  put($("key-facts"), item && [
    fact("Size", sizeOf(item.value)), fact("Version", String(item.version)),
    fact("Create revision", String(item.created)), fact("Mod revision", String(item.modified)),
    fact("Lease", item.lease ? el("a", {href: hrefOf({view: "leases", lease: item.lease})}, item.lease) : "none"),
    opened.lease?.left && fact("Time left", opened.lease.left),
  ]);
  showValue(item?.value);
  showHistory();
}

function keyNotice(item, isCurrent) {
  const {current, readAt, deletedAt, error, earlierError} = opened;
  const toCurrent = current && el("a", {href: hrefOf({...place, revision: ""})}, "Show the current value");
  if (error) return notice(explain(error, "read this key"));
  if (earlierError) return notice(earlierError, toCurrent);
  if (readAt === null || place.revision && !item) return !item && el("p", {class: "message"}, "Loading…");
  if (isCurrent) return null;
  if (item) return notice("This is an earlier value.", toCurrent ?? "The key has been deleted since.");
  if (!deletedAt) return notice(versions.rows.length ? "This key was deleted." : "This key does not exist.");
  return notice(`This key was deleted at revision ${deletedAt}.`,
    el("a", {href: hrefOf({...place, revision: deletedAt - 1})}, "Show its last value"));
}

// followLease reads the time that a lease has left again and again, since a keep-alive is no change
// that a watch would report.
function followLease(id) {
  if ((id || null) === (opened.lease?.id ?? null)) return;
  leaseTask.stop();
  const lease = opened.lease = id ? {id} : null;
  if (!lease) return;
  leaseTask.start(async signal => {
    for (;;) {
      let millis = LEASE_REFRESH_MILLIS;
      try {
        const details = await read("leases/" + id, signal);
        lease.left = showTimeLeft(details);
        millis = leaseRefreshMillis([details]);
      } catch (error) {
        lease.left = error.kind === "lease-not-found" ? "expired" : explain(error, "read the lease");
      }
      showKey();
      await until(signal, {millis});
      await untilVisible(signal);
    }
  });
}
