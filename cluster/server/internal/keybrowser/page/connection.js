// Sends requests to the node, repeats reads until they succeed, and says what is wrong meanwhile.

const RESPONSE_MILLIS_MAX = 30_000; // for the headers of a response; a node's own limit is 10 s by default
const BYTES_PER_MILLI_MIN = 16; // a request's body gets the time that it needs at this rate
const RETRY_MILLIS_MAX = 3000;
const HEALTH_MILLIS = 5000, HEALTH_MILLIS_MAX = 10_000;

// Problem is a request that failed. status is 0 if no complete response arrived. The other fields
// are those of the API's problem document, and kind is the end of its type, such as "compacted".
class Problem extends Error {
  constructor(status, document = {}) {
    super([document.title, document.detail].filter(Boolean).join(". ").replace(/([^.])$/, "$1.") ||
      (status ? `The response has the status ${status}.` : "The node does not respond."));
    Object.assign(this, {status, kind: document.type?.split("#")[1], effect: document.effect, caller: document.caller});
  }
  get isTemporary() { return [0, 307, 401, 408, 429].includes(this.status) || this.status >= 500; }
}

const connection = {
  health: null,   // the last response of /healthz
  problem: null,  // why the last read failed, or null if it succeeded
  isSilent: false, // the last request for /healthz got no response
  isStale: false, // the user has chosen to read what this node has
  redirectsReads: false, // that is why; otherwise stale reads stop when the node is ready again
  events: new EventTarget(),
};
const retryNow = () => connection.events.dispatchEvent(new Event("retry"));

// send makes one request, and returns its response if that has a status of 2xx. It follows no
// redirect: the leader is another origin, which the page's policy forbids.
async function send(path, signal, {headers, ...options} = {}) {
  const late = new AbortController();
  const bodyMillis = (options.body?.length ?? 0) / BYTES_PER_MILLI_MIN;
  const timer = setTimeout(() => late.abort(), RESPONSE_MILLIS_MAX + bodyMillis);
  try {
    const response = await fetch("../" + path, {
      ...options, headers: {...headers, ...token && {Authorization: "Bearer " + token}}, cache: "no-store",
      referrerPolicy: "same-origin", // with no-referrer a browser may hide the origin, which the node checks
      redirect: "manual", signal: signal ? AbortSignal.any([signal, late.signal]) : late.signal,
    }).catch(() => { throw new Problem(0); });
    if (response.type === "opaqueredirect") throw new Problem(307, {effect: "none"});
    if (response.ok || path === "healthz") return response;
    throw new Problem(response.status, await response.json().catch(() => null) ?? {});
  } finally {
    clearTimeout(timer);
  }
}

const bodyOf = response => response.json().catch(() => { throw new Problem(0); });

// persist calls attempt until it succeeds or fails permanently.
async function persist(signal, attempt) {
  for (let millis = 250; ; millis = Math.min(2 * millis, RETRY_MILLIS_MAX)) {
    const sentToken = token;
    try {
      const result = await attempt();
      signal.throwIfAborted();
      setProblem(null);
      return result;
    } catch (error) {
      signal.throwIfAborted();
      if (!(error instanceof Problem)) throw error;
      if (sentToken !== token) continue;
      setProblem(error.isTemporary ? error : null);
      if (!error.isTemporary) throw error;
      if (error.status === 401) askForToken();
      await until(signal, {target: connection.events, event: "retry", ...error.status !== 401 && {millis}});
      await untilVisible(signal);
    }
  }
}

// explain returns the sentence for a permanent failure. action completes "This token may not".
function explain(error, action) {
  if (!(error instanceof Problem)) throw error;
  if (error.status === 403 && /cors-origins/.test(error.message)) {
    return "The node takes this page for another site's, since a proxy has changed the Host header. " +
      `Let the proxy keep that header, or add ${location.origin} to server.cors-origins.`;
  }
  if (error.kind !== "permission-denied") return error.message;
  const {name, role} = error.caller ?? {};
  return `${token ? "This token" : "Your certificate"}${name ? ` (${name}, role ${role})` : ""} may not ${action}.`;
}

const leaderAdvice = () => "Open the key browser of the leader" +
  (connection.health?.leader ? `, which is node ${connection.health.leader}.` : ".");

function setProblem(problem) {
  Object.assign(connection, {problem, isSilent: false});
  showTrouble();
}

function setStale(isStale) {
  Object.assign(connection, {isStale, redirectsReads: connection.problem?.status === 307});
  showTrouble();
  route({reload: true});
}

function showTrouble() {
  const {problem, health, isSilent, isStale} = connection, status = problem?.status;
  const link = (text, act) => button(text, act, {class: "plain"});
  const offer = place.view !== "leases" && link("Show what this node has", () => setStale(true));
  const retrying = "What you see may be out of date. The page keeps trying. ";
  put($("trouble"),
    status === 401 ? notice("This node needs a token.", link("Sign in", askForToken)) :
    isSilent || status === 0 || status >= 500 && !problem.kind ? notice("The node does not respond.", retrying) :
    isStale ? notice("These are stale reads.", "They show what this node has, which may be out of date. ",
      link("Read through the leader again", () => setStale(false))) :
    status === 307 ? notice("This node redirects reads to the leader.", leaderAdvice(), " ", offer) :
    problem ? notice(problem.message, retrying, status === 503 && offer) :
    health?.ready === false && notice(`This node is not ready: ${health.reason}.`, retrying, offer));
}

// pollHealth names the node in the top bar, and notices when it hangs or loses its leader. An open
// watch shows neither.
async function pollHealth(signal) {
  for (;;) {
    const health = await send("healthz", AbortSignal.timeout(HEALTH_MILLIS_MAX)).then(bodyOf).catch(error => error);
    connection.isSilent = health.status === 0;
    if (health.node) {
      connection.health = health;
      put($("node"), `${health.cluster} · node ${health.node}`);
      if (connection.isStale && health.ready && !connection.redirectsReads) setStale(false);
    }
    showTrouble();
    await until(signal, {millis: connection.isStale && !connection.redirectsReads ? 1000 : HEALTH_MILLIS});
    await untilVisible(signal);
  }
}
