// The workload of `lockstep bench --workload mixed`: each iteration puts, gets and deletes a new
// key.
import http from 'k6/http';
import exec from 'k6/execution';
import { check, fail } from 'k6';

const address = __ENV.ADDRESS || '127.0.0.1:8081';
const keyBytes = Number(__ENV.KEY_BYTES || 32);
const value = text(Number(__ENV.VALUE_BYTES || 256));

export const stepsOfIteration = 3;

// text returns text that compresses poorly, and is the same in every run.
function text(bytes) {
  const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';
  let all = '';
  for (let i = 0, random = 1; i < bytes; i++) {
    random = (random * 48271) % 2147483647;
    all += letters[random % letters.length];
  }
  return all;
}

// thresholds returns the limits that a run must meet. They also make k6's summary list each kind of
// operation separately.
export function thresholds() {
  const p99 = `p(99)<${__ENV.P99 || 50}`;
  return {
    http_req_failed: ['rate<0.01'],
    dropped_iterations: ['count==0'],
    checks: ['rate>0.99'],
    'http_req_duration{operation:put}': [p99],
    'http_req_duration{operation:get}': [p99],
    'http_req_duration{operation:delete}': [p99],
  };
}

// setup finds the leader, so that no request of the run is redirected, and picks a unique key
// prefix.
export function setup() {
  const prefix = `k6-${Date.now().toString(36)}-`;
  const answer = http.put(`http://${address}/v1/${prefix}leader`, 'x', { redirects: 0 });
  if (answer.status >= 400 || answer.status === 0) {
    fail(`the store at ${address} takes no write: ${answer.status} ${answer.error}; say where it is with -e ADDRESS=HOST:PORT`);
  }
  const location = answer.headers.Location;
  const base = location ? location.split('/v1/')[0] : `http://${address}`;
  http.del(`${base}/v1/${prefix}leader`);
  return { base, prefix };
}

// iterate runs one iteration: a put, a get and a delete.
export function iterate({ base, prefix }) {
  const number = String(exec.scenario.iterationInTest);
  const url = `${base}/v1/${prefix}${number.padStart(keyBytes - prefix.length, '0')}`;
  const as = (operation) => ({ tags: { operation, name: operation } });
  check(http.put(url, value, as('put')), { 'put is done': (r) => r.status >= 200 && r.status < 300 });
  check(http.get(url, as('get')), { 'get finds what was put': (r) => r.status === 200 && r.body.length === value.length });
  check(http.del(url, null, as('delete')), { 'delete is done': (r) => r.status >= 200 && r.status < 300 });
}
