# With the bug replacement-switches-despite-older-member of sim/bugs (the switch for a replacement ignores the members of an older release)
# this run fails the check "release".
version: 1
seed: 2000400
profile: standard
nodes: 3
spares: 2
safety: 17s
liveness: 60s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 20
  apply_bytes: 32768
  maintain_steps: 4
  snapshot_entries: 1000
  tail_entries: 1
  segment_bytes: 16384
  sessions_max: 3
  history_bytes: 131072
  watch_batch_bytes: 1
network:
  latency_min: 500us
  latency_max: 5ms
  loss_ppm: 20000
  duplicate_ppm: 20000
  ordered: true
disk:
  sync_min: 100us
  sync_max: 40ms
cost:
  key: 200us
  event: 2us
  kib: 20us
  memory_bytes: 2097152
peers:
  found: true
releases:
  older: 2
  nodes: [1, 2, 3, 4]
  switches: [7.931582s, 8.551167s, 8.558596s, 8.562606s, 8.653479s, 8.666918s, 8.686164s, 9.536899s, 9.683376s, 9.698015s, 9.70545s, 10.395298s, 10.439986s, 10.445387s, 10.551914s, 12.421144s, 14.13632s, 14.142646s, 14.16259s, 15.621843s, 16.985112s]
clients:
  count: 8
  pipeline: 4
  sessions: true
  attempt: 2s
  deadline: 3s
  padding: 1000
  padding_every: 50
  forward: true
  doubling: true
bulk:
  keys: 300
  rounds: 2
invalid_changes: 4
replacement: automatic
faults:
  - {at: 0s, for: 17s, do: late, ppm: 250000, latency: 30ms}
  - {at: 0s, for: 17s, do: cancel, ppm: 125000}
  - {at: 0s, for: 17s, do: break-forward, ppm: 62500}
  - {at: 167.069ms, for: 211.719ms, do: wipe, node: "2", beyond: true}
  - {at: 575.579ms, for: 86.057ms, do: upgrade, node: "3"}
  - {at: 608.908ms, for: 157.674ms, do: partition, groups: [[1, 2, 3], [4]]}
  - {at: 628.914ms, for: 977.12ms, do: crash, node: leader}
  - {at: 726.823ms, when: applies-change, after: 28.649ms, for: 692.752ms, do: crash, node: itself}
  - {at: 1.097297s, for: 47.5ms, do: wipe, node: "1", beyond: true}
  - {at: 1.097297s, for: 70.558ms, do: wipe, node: "2", beyond: true}
  - {at: 1.097297s, for: 193.288ms, do: wipe, node: "3", beyond: true}
  - {at: 2.320789s, for: 2.911452s, do: crash, node: rising}
  - {at: 2.380554s, for: 28.869ms, do: stop, node: leader}
  - {at: 2.422896s, for: 1.066582s, do: isolate, node: leader}
  - {at: 2.422915s, for: 1.030228s, do: rewind, node: "4"}
  - {at: 3.209528s, for: 857.488ms, do: upgrade, node: "1"}
  - {at: 3.770616s, for: 3.833858s, do: stop, node: "3"}
  - {at: 4.001428s, for: 156.467ms, do: wipe, node: "1"}
  - {at: 4.223972s, for: 28.707ms, do: stop, node: follower}
  - {at: 4.361711s, for: 481.538ms, do: partition, groups: [[2, 3], [1, 4]]}
  - {at: 4.408954s, for: 1.334659s, do: isolate, node: leader}
  - {at: 4.7905s, for: 2.459545s, do: twin, node: "1", peer: "5"}
  - {at: 5.883058s, when: stands, after: 829us, for: 17.87ms, do: crash, node: leader}
  - {at: 6.028208s, when: leads, for: 291.806ms, do: partition, groups: [[3], [1, 2, 4]]}
  - {at: 6.031887s, for: 378.688ms, do: downgrade, node: "3"}
  - {at: 6.227718s, for: 91.456ms, do: wipe, node: "2", beyond: true}
  - {at: 7.007573s, for: 7s, do: disk-hang, node: leader}
  - {at: 8.004141s, for: 436.148ms, do: crash, node: "3"}
  - {at: 8.004142s, for: 3s, do: disk-error, node: "3", op: read, nth: 22}
  - {at: 8.004142s, for: 3s, do: disk-error, node: "3", op: read, nth: 14}
  - {at: 8.004142s, for: 3s, do: disk-error, node: "3", op: read, nth: 42}
  - {at: 9.977985s, for: 514.898ms, do: upgrade, node: "3"}
  - {at: 11.208036s, do: old-directory, node: "2"}
  - {at: 14.276361s, for: 5.363861s, do: short-write, node: any, nth: 1}
  - {at: 14.988199s, for: 171.753ms, do: crash, node: "2"}
  - {at: 14.9882s, for: 3s, do: disk-error, node: "2", op: read, nth: 54}
  - {at: 15.524942s, for: 3s, do: disk-error, node: "3", op: read, nth: 27}
  - {at: 15.773303s, do: crash, node: leader, stays: true}
  - {at: 15.892695s, do: crash, node: follower, stays: true}
  - {at: 15.931294s, for: 50.293ms, do: partition, groups: [[2, 4], [1, 3]]}
