// Helpers that update the document without disturbing the reader, and that order asynchronous work.

const $ = id => document.getElementById(id);
const notice = (title, ...children) => el("div", {class: "notice"}, el("b", {}, title), " ", children);

// put replaces the children of a node, unless they would stay the same. If the focus was on one of
// them, it moves to the new control with the same text, or else to the first one.
function put(node, ...children) {
  const fresh = fill(node.cloneNode(), {}, children);
  if (fresh.isEqualNode(node)) return;
  const focused = node.contains(document.activeElement) && document.activeElement;
  node.replaceChildren(...fresh.childNodes);
  if (!focused || focused === node) return;
  const controls = [...node.querySelectorAll("a, button, [tabindex]")];
  (controls.find(control => control.textContent === focused.textContent) || controls[0])?.focus({preventScroll: true});
}

// reconcile makes nodes the children of a list. Those that are there already are not touched, so
// they keep the focus, a selection, and a click that has begun.
function reconcile(list, nodes) {
  const wanted = new Set(nodes);
  for (const child of [...list.children]) if (!wanted.has(child)) child.remove();
  nodes.forEach((node, i) => list.children[i] === node || list.insertBefore(node, list.children[i]));
}

function markCurrent(link, isCurrent) {
  if (isCurrent) link.setAttribute("aria-current", "true");
  else link.removeAttribute("aria-current");
}

let toastTimer;
function toast(text) {
  put($("toast"), text);
  clearTimeout(toastTimer);
  toastTimer = setTimeout(() => put($("toast")), 4000);
}

// throttled returns a function that makes act run soon, but at most once in an interval.
function throttled(millis, act) {
  let timer = null, last = -Infinity;
  return () => {
    timer ??= setTimeout(() => {
      timer = null;
      last = performance.now();
      act();
    }, last + millis - performance.now());
  };
}

// until waits for an event, or for a time if that is given. It rejects if the signal aborts.
function until(signal, {target, event, millis}) {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const listeners = new AbortController();
    const settle = how => () => {
      clearTimeout(timer);
      listeners.abort();
      how(signal.reason);
    };
    const timer = millis === undefined ? null : setTimeout(settle(resolve), millis);
    target?.addEventListener(event, settle(resolve), {signal: listeners.signal});
    signal.addEventListener("abort", settle(reject), {signal: listeners.signal});
  });
}

async function untilVisible(signal) {
  while (document.hidden) await until(signal, {target: document, event: "visibilitychange"});
}

// Task runs one asynchronous function at a time: starting another aborts the one before.
class Task {
  #controller;
  stop() { this.#controller?.abort(); }
  start(run) {
    this.stop();
    const {signal} = this.#controller = new AbortController();
    run(signal).catch(error => { if (!signal.aborted) throw error; });
  }
}
