// A rate that ramps up until a threshold is crossed, which aborts the run:
//
//   k6 run -e ADDRESS=127.0.0.1:8081 -e RATE=20000 -e FOR=60s -e P99=20 bench/k6/ramping.js
import { iterate, setup, stepsOfIteration, thresholds } from './iteration.js';

export { setup };
export default iterate;

const bounds = thresholds();
for (const metric of Object.keys(bounds)) {
  bounds[metric] = bounds[metric].map((threshold) => ({ threshold, abortOnFail: true, delayAbortEval: '5s' }));
}

export const options = {
  scenarios: {
    mixed: {
      executor: 'ramping-arrival-rate',
      startRate: 0,
      timeUnit: `${stepsOfIteration}s`,
      stages: [{ target: Number(__ENV.RATE || 9000), duration: __ENV.FOR || '30s' }],
      preAllocatedVUs: Number(__ENV.CLIENTS || 300),
    },
  },
  thresholds: bounds,
  summaryTrendStats: ['med', 'p(90)', 'p(99)', 'p(99.9)', 'max'],
};