operations:
  - {at: 632.13ms, client: 6, do: add, node: 4, number: 179}
  - {at: 769.675ms, client: 3, do: txn, key: .., number: 96}
  - {at: 778.63ms, client: 5, do: pages, number: 97}
  - {at: 941.677ms, client: 6, do: past, number: 22}
  - {at: 1.613766s, client: 7, do: transfer, number: 169}
  - {at: 1.63213s, client: 4, do: promote, node: 4, number: 180}
  - {at: 1.66645s, client: 2, do: transfer, node: 3, number: 171}
  - {at: 2.162164s, client: 2, do: put, key: /, number: 144}
  - {at: 2.498297s, client: 8, do: put, key: ., target: deposed, number: 158}
  - {at: 2.612557s, client: 4, do: put, key: /, target: deposed, number: 160}
  - {at: 2.654495s, client: 2, do: put, key: ., target: deposed, number: 159}
  - {at: 2.775013s, client: 1, do: command, number: 182, form: keep-values, seed: 655000}
  - {at: 2.775013s, client: 1, do: command, number: 183, form: keep-values, seed: 319036}
  - {at: 2.775013s, client: 1, do: command, number: 184, form: keep-values, seed: 588775}
  - {at: 2.775013s, client: 1, do: command, number: 185, form: keep-values, seed: 945744}
  - {at: 2.775013s, client: 1, do: command, number: 186, form: keep-values, seed: 822787}
  - {at: 2.775013s, client: 1, do: command, number: 187, form: keep-values, seed: 123813}
  - {at: 2.775013s, client: 1, do: command, number: 188, form: keep-values, seed: 324898}
  - {at: 2.775013s, client: 1, do: command, number: 189, form: keep-values, seed: 333366}
  - {at: 2.775013s, client: 1, do: command, number: 190, form: keep-values, seed: 812353}
  - {at: 2.775013s, client: 1, do: command, number: 191, form: keep-values, seed: 160667}
  - {at: 2.775013s, client: 1, do: command, number: 192, form: keep-values, seed: 218221}
  - {at: 2.775013s, client: 1, do: command, number: 193, form: keep-values, seed: 675630}
  - {at: 2.775013s, client: 1, do: command, number: 194, form: keep-values, seed: 221009}
  - {at: 2.775013s, client: 1, do: command, number: 195, form: keep-values, seed: 440901}
  - {at: 2.775013s, client: 1, do: command, number: 196, form: keep-values, seed: 341740}
  - {at: 2.775013s, client: 1, do: command, number: 197, form: keep-values, seed: 499911}
  - {at: 2.775013s, client: 1, do: command, number: 198, form: keep-values, seed: 779571}
  - {at: 2.775013s, client: 1, do: command, number: 199, form: keep-values, seed: 942194}
  - {at: 2.775013s, client: 1, do: command, number: 200, form: keep-values, seed: 108185}
  - {at: 2.775013s, client: 1, do: command, number: 201, form: keep-values, seed: 657044}
  - {at: 2.775013s, client: 1, do: command, number: 202, form: keep-values, seed: 969503}
  - {at: 2.775013s, client: 1, do: command, number: 203, form: keep-values, seed: 816623}
  - {at: 2.775013s, client: 1, do: command, number: 204, form: keep-values, seed: 761046}
  - {at: 2.775013s, client: 1, do: command, number: 205, form: keep-values, seed: 560409}
  - {at: 2.775013s, client: 1, do: command, number: 206, form: keep-values, seed: 244318}
  - {at: 2.775013s, client: 1, do: command, number: 207, form: keep-values, seed: 817478}
  - {at: 2.775013s, client: 1, do: command, number: 208, form: keep-values, seed: 359566}
  - {at: 2.775013s, client: 1, do: command, number: 209, form: keep-values, seed: 776965}
  - {at: 2.775013s, client: 1, do: command, number: 210, form: keep-values, seed: 656663}
  - {at: 2.775013s, client: 1, do: command, number: 211, form: keep-values, seed: 386881}
  - {at: 2.775013s, client: 1, do: command, number: 212, form: keep-values, seed: 458488}
  - {at: 2.775013s, client: 1, do: command, number: 213, form: keep-values, seed: 173154}
  - {at: 3.430898s, client: 4, do: transfer, node: 3, number: 170}
  - {at: 3.866889s, client: 1, do: command, number: 214, form: compare-all, seed: 289674}
  - {at: 3.866889s, client: 1, do: command, number: 215, form: compare-all, seed: 989378}
  - {at: 3.866889s, client: 1, do: command, number: 216, form: compare-all, seed: 505494}
  - {at: 3.866889s, client: 1, do: command, number: 217, form: compare-all, seed: 447076}
  - {at: 3.866889s, client: 1, do: command, number: 218, form: compare-all, seed: 470505}
  - {at: 3.866889s, client: 1, do: command, number: 219, form: compare-all, seed: 791450}
  - {at: 3.866889s, client: 1, do: command, number: 220, form: compare-all, seed: 51107}
  - {at: 3.866889s, client: 1, do: command, number: 221, form: compare-all, seed: 654617}
  - {at: 3.866889s, client: 1, do: command, number: 222, form: compare-all, seed: 513222}
  - {at: 3.866889s, client: 1, do: command, number: 223, form: compare-all, seed: 468108}
  - {at: 3.866889s, client: 1, do: command, number: 224, form: compare-all, seed: 955314}
  - {at: 3.866889s, client: 1, do: command, number: 225, form: compare-all, seed: 31505}
  - {at: 3.866889s, client: 1, do: command, number: 226, form: compare-all, seed: 335631}
  - {at: 3.866889s, client: 1, do: command, number: 227, form: compare-all, seed: 326373}
  - {at: 3.866889s, client: 1, do: command, number: 228, form: compare-all, seed: 660929}
  - {at: 3.866889s, client: 1, do: command, number: 229, form: compare-all, seed: 485028}
  - {at: 3.866889s, client: 1, do: command, number: 230, form: compare-all, seed: 375633}
  - {at: 3.866889s, client: 1, do: command, number: 231, form: compare-all, seed: 426789}
  - {at: 3.866889s, client: 1, do: command, number: 232, form: compare-all, seed: 7438}
  - {at: 3.866889s, client: 1, do: command, number: 233, form: compare-all, seed: 942898}
  - {at: 3.866889s, client: 1, do: command, number: 234, form: compare-all, seed: 894491}
  - {at: 3.866889s, client: 1, do: command, number: 235, form: compare-all, seed: 899136}
  - {at: 3.866889s, client: 1, do: command, number: 236, form: compare-all, seed: 883049}
  - {at: 3.866889s, client: 1, do: command, number: 237, form: compare-all, seed: 652860}
  - {at: 3.866889s, client: 1, do: command, number: 238, form: compare-all, seed: 451894}
  - {at: 3.866889s, client: 1, do: command, number: 239, form: compare-all, seed: 434465}
  - {at: 3.866889s, client: 1, do: command, number: 240, form: compare-all, seed: 12478}
  - {at: 3.866889s, client: 1, do: command, number: 241, form: compare-all, seed: 500583}
  - {at: 3.866889s, client: 1, do: command, number: 242, form: compare-all, seed: 322685}
  - {at: 3.866889s, client: 1, do: command, number: 243, form: compare-all, seed: 455720}
  - {at: 3.866889s, client: 1, do: command, number: 244, form: compare-all, seed: 989517}
  - {at: 3.866889s, client: 1, do: command, number: 245, form: compare-all, seed: 250241}
  - {at: 4.435404s, client: 6, do: put, key: ., target: deposed, number: 161}
  - {at: 4.501502s, client: 7, do: put, key: .., target: deposed, number: 164}
  - {at: 4.503342s, client: 2, do: put, key: /, target: deposed, number: 162}
  - {at: 4.614491s, client: 7, do: put, key: ., target: deposed, number: 163}
  - {at: 5.317456s, client: 7, do: list, key: /, number: 136}
  - {at: 6.164114s, client: 8, do: promote, node: 1, number: 181}
  - {at: 6.384938s, client: 1, do: txn, key: /, number: 34}
  - {at: 6.39261s, client: 3, do: put, key: .., number: 141}
  - {at: 6.396019s, client: 2, do: list, key: .., number: 142}
  - {at: 6.912305s, client: 1, do: command, number: 246, form: delete-most, seed: 776222}
  - {at: 6.912305s, client: 1, do: command, number: 247, form: delete-most, seed: 995973}
  - {at: 6.912305s, client: 1, do: command, number: 248, form: delete-most, seed: 391157}
  - {at: 6.912305s, client: 1, do: command, number: 249, form: delete-most, seed: 628882}
  - {at: 6.912305s, client: 1, do: command, number: 250, form: delete-most, seed: 481795}
  - {at: 6.912305s, client: 1, do: command, number: 251, form: delete-most, seed: 423131}
  - {at: 6.912305s, client: 1, do: command, number: 252, form: delete-most, seed: 51520}
  - {at: 6.912305s, client: 1, do: command, number: 253, form: delete-most, seed: 114956}
  - {at: 7.112328s, client: 7, do: get-at, key: .., target: deposed, number: 40}
  - {at: 7.172699s, client: 7, do: get-at, key: ., target: deposed, number: 112}
  - {at: 7.327991s, client: 8, do: get, key: /, number: 17}
  - {at: 7.352905s, client: 5, do: get-at, key: ., target: leader, number: 51}
  - {at: 7.370672s, client: 7, do: get-at, key: .., target: deposed, number: 101}
  - {at: 7.508159s, client: 8, do: txn, key: /, number: 108}
  - {at: 7.511084s, client: 7, do: get-at, key: ., target: leader, number: 45}
  - {at: 7.528695s, client: 6, do: list, key: /, number: 109}
  - {at: 7.588124s, client: 4, do: get, key: ., number: 98}
  - {at: 7.656878s, client: 7, do: txn, key: .., number: 11}
  - {at: 7.680127s, client: 6, do: get, key: .., number: 12}
  - {at: 7.849849s, client: 7, do: put, key: ., target: leader, number: 123}
  - {at: 7.879634s, client: 6, do: list, key: ., number: 124}
  - {at: 7.90367s, client: 5, do: get-at, key: ., target: deposed, number: 90}
  - {at: 7.997585s, client: 1, do: get-at, key: .., target: leader, number: 116}
  - {at: 8.010196s, client: 5, do: past, number: 86}
  - {at: 8.120576s, client: 8, do: get-at, key: "é\U0001F511", target: deposed, number: 19}
  - {at: 8.226933s, client: 8, do: get-at, key: "é\U0001F511", target: deposed, number: 30}
  - {at: 8.261411s, client: 4, do: past, number: 77}
  - {at: 8.372868s, client: 8, do: pages, node: 1, number: 1}
  - {at: 8.399025s, client: 6, do: get-at, key: .., target: leader, number: 72}
  - {at: 8.459812s, client: 5, do: txn, key: .., number: 6}
  - {at: 8.463831s, client: 3, do: txn, key: .., number: 35}
  - {at: 8.534382s, client: 1, do: add, node: 4, target: leader, number: 178}
  - {at: 8.639848s, client: 6, do: remove, node: 3, number: 173}
  - {at: 8.790766s, client: 4, do: get-at, key: "é\U0001F511", target: leader, number: 58}
  - {at: 8.927884s, client: 5, do: get-at, key: "é\U0001F511", target: leader, number: 113}
  - {at: 9.088648s, client: 3, do: get-at, key: "é\U0001F511", target: leader, number: 24}
  - {at: 9.135351s, client: 7, do: clear, key: ., target: leader, number: 102}
  - {at: 9.150489s, client: 1, do: get-at, key: ., target: leader, number: 25}
  - {at: 9.243459s, client: 4, do: get-at, key: ., target: leader, number: 67}
  - {at: 9.26584s, client: 8, do: get-at, key: .., target: deposed, number: 148}
  - {at: 9.307218s, client: 1, do: clear, key: /, target: leader, number: 14}
  - {at: 9.374376s, client: 2, do: get-at, key: .., target: deposed, number: 146}
  - {at: 9.382709s, client: 7, do: get-at, key: "é\U0001F511", target: deposed, number: 62}
  - {at: 9.421242s, client: 8, do: clear, key: .., number: 92}
  - {at: 9.432584s, client: 2, do: get, key: .., number: 93}
  - {at: 9.455316s, client: 3, do: get-stale, key: /, node: 1, number: 29}
  - {at: 9.497528s, client: 4, do: get-at, key: "é\U0001F511", node: 2, number: 84}
  - {at: 9.63487s, client: 2, do: get-at, key: ., target: deposed, number: 121}
  - {at: 9.67424s, client: 5, do: get-at, key: .., target: deposed, number: 23}
  - {at: 9.676913s, client: 1, do: add, node: 4, number: 174}
  - {at: 9.965462s, client: 8, do: list, key: ., number: 85}
  - {at: 10.042632s, client: 7, do: get-at, key: /, target: leader, number: 99}
  - {at: 10.086045s, client: 1, do: command, number: 254, form: first-key, seed: 556735}
  - {at: 10.086045s, client: 1, do: command, number: 255, form: first-key, seed: 702494}
  - {at: 10.086045s, client: 1, do: command, number: 256, form: first-key, seed: 56238}
  - {at: 10.086045s, client: 1, do: command, number: 257, form: first-key, seed: 647417}
  - {at: 10.086045s, client: 1, do: command, number: 258, form: first-key, seed: 829416}
  - {at: 10.086045s, client: 1, do: command, number: 259, form: first-key, seed: 956394}
  - {at: 10.086045s, client: 1, do: command, number: 260, form: first-key, seed: 489876}
  - {at: 10.086045s, client: 1, do: command, number: 261, form: first-key, seed: 522780}
  - {at: 10.103208s, client: 4, do: get-at, key: ., target: deposed, number: 73}
  - {at: 10.115733s, client: 2, do: clear, key: /, number: 38}
  - {at: 10.210922s, client: 7, do: get-at, key: /, target: deposed, number: 103}
  - {at: 10.233223s, client: 1, do: get-at, key: "é\U0001F511", target: deposed, number: 153}
  - {at: 10.278034s, client: 8, do: past, number: 151}
  - {at: 10.33005s, client: 5, do: txn, key: /, number: 56}
  - {at: 10.392941s, client: 2, do: add, node: 4, number: 165}
  - {at: 10.412327s, client: 8, do: get-at, key: .., target: deposed, number: 21}
  - {at: 10.413489s, client: 3, do: clear, key: ., number: 68}
  - {at: 10.436276s, client: 4, do: get-at, key: /, target: deposed, number: 63}
  - {at: 10.481323s, client: 2, do: get-at, key: /, target: deposed, number: 47}
  - {at: 10.483221s, client: 3, do: list, key: "é\U0001F511", number: 147}
  - {at: 10.541484s, client: 1, do: clear, key: /, number: 134}
  - {at: 10.559594s, client: 5, do: get-at, key: .., target: deposed, number: 128}
  - {at: 10.568956s, client: 2, do: get, key: ., number: 18}
  - {at: 10.61971s, client: 1, do: get-at, key: ., target: leader, number: 78}
  - {at: 10.633373s, client: 8, do: txn, key: ., target: leader, number: 65}
  - {at: 10.694174s, client: 2, do: get-at, key: ., node: 3, number: 66}
  - {at: 10.723797s, client: 4, do: promote, node: 4, number: 175}
  - {at: 10.771368s, client: 2, do: txn, key: ., target: leader, number: 87}
  - {at: 10.81555s, client: 5, do: put, key: /, target: leader, number: 7}
  - {at: 10.874544s, client: 5, do: get-at, key: "é\U0001F511", target: deposed, number: 53}
  - {at: 10.907464s, client: 6, do: get-at, key: /, target: leader, number: 135}
  - {at: 10.929017s, client: 7, do: clear, key: /, number: 69}
  - {at: 10.934603s, client: 8, do: put, key: .., target: leader, number: 111}
  - {at: 10.966115s, client: 1, do: get-at, key: ., node: 4, number: 132}
  - {at: 10.978746s, client: 5, do: txn, key: "é\U0001F511", number: 105}
  - {at: 11.005497s, client: 1, do: list, key: "é\U0001F511", number: 106}
  - {at: 11.021906s, client: 5, do: pages, number: 70}
  - {at: 11.030187s, client: 4, do: txn, key: /, number: 59}
  - {at: 11.038721s, client: 7, do: txn, key: .., target: leader, number: 127}
  - {at: 11.071362s, client: 5, do: get-at, key: /, target: leader, number: 71}
  - {at: 11.081385s, client: 2, do: get-at, key: ., target: leader, number: 145}
  - {at: 11.093958s, client: 3, do: list, key: ., number: 100}
  - {at: 11.242141s, client: 7, do: get-at, key: ., target: deposed, number: 61}
  - {at: 11.314031s, client: 4, do: get-at, key: ., target: leader, number: 57}
  - {at: 11.320988s, client: 4, do: pages, number: 95}
  - {at: 11.343791s, client: 6, do: get, key: "é\U0001F511", number: 129}
  - {at: 11.35211s, client: 8, do: put, key: ., number: 60}
  - {at: 11.381425s, client: 7, do: get-at, key: "é\U0001F511", target: leader, number: 28}
  - {at: 11.405616s, client: 4, do: txn, key: .., number: 2}
  - {at: 11.463097s, client: 5, do: past, number: 3}
  - {at: 11.472405s, client: 2, do: pages, node: 3, number: 75}
  - {at: 11.5131s, client: 3, do: get-at, key: "é\U0001F511", node: 2, number: 26}
  - {at: 11.636947s, client: 7, do: txn, key: /, target: leader, number: 42}
  - {at: 11.706565s, client: 5, do: clear, key: ., target: leader, number: 4}
  - {at: 11.792163s, client: 8, do: get, key: ., number: 5}
  - {at: 11.874707s, client: 7, do: past, number: 20}
  - {at: 11.881204s, client: 7, do: get-at, key: .., target: deposed, number: 36}
  - {at: 11.888672s, client: 5, do: list, key: /, number: 9}
  - {at: 11.975019s, client: 2, do: get-at, key: "é\U0001F511", target: deposed, number: 55}
  - {at: 12.035143s, client: 2, do: clear, key: /, number: 43}
  - {at: 12.059834s, client: 7, do: txn, key: .., number: 137}
  - {at: 12.072284s, client: 2, do: get-at, key: ., target: deposed, number: 152}
  - {at: 12.09707s, client: 3, do: past, number: 118}
  - {at: 12.120494s, client: 7, do: pages, node: 1, number: 138}
  - {at: 12.123671s, client: 6, do: past, number: 49}
  - {at: 12.17226s, client: 2, do: get-at, key: .., target: deposed, number: 110}
  - {at: 12.183733s, client: 7, do: promote, node: 4, number: 177}
  - {at: 12.315882s, client: 4, do: txn, key: ., target: leader, number: 79}
  - {at: 12.398542s, client: 1, do: list, key: ., number: 80}
  - {at: 12.411538s, client: 5, do: put, key: "é\U0001F511", target: leader, number: 44}
  - {at: 12.45337s, client: 5, do: get, key: ., number: 139}
  - {at: 12.469834s, client: 2, do: promote, node: 4, number: 166}
  - {at: 12.471192s, client: 8, do: promote, node: 4, number: 176}
  - {at: 12.609886s, client: 2, do: get-at, key: ., target: deposed, number: 91}
  - {at: 12.613131s, client: 4, do: put, key: /, target: leader, number: 64}
  - {at: 12.617815s, client: 8, do: pages, number: 76}
  - {at: 12.634701s, client: 7, do: get-at, key: "é\U0001F511", target: deposed, number: 39}
  - {at: 12.649497s, client: 3, do: promote, node: 4, number: 167}
  - {at: 12.661833s, client: 5, do: get-at, key: .., target: leader, number: 31}
  - {at: 12.719369s, client: 1, do: get-at, key: /, target: leader, number: 125}
  - {at: 12.857822s, client: 7, do: get-at, key: .., target: leader, number: 8}
  - {at: 12.997176s, client: 7, do: put, key: .., number: 15}
  - {at: 13.014623s, client: 6, do: get-at, key: ., target: leader, number: 41}
  - {at: 13.020138s, client: 7, do: pages, number: 16}
  - {at: 13.045537s, client: 2, do: txn, key: "é\U0001F511", target: leader, number: 54}
  - {at: 13.070925s, client: 5, do: get-at, key: "é\U0001F511", target: deposed, number: 107}
  - {at: 13.204277s, client: 5, do: txn, key: /, target: leader, number: 133}
  - {at: 13.22906s, client: 1, do: txn, key: ., number: 32}
  - {at: 13.22979s, client: 6, do: get-at, key: "é\U0001F511", target: deposed, number: 83}
  - {at: 13.286771s, client: 7, do: past, number: 33}
  - {at: 13.297673s, client: 8, do: get-at, key: .., target: deposed, number: 10}
  - {at: 13.327408s, client: 2, do: clear, key: "é\U0001F511", number: 81}
  - {at: 13.390278s, client: 3, do: pages, node: 2, number: 82}
  - {at: 13.393142s, client: 1, do: get-at, key: .., target: deposed, number: 120}
  - {at: 13.426716s, client: 3, do: txn, key: "é\U0001F511", number: 88}
  - {at: 13.430091s, client: 6, do: get-at, key: /, target: deposed, number: 13}
  - {at: 13.452166s, client: 2, do: put, key: "é\U0001F511", number: 37}
  - {at: 13.47899s, client: 6, do: get-at, key: ., node: 4, number: 143}
  - {at: 13.713838s, client: 5, do: get-at, key: /, target: deposed, number: 27}
  - {at: 13.722664s, client: 8, do: get-at, key: /, target: deposed, number: 131}
  - {at: 13.759142s, client: 6, do: clear, key: "é\U0001F511", number: 122}
  - {at: 13.806881s, client: 5, do: txn, key: .., number: 89}
  - {at: 13.869947s, client: 7, do: list, key: "é\U0001F511", number: 130}
  - {at: 13.941562s, client: 8, do: list, key: /, number: 140}
  - {at: 13.962291s, client: 8, do: put-if-present, key: "é\U0001F511", number: 149}
  - {at: 13.977119s, client: 4, do: txn, key: /, number: 119}
  - {at: 13.986s, client: 7, do: get-at, key: /, target: leader, number: 48}
  - {at: 13.992739s, client: 1, do: get-at, key: "é\U0001F511", target: deposed, number: 117}
  - {at: 14.051059s, client: 5, do: list, key: "é\U0001F511", number: 150}
  - {at: 14.124239s, client: 8, do: remove, node: 4, number: 168}
  - {at: 14.161213s, client: 6, do: transfer, node: 3, number: 172}
  - {at: 14.255867s, client: 2, do: txn, key: .., number: 126}
  - {at: 14.376202s, client: 4, do: txn, key: .., number: 104}
  - {at: 14.497805s, client: 2, do: put, key: ., number: 114}
  - {at: 14.533356s, client: 6, do: pages, number: 115}
  - {at: 15.361882s, client: 3, do: put, key: /, target: deposed, number: 157}
  - {at: 15.474017s, client: 1, do: put, key: ., target: deposed, number: 156}
  - {at: 15.518387s, client: 8, do: put, key: ., target: deposed, number: 154}
  - {at: 15.571398s, client: 8, do: put, key: .., target: deposed, number: 155}
  - {at: 15.692258s, client: 6, do: past, number: 46}
  - {at: 15.741508s, client: 4, do: list, key: .., number: 52}
  - {at: 16.110273s, client: 7, do: txn, key: ., number: 50}
  - {at: 16.140167s, client: 7, do: past, number: 74}
  - {at: 16.610538s, client: 4, do: get-stale, key: ., node: 4, number: 94}
