# n1 reports its progress, and learns later in that step that an entry is durable. Its peers have
# not recorded that entry, so they can't warn n1 when its directory goes back to before it.
version: 1
seed: 71014790
profile: standard
nodes: 5
safety: 23s
liveness: 34.01s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 100
  entry_bytes: 200
  message_bytes: 300
  inflight: 8
  appends_inflight: 2
  read_retry_ticks: 2
  maintain_steps: 4
  data_bytes: 500
  snapshot_entries: 20
  snapshot_bytes: 5000
  tail_entries: 50
  segment_bytes: 16384
  lease_reads: true
  history_bytes: 20000
  watch_retained_bytes: 300
network:
  latency_min: 50us
  latency_max: 20ms
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 8
  pipeline: 2
  sessions: true
  attempt: 2s
  deadline: 2s
  padding: 1000
  padding_every: 2
  watchers: 3
replacement: automatic
faults:
  - {at: 0s, for: 23s, do: late, ppm: 250000, latency: 100ms}
  - {at: 2.445264s, for: 1.493446s, do: damage-file, node: "5", part: zeroed}
  - {at: 6.144225s, for: 2.664475s, do: rewind, node: "1"}
  - {at: 7.020355s, for: 1.788345s, do: stop, node: "2"}
  - {at: 7.020355s, for: 1.788345s, do: isolate, node: "3"}
  - {at: 8.8087s, for: 3.480328s, do: stop, node: "4"}
  - {at: 8.8087s, for: 3.480328s, do: stop, node: "5"}
