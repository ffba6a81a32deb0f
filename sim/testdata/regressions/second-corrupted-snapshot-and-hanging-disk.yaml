# Once showed a false alarm: the check for a hanging disk did not excuse a leader that waits to replace a second corrupted snapshot.
version: 1
seed: 2
nodes: 3
safety: 16s
node: {election_ticks: 5, snapshot_entries: 1000, tail_entries: 1}
faults:
  - {at: 1s, for: 4s, do: isolate, node: 3}
  - {at: 2s, when: sends-snapshot, do: snapshot-rots, node: itself}
  - {at: 5.3s, when: sends-snapshot, do: snapshot-rots, node: itself}
  - {at: 6s, do: disk-hang, node: 2, stays: true}
  - {at: 6.2s, for: 1.5s, do: isolate, node: 1}
operations:
  - {at: 2s, client: 1, do: put, key: k1, number: 1}
  - {at: 2.5s, client: 1, do: put, key: k1, number: 2}
  - {at: 3s, client: 1, do: put, key: k1, number: 3}
  - {at: 6.1s, client: 1, do: put, key: k1, number: 4}
