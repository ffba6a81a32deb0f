// A constant rate, with the same load as
// `lockstep bench run lockstep-http --workload mixed --arrivals even --rate 3000`:
//
//   k6 run -e ADDRESS=127.0.0.1:8081 -e RATE=3000 -e FOR=30s bench/k6/constant.js
import { iterate, setup, stepsOfIteration, thresholds } from './iteration.js';

export { setup };
export default iterate;

export const options = {
  scenarios: {
    mixed: {
      executor: 'constant-arrival-rate',
      // RATE is in operations per second, so timeUnit has one second per step of an iteration.
      rate: Number(__ENV.RATE || 900),
      timeUnit: `${stepsOfIteration}s`,
      duration: __ENV.FOR || '10s',
      preAllocatedVUs: Number(__ENV.CLIENTS || 100),
    },
  },
  thresholds: thresholds(),
  summaryTrendStats: ['med', 'p(90)', 'p(99)', 'p(99.9)', 'max'],
};
