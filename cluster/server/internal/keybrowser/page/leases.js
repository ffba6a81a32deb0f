// The leases with their keys and the time that they have left: a page of them, or one.

const LEASES_PER_PAGE = 50;
const LEASE_REFRESH_MILLIS = 5000;

// leaseRefreshMillis returns when to read leases again: before one that is being renewed would seem
// to have expired.
const leaseRefreshMillis = leases =>
  Math.max(1000, Math.min(LEASE_REFRESH_MILLIS, ...leases.map(lease => lease.remaining_millis)));

// durationOf formats a time with its two largest units, as in "4 min 10 s".
function durationOf(millis) {
  const s = Math.max(0, Math.ceil(millis / 1000));
  const parts = [[s / 86400, "d"], [s / 3600 % 24, "h"], [s / 60 % 60, "min"], [s % 60, "s"]]
    .map(([n, unit]) => [Math.floor(n), unit]);
  const first = parts.findIndex(([n]) => n > 0);
  return first < 0 ? "0 s" : parts.slice(first, first + 2).filter(([n]) => n > 0).map(part => part.join(" ")).join(" ");
}

// showTimeLeft returns an element that counts down by itself.
const showTimeLeft = lease => el("span", {},
  el("span", {"data-expires": performance.now() + lease.remaining_millis}, durationOf(lease.remaining_millis)),
  el("span", {class: "soft"}, " of " + durationOf(lease.ttl_millis)));

setInterval(() => {
  for (const node of document.querySelectorAll("[data-expires]")) {
    put(node, durationOf(node.dataset.expires - performance.now()));
  }
}, 500);

// readLeases returns the page in the location, or the one lease that the location names.
async function readLeases(signal) {
  if (place.lease) return {details: [await read("leases/" + place.lease, signal)]};
  return read("leases?" + queryOf({details: "true", limit: LEASES_PER_PAGE, after: place.after}), signal);
}

function showLease(node, lease) {
  const [id, time, keys] = node.children, href = hrefOf({view: "leases", lease: lease.lease});
  const others = lease.key_count - lease.keys.length, more = `and ${amount(others)} more`;
  put(id, el("a", {class: "name", href}, lease.lease));
  put(time, showTimeLeft(lease), el("span", {class: "unseen"}, " left"));
  put(keys, lease.keys.map(one => bytesOf(one, "key")).map(key => el("a", {href: hrefOf({key})}, showName(key))),
    lease.key_count === 0 && el("span", {class: "soft"}, "no keys"),
    others > 0 && (place.lease ? el("span", {class: "soft"}, more) : el("a", {href}, more)));
  return node;
}

async function followLeases(signal) {
  let nodes = new Map(); // by id
  const show = (page, message) => {
    nodes = new Map(page.details.map(lease => [lease.lease,
      showLease(nodes.get(lease.lease) ?? el("li", {}, el("div"), el("div"), el("div", {class: "keys"})), lease)]));
    reconcile($("leases-rows"), [...nodes.values()]);
    put($("leases-count"), page.count !== undefined && amount(page.count));
    put($("leases-message"), message);
    const after = page.more && new URL(page.next, location).searchParams.get("after");
    put($("leases-paging"),
      Boolean(place.after || place.lease) && el("a", {href: "#view=leases"}, place.lease ? "All leases" : "First page"),
      after && el("a", {href: hrefOf({view: "leases", after}), rel: "next"}, "More leases"));
  };
  put($("leases-title"), place.lease ? "Lease" : "Leases");
  show({details: []}, "Loading…");
  for (;;) {
    let page;
    try {
      page = await readLeases(signal);
    } catch (error) {
      return show({details: []}, error.kind === "lease-not-found" ? `Lease ${place.lease} has expired or was revoked.` :
        explain(error, place.lease ? "read all keys of this lease" :
          "list the leases, which needs access to all keys. Open a key to see its lease"));
    }
    show(page, page.details.length === 0 && (place.after ? "This page has no leases." :
      ["There are no leases. A key gets one when it is written with ", el("code", {}, "PUT /v1/KEY?ttl=60s"), "."]));
    await until(signal, {millis: leaseRefreshMillis(page.details)});
    await untilVisible(signal);
  }
}
