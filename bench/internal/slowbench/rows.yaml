# The rows of `make bench-slow`. A fault is written as in a plan; its time and targets are added.
# flags are for `lockstep chaos`. own: the goal also covers the clients of the slow node.
- {name: sync-30ms, title: syncs of 30 ms, own: true, fault: {do: disk-slow, latency: 30ms}}
- {name: sync-300ms, title: syncs of 300 ms, own: true, fault: {do: disk-slow, latency: 300ms}}
- {name: sync-1s, title: syncs of 1 s, own: true, fault: {do: disk-slow, latency: 1s}}
- {name: disk-pause, title: disk pauses 1 s in 5, own: true, fault: {do: disk-hang, every: 5s, lasts: 1s}}
- {name: pause, title: process pauses 1 s in 5, fault: {do: pause, every: 5s, lasts: 1s}}
- {name: starve, title: a fifth of the CPU time, fault: {do: starve, ppm: 200000, period: 100ms}}
- {name: delay, title: 100 ms of delay, fault: {do: slow, latency: 100ms}}
- {name: loss, title: 5% loss, fault: {do: lose, ppm: 50000, both_ways: true}, flags: [--network, namespaces]}

# Rows with changes_max count leader changes among three nodes, for twice as long.
- {name: all-slow, title: all have syncs of 300 ms, changes_max: 0, fault: {do: disk-slow, latency: 300ms, count: 3}}
- {name: all-apart, title: all are 50 ms apart, changes_max: 0, fault: {do: slow, latency: 50ms, count: 3}}
- name: comes-and-goes
  title: the first leader has syncs of 300 ms for 10 s in 15
  changes_max: 2
  fault: {do: disk-slow, latency: 300ms, every: 15s, lasts: 10s}
# alone: it takes all CPU time, so no other run is next to it.
- name: saturated
  title: saturating load
  changes_max: 1
  alone: true
  flags: [--open=false, --coordination=false, --clients, "1000", --rate, "1000000"]
