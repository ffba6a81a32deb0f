// Helpers that update the document without disturbing the reader, and that order asynchronous work.

const $ = id => document.getElementById(id);
const notice = (title, ...children) => el("div", {class: "notice"}, el("b", {}, title), " ", children);

// put replaces the children of a node, unless they would look the same: then the old ones stay, with
// their event handlers. If the focus was on one of them, it moves to the new control with the same
// text, or else to the first one. Like el, put flattens arrays and skips null, undefined and false.
function put(node, ...children) {
  const fresh = fill(node.cloneNode(), {}, children);
  if (fresh.isEqualNode(node)) return;
  const focused = document.activeElement;
  const losesFocus = focused !== node && node.contains(focused);
  node.replaceChildren(...fresh.childNodes);
  if (!losesFocus) return;
  const controls = [...node.querySelectorAll("a, button, [tabindex]")];
  const successor = controls.find(control => control.textContent === focused.textContent) ?? controls[0];
  successor?.focus({preventScroll: true});
}

// reconcile makes nodes the children of a list. Those that are there already are not touched, so
// they keep the focus, a selection, and a click that has begun.
function reconcile(list, nodes) {
  const wanted = new Set(nodes);
  for (const child of [...list.children]) {
    if (!wanted.has(child)) child.remove();
  }
  nodes.forEach((node, i) => {
    if (list.children[i] !== node) list.insertBefore(node, list.children[i]);
  });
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
  let isScheduled = false;
  let last = -Infinity;
  return () => {
    if (isScheduled) return;
    isScheduled = true;
    setTimeout(() => {
      isScheduled = false;
      last = performance.now();
      act();
    }, last + millis - performance.now());
  };
}

// until waits for an event of a target, for a time, or for the first of both. It rejects if the
// signal aborts.
function until(signal, {target, event, millis}) {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const listeners = new AbortController();
    let timer;
    const finish = () => {
      clearTimeout(timer);
      listeners.abort();
      if (signal.aborted) reject(signal.reason);
      else resolve();
    };
    if (millis !== undefined) timer = setTimeout(finish, millis);
    target?.addEventListener(event, finish, {signal: listeners.signal});
    signal.addEventListener("abort", finish, {signal: listeners.signal});
  });
}

async function untilVisible(signal) {
  while (document.hidden) await until(signal, {target: document, event: "visibilitychange"});
}

// Task runs one asynchronous function at a time: starting another aborts the one before.
class Task {
  #controller = null;

  stop() {
    this.#controller?.abort();
  }

  // start calls run with a signal, which run must pass to everything that it waits for.
  start(run) {
    this.stop();
    this.#controller = new AbortController();
    const {signal} = this.#controller;
    run(signal).catch(error => {
      if (!signal.aborted) throw error;
    });
  }
}
