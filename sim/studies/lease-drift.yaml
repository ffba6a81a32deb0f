# When lease reads break. The leader's clock runs slow, and then the leader is cut off. It still
# gets the reads, while the writes go to its successor.
defaults: production
checks: clients
seeds: 200
network: {latency_min: 100us, latency_max: 500us}
disk: {sync_min: 200us, sync_max: 500us}
node: {lease_reads: true}
workload: {rate: 100, keys: 1, value_bytes: 0, reads_at: deposed, writes_at: leader}
warmup: 2500ms
safety: 7700ms
# The jitter spans two of the longest leases, so that the cut meets every phase of a lease.
variants:
  - name: 12.5% slow
    faults:
      - {at: 2s, for: 5700ms, do: drift, node: leader, ppm: -125000, beyond: true}
      - &cut {at: 2500ms, jitter: 3400ms, for: 1800ms, do: isolate, node: leader}
  - name: 20% slow
    faults:
      - {at: 2s, for: 5700ms, do: drift, node: leader, ppm: -200000, beyond: true}
      - *cut
  - name: 30% slow
    faults:
      - {at: 2s, for: 5700ms, do: drift, node: leader, ppm: -300000, beyond: true}
      - *cut
  - name: 40% slow
    faults:
      - {at: 2s, for: 5700ms, do: drift, node: leader, ppm: -400000, beyond: true}
      - *cut
  - name: 50% slow
    faults:
      - {at: 2s, for: 5700ms, do: drift, node: leader, ppm: -500000, beyond: true}
      - *cut
  - name: 60% slow
    faults:
      - {at: 2s, for: 5700ms, do: drift, node: leader, ppm: -600000, beyond: true}
      - *cut
  - name: 70% slow
    faults:
      - {at: 2s, for: 5700ms, do: drift, node: leader, ppm: -700000, beyond: true}
      - *cut
  - name: 80% slow
    faults:
      - {at: 2s, for: 5700ms, do: drift, node: leader, ppm: -800000, beyond: true}
      - *cut
