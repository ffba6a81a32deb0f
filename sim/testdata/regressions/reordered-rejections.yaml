# Each append of a burst overtakes the one before it, so the follower rejects ever lower indexes.
# These rejections are no steps of a probe. The round trip is longer than the burst, so that all of
# them reach the leader before the follower has accepted an append.
seed: 1
safety: 5s
network: {latency_min: 100ms, latency_max: 100ms, ordered: false}
disk: {sync_min: 100us, sync_max: 100us}
clients: {count: 1, pipeline: 20, sessions: false}
faults:
  - {at: 3999ms, for: 2ms, do: slow, node: "3", latency: 80ms}
  - {at: 4001ms, for: 2ms, do: slow, node: "3", latency: 76ms}
  - {at: 4003ms, for: 2ms, do: slow, node: "3", latency: 72ms}
  - {at: 4005ms, for: 2ms, do: slow, node: "3", latency: 68ms}
  - {at: 4007ms, for: 2ms, do: slow, node: "3", latency: 64ms}
  - {at: 4009ms, for: 2ms, do: slow, node: "3", latency: 60ms}
  - {at: 4011ms, for: 2ms, do: slow, node: "3", latency: 56ms}
  - {at: 4013ms, for: 2ms, do: slow, node: "3", latency: 52ms}
  - {at: 4015ms, for: 2ms, do: slow, node: "3", latency: 48ms}
  - {at: 4017ms, for: 2ms, do: slow, node: "3", latency: 44ms}
  - {at: 4019ms, for: 2ms, do: slow, node: "3", latency: 40ms}
  - {at: 4021ms, for: 2ms, do: slow, node: "3", latency: 36ms}
  - {at: 4023ms, for: 2ms, do: slow, node: "3", latency: 32ms}
  - {at: 4025ms, for: 2ms, do: slow, node: "3", latency: 28ms}
  - {at: 4027ms, for: 2ms, do: slow, node: "3", latency: 24ms}
  - {at: 4029ms, for: 2ms, do: slow, node: "3", latency: 20ms}
  - {at: 4031ms, for: 2ms, do: slow, node: "3", latency: 16ms}
  - {at: 4033ms, for: 2ms, do: slow, node: "3", latency: 12ms}
  - {at: 4035ms, for: 2ms, do: slow, node: "3", latency: 8ms}
  - {at: 4037ms, for: 2ms, do: slow, node: "3", latency: 4ms}
operations:
  - {at: 2s, client: 1, do: transfer, node: 1, number: 1}
  - {at: 3900ms, client: 1, do: put, key: k, target: leader, number: 2}
  - {at: 3902ms, client: 1, do: put, key: k, target: leader, number: 3}
  - {at: 3904ms, client: 1, do: put, key: k, target: leader, number: 4}
  - {at: 3906ms, client: 1, do: put, key: k, target: leader, number: 5}
  - {at: 3908ms, client: 1, do: put, key: k, target: leader, number: 6}
  - {at: 3910ms, client: 1, do: put, key: k, target: leader, number: 7}
  - {at: 3912ms, client: 1, do: put, key: k, target: leader, number: 8}
  - {at: 3914ms, client: 1, do: put, key: k, target: leader, number: 9}
  - {at: 3916ms, client: 1, do: put, key: k, target: leader, number: 10}
  - {at: 3918ms, client: 1, do: put, key: k, target: leader, number: 11}
  - {at: 3920ms, client: 1, do: put, key: k, target: leader, number: 12}
  - {at: 3922ms, client: 1, do: put, key: k, target: leader, number: 13}
  - {at: 3924ms, client: 1, do: put, key: k, target: leader, number: 14}
  - {at: 3926ms, client: 1, do: put, key: k, target: leader, number: 15}
  - {at: 3928ms, client: 1, do: put, key: k, target: leader, number: 16}
  - {at: 3930ms, client: 1, do: put, key: k, target: leader, number: 17}
  - {at: 3932ms, client: 1, do: put, key: k, target: leader, number: 18}
  - {at: 3934ms, client: 1, do: put, key: k, target: leader, number: 19}
  - {at: 3936ms, client: 1, do: put, key: k, target: leader, number: 20}
  - {at: 3938ms, client: 1, do: put, key: k, target: leader, number: 21}
