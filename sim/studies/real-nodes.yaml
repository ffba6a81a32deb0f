# The setups that docs/study-results.md compares with real nodes on one machine.
defaults: production
seeds: 20
network: {latency_min: 60us, latency_max: 60us}
disk: {sync_min: 120us, sync_max: 150us}
clients: {latency_min: 60us, latency_max: 60us}
operations: []
variants:
  - name: frozen leader, tick 50 ms
    seeds: 500
    faults: &frozen [{at: 2500ms, jitter: 500ms, for: 4s, do: pause, node: leader}]
  - {name: "frozen leader, tick 25 ms", seeds: 500, faults: *frozen, node: {tick: 25ms}}
  - {name: 10 ms between nodes, workload: {rate: 200}, network: {latency_min: 10ms, latency_max: 10ms}}
  - {name: 50 ms between nodes, workload: {rate: 200}, network: {latency_min: 50ms, latency_max: 50ms}}
  - {name: syncs of 10 ms, workload: {rate: 200}, disk: {sync_min: 10120us, sync_max: 10150us}}