operations:
  - {at: 1.035674s, client: 3, do: pages, node: 5, number: 84}
  - {at: 1.082895s, client: 3, do: delete-swap, key: k2, number: 159}
  - {at: 1.084271s, client: 6, do: get-stale, key: k2, node: 2, number: 140}
  - {at: 1.133913s, client: 6, do: put, key: k1, number: 60, keyed: true}
  - {at: 1.138821s, client: 6, do: get-at, key: k2, target: deposed, number: 196}
  - {at: 1.143227s, client: 5, do: get-at, key: k2, node: 3, number: 8}
  - {at: 1.15319s, client: 4, do: put, key: k1, target: leader, number: 59}
  - {at: 1.196682s, client: 6, do: list, key: k1, number: 166}
  - {at: 1.202774s, client: 4, do: delete, key: k1, number: 100}
  - {at: 1.230161s, client: 2, do: transfer, target: leader, number: 226}
  - {at: 1.253697s, client: 6, do: put, key: k1, number: 164}
  - {at: 1.271122s, client: 2, do: get-at, key: k2, node: 2, number: 15}
  - {at: 1.316743s, client: 4, do: put, key: k2, number: 136, keyed: true}
  - {at: 1.333047s, client: 6, do: clear, key: k1, target: leader, number: 74}
  - {at: 1.345871s, client: 2, do: get-at, key: k1, target: deposed, number: 53}
  - {at: 1.432844s, client: 8, do: put, key: k2, number: 202, keyed: true}
  - {at: 1.439113s, client: 2, do: get-at, key: k2, target: deposed, number: 36}
  - {at: 1.476951s, client: 1, do: put-if-absent, key: k2, number: 127}
  - {at: 1.538424s, client: 1, do: get-at, key: k2, target: deposed, number: 18}
  - {at: 1.568149s, client: 6, do: get-at, key: k1, target: deposed, number: 190}
  - {at: 1.595015s, client: 3, do: again, number: 228}
  - {at: 1.622706s, client: 6, do: get-at, key: k1, target: deposed, number: 33}
  - {at: 1.667744s, client: 8, do: put, key: k1, number: 120, keyed: true}
  - {at: 1.740713s, client: 4, do: txn, key: k1, number: 20, keyed: true}
  - {at: 1.867254s, client: 6, do: delete, key: k1, number: 165, keyed: true}
  - {at: 1.871098s, client: 4, do: put, key: k1, number: 182}
  - {at: 1.89182s, client: 6, do: put-if-present, key: k2, target: leader, number: 103}
  - {at: 1.905912s, client: 8, do: clear, key: k2, number: 200}
  - {at: 1.930145s, client: 8, do: delete-swap, key: k2, number: 180}
  - {at: 1.936564s, client: 5, do: put-if-present, key: k1, target: leader, number: 201}
  - {at: 1.963267s, client: 7, do: put, key: k2, number: 68, keyed: true}
  - {at: 2.583255s, client: 3, do: again, number: 230}
  - {at: 2.603634s, client: 5, do: again, number: 229}
  - {at: 3.966945s, client: 1, do: get-at, key: k1, target: deposed, number: 31}
  - {at: 3.971204s, client: 2, do: get-at, key: k2, target: deposed, number: 174}
  - {at: 3.97933s, client: 7, do: get-at, key: k2, target: deposed, number: 19}
  - {at: 3.985656s, client: 6, do: get-at, key: k1, target: deposed, number: 186}
  - {at: 4.016232s, client: 1, do: get-at, key: k1, target: deposed, number: 111}
  - {at: 4.037263s, client: 7, do: get-at, key: k1, target: deposed, number: 16}
  - {at: 4.127349s, client: 1, do: get-at, key: k1, target: deposed, number: 158}
  - {at: 4.249129s, client: 7, do: put-if-present, key: k1, number: 75}
  - {at: 4.253232s, client: 6, do: get-at, key: k2, target: deposed, number: 44}
  - {at: 4.27574s, client: 4, do: get-at, key: k2, target: deposed, number: 121}
  - {at: 4.292827s, client: 8, do: get-at, key: k2, target: leader, number: 7}
  - {at: 4.308644s, client: 6, do: get-at, key: k1, target: deposed, number: 93}
  - {at: 4.332666s, client: 4, do: get-at, key: k2, target: deposed, number: 82}
  - {at: 4.460088s, client: 1, do: delete, key: k1, number: 12}
  - {at: 4.464013s, client: 5, do: get-at, key: k2, target: deposed, number: 154}
  - {at: 4.538973s, client: 5, do: get-at, key: k1, target: deposed, number: 4}
  - {at: 4.625136s, client: 3, do: get-at, key: k2, target: deposed, number: 99}
  - {at: 4.689933s, client: 5, do: get-stale, key: k2, node: 5, number: 191}
  - {at: 4.703674s, client: 2, do: get-at, key: k2, target: deposed, number: 69}
  - {at: 4.9101s, client: 4, do: get-at, key: k1, target: deposed, number: 45}
  - {at: 7.096814s, client: 3, do: put, key: k1, number: 5, keyed: true}
  - {at: 7.204265s, client: 2, do: get-at, key: k1, target: deposed, number: 104}
  - {at: 7.207339s, client: 7, do: get-at, key: k2, target: deposed, number: 155}
  - {at: 11.916206s, client: 6, do: put, key: k1, target: deposed, number: 216}
  - {at: 11.948918s, client: 5, do: txn, key: k2, number: 13}
  - {at: 14.359324s, client: 5, do: put, key: k2, number: 21, keyed: true}
  - {at: 14.368595s, client: 8, do: get-at, key: k2, target: leader, number: 176}
  - {at: 14.418577s, client: 8, do: get-at, key: k1, target: deposed, number: 177}
  - {at: 14.521528s, client: 4, do: put, key: k2, number: 94, keyed: true}
  - {at: 14.537905s, client: 8, do: put, key: k2, target: deposed, number: 221}
  - {at: 14.606649s, client: 7, do: clear, key: k1, number: 134, keyed: true}
  - {at: 14.612559s, client: 7, do: txn, key: k2, number: 135}
  - {at: 14.615844s, client: 2, do: again, number: 233}
  - {at: 14.617426s, client: 2, do: txn, key: k2, number: 143}
  - {at: 14.672805s, client: 4, do: put, key: k1, target: deposed, number: 220}
  - {at: 14.689129s, client: 6, do: delete, key: k1, number: 6, keyed: true}
  - {at: 14.698155s, client: 1, do: delete, key: k1, number: 148}
  - {at: 14.717282s, client: 3, do: delete, key: k1, number: 77}
  - {at: 14.717645s, client: 4, do: put, key: k2, target: deposed, number: 219}
  - {at: 14.80581s, client: 1, do: get, key: k1, number: 89}
  - {at: 14.80801s, client: 3, do: delete-swap, key: k2, target: leader, number: 87}
  - {at: 14.865073s, client: 1, do: txn, key: k2, number: 83}
  - {at: 14.901561s, client: 7, do: put-if-present, key: k1, number: 80}
  - {at: 14.927396s, client: 7, do: get-at, key: k1, target: deposed, number: 76}
  - {at: 15.012411s, client: 8, do: get-at, key: k2, target: deposed, number: 116}
  - {at: 15.040846s, client: 8, do: get-at, key: k1, target: deposed, number: 26}
  - {at: 15.076832s, client: 2, do: txn, key: k1, target: leader, number: 39}
  - {at: 15.166174s, client: 7, do: delete, key: k1, target: leader, number: 203}
  - {at: 15.293616s, client: 8, do: get-at, key: k1, target: leader, number: 40}
  - {at: 15.399687s, client: 8, do: put-if-absent, key: k2, target: leader, number: 96}
  - {at: 15.464333s, client: 2, do: put, key: k2, target: leader, number: 204}
  - {at: 15.488061s, client: 4, do: put, key: k1, number: 32}
  - {at: 15.591033s, client: 5, do: get-at, key: k2, target: deposed, number: 167}
  - {at: 16.713172s, client: 7, do: put, key: k1, target: deposed, number: 223}
  - {at: 16.713483s, client: 5, do: get-at, key: k2, target: deposed, number: 63}
  - {at: 16.724943s, client: 7, do: put, key: k2, target: deposed, number: 224}
  - {at: 16.762514s, client: 2, do: get-at, key: k2, target: deposed, number: 25}
  - {at: 16.788066s, client: 2, do: get-at, key: k1, target: deposed, number: 108}
  - {at: 16.801636s, client: 2, do: get-at, key: k1, target: deposed, number: 85}
  - {at: 16.802387s, client: 6, do: get-at, key: k2, target: deposed, number: 133}
  - {at: 16.821716s, client: 6, do: get-at, key: k2, target: deposed, number: 109}
  - {at: 16.828323s, client: 6, do: get-at, key: k1, target: deposed, number: 189}
  - {at: 16.828947s, client: 7, do: get-at, key: k1, target: deposed, number: 29}
  - {at: 16.833419s, client: 6, do: put, key: k1, target: deposed, number: 222}
  - {at: 16.835967s, client: 5, do: get-at, key: k2, target: deposed, number: 91}
  - {at: 16.836885s, client: 7, do: put, key: k2, target: deposed, number: 225}
  - {at: 16.857316s, client: 6, do: get-at, key: k2, target: deposed, number: 67}
  - {at: 16.860681s, client: 2, do: get-at, key: k2, target: deposed, number: 150}
  - {at: 16.86464s, client: 6, do: delete, key: k2, number: 170}
  - {at: 16.87048s, client: 4, do: get-at, key: k1, target: deposed, number: 147}
  - {at: 16.873415s, client: 7, do: get-at, key: k2, target: deposed, number: 151}
  - {at: 16.88413s, client: 7, do: get-at, key: k2, target: deposed, number: 197}
  - {at: 16.939466s, client: 2, do: get-at, key: k1, target: deposed, number: 55}
  - {at: 16.950093s, client: 5, do: get-at, key: k1, target: deposed, number: 199}
  - {at: 16.98798s, client: 4, do: get-at, key: k2, target: deposed, number: 66}
  - {at: 16.999942s, client: 1, do: get-at, key: k2, target: deposed, number: 1}
  - {at: 17.007712s, client: 5, do: get-at, key: k2, target: deposed, number: 160}
  - {at: 17.015779s, client: 3, do: get-at, key: k2, target: deposed, number: 179}
  - {at: 17.059735s, client: 5, do: get-at, key: k2, target: deposed, number: 24}
  - {at: 17.099076s, client: 5, do: get-at, key: k2, target: deposed, number: 23}
  - {at: 17.105016s, client: 4, do: get-at, key: k2, target: deposed, number: 10}
  - {at: 17.158046s, client: 4, do: get-at, key: k1, target: deposed, number: 48}
  - {at: 17.177325s, client: 2, do: get-at, key: k1, target: deposed, number: 34}
  - {at: 17.185445s, client: 5, do: get-at, key: k1, target: deposed, number: 46}
  - {at: 17.195897s, client: 6, do: get-at, key: k1, target: deposed, number: 72}
  - {at: 17.221907s, client: 3, do: get-at, key: k2, target: deposed, number: 138}
  - {at: 17.245592s, client: 8, do: get-at, key: k2, target: deposed, number: 206}
  - {at: 17.260393s, client: 2, do: get-at, key: k2, target: deposed, number: 50}
  - {at: 17.268755s, client: 3, do: get-at, key: k1, target: deposed, number: 126}
  - {at: 17.273309s, client: 3, do: get-at, key: k1, target: deposed, number: 86}
  - {at: 17.273736s, client: 6, do: get-at, key: k2, target: deposed, number: 98}
  - {at: 17.298212s, client: 7, do: get-at, key: k2, target: deposed, number: 97}
  - {at: 18.665476s, client: 1, do: delete, key: k1, number: 173}
  - {at: 18.701567s, client: 1, do: delete-swap, key: k1, number: 58}
  - {at: 18.750982s, client: 8, do: get-at, key: k1, target: leader, number: 130}
  - {at: 18.771024s, client: 8, do: put, key: k2, number: 105, keyed: true}
  - {at: 18.776341s, client: 3, do: delete-swap, key: k2, number: 47}
  - {at: 18.857674s, client: 3, do: get-at, key: k2, target: deposed, number: 152}
  - {at: 18.905558s, client: 2, do: transfer, target: leader, number: 227}
  - {at: 18.970204s, client: 4, do: delete, key: k2, number: 102}
  - {at: 19.04335s, client: 2, do: put, key: k2, number: 71}
  - {at: 19.120929s, client: 4, do: delete, key: k1, number: 35}
  - {at: 19.238433s, client: 2, do: again, number: 234}
  - {at: 19.241186s, client: 1, do: get-at, key: k1, target: deposed, number: 17}
  - {at: 19.327838s, client: 6, do: get-at, key: k1, target: leader, number: 95}
  - {at: 19.355526s, client: 2, do: put-if-absent, key: k1, target: leader, number: 114}
  - {at: 19.392463s, client: 2, do: put-if-present, key: k1, number: 153}
  - {at: 19.393354s, client: 4, do: clear, key: k2, target: leader, number: 198}
  - {at: 19.486196s, client: 7, do: txn, key: k2, number: 207}
  - {at: 19.650839s, client: 8, do: put, key: k1, target: leader, number: 188}
  - {at: 6.61291s, client: 4, do: transfer, number: 236}
  - {at: 6.407703s, client: 8, do: put, key: k1, number: 239}
  - {at: 8.310659s, client: 7, do: put, key: k1, number: 240}
  - {at: 2.495907s, client: 6, do: put, key: k1, number: 241}
  - {at: 3.85838s, client: 5, do: put, key: k1, number: 242}
  - {at: 3.785003s, client: 5, do: put, key: k1, number: 243}
  - {at: 2.599285s, client: 2, do: put, key: k1, number: 244}
