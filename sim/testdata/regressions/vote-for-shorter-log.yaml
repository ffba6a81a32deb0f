# With the bug vote-for-shorter-log of sim/bugs (a vote is given to a candidate whose log lacks entries)
# this life fails the check "vote".
version: 1
seed: 141
profile: standard
nodes: 6
safety: 59.062s
liveness: 130s
node:
  tick: 100ms
  election_ticks: 5
  heartbeat_ticks: 1
  request_ticks: 20
  entry_bytes: 200
  entry_commands: 3
  apply_bytes: 1
  appends_inflight: 2
  pending: 5
  uncommitted_bytes: 500
  read_retry_ticks: 1
  maintain_steps: 1
  snapshot_entries: 100
  tail_entries: 1
  segment_bytes: 1024
  sessions_max: 8
network:
  latency_min: 50us
  latency_max: 5ms
  loss_ppm: 1000
  duplicate_ppm: 20000
  reorder_ppm: 10000
  reorder_max: 500ms
disk:
  sync_min: 100us
  sync_max: 40ms
clients:
  count: 3
  pipeline: 2
  sessions: true
  attempt: 500ms
  deadline: 10s
  padding: 1000
faults:
  - {at: 40.410632s, for: 2.254052s, do: crash-all}
operations:
  - {at: 52.372ms, client: 1, do: delete, key: k5, number: 347}
  - {at: 171.001ms, client: 1, do: put, key: k8, number: 38}
  - {at: 214.986ms, client: 1, do: delete, key: k8, number: 208}
  - {at: 313.53ms, client: 3, do: get, key: k7, number: 142}
  - {at: 433.716ms, client: 3, do: put, key: k7, number: 203}
  - {at: 482.053ms, client: 2, do: put, key: k6, number: 262}
  - {at: 497.992ms, client: 1, do: put, key: k4, number: 332}
  - {at: 587.648ms, client: 1, do: get-at, key: k5, node: 5, number: 76}
  - {at: 820.769ms, client: 2, do: put, key: k8, number: 130}
  - {at: 850.284ms, client: 3, do: get, key: k1, number: 387}
  - {at: 872.739ms, client: 3, do: put, key: k1, number: 52}
  - {at: 982.031ms, client: 1, do: delete-swap, key: k5, number: 285}
  - {at: 1.036234s, client: 2, do: get-at, key: k7, node: 3, number: 298}
  - {at: 1.095885s, client: 3, do: get-at, key: k5, node: 5, number: 5}
  - {at: 1.436205s, client: 3, do: delete, key: k7, number: 183}
  - {at: 1.460294s, client: 3, do: get-at, key: k1, node: 3, number: 196}
  - {at: 1.568012s, client: 1, do: put, key: k8, number: 103}
  - {at: 1.680128s, client: 1, do: put, key: k1, number: 190}
  - {at: 1.68358s, client: 1, do: put, key: k7, number: 23}
  - {at: 2.02364s, client: 1, do: get, key: k7, number: 115}
  - {at: 2.056174s, client: 3, do: get-at, key: k5, node: 2, number: 65}
  - {at: 2.193496s, client: 3, do: put, key: k5, number: 97}
  - {at: 2.413407s, client: 3, do: put, key: k4, number: 321}
  - {at: 2.436712s, client: 2, do: get-at, key: k5, node: 6, number: 361}
  - {at: 2.665754s, client: 1, do: delete, key: k1, number: 238}
  - {at: 2.726632s, client: 3, do: delete, key: k8, number: 252}
  - {at: 2.853628s, client: 1, do: delete, key: k8, number: 353}
  - {at: 2.975416s, client: 2, do: get-at, key: k7, node: 3, number: 309}
  - {at: 3.581044s, client: 1, do: get-at, key: k7, node: 2, number: 176}
  - {at: 3.800116s, client: 3, do: get-at, key: k3, node: 1, number: 382}
  - {at: 4.043985s, client: 2, do: put, key: k7, number: 194}
  - {at: 4.128486s, client: 1, do: delete, key: k1, number: 244}
  - {at: 4.14685s, client: 3, do: delete, key: k8, number: 150}
  - {at: 4.292206s, client: 1, do: get-at, key: k5, node: 1, number: 295}
  - {at: 4.453169s, client: 1, do: delete, key: k4, number: 109}
  - {at: 4.470917s, client: 3, do: get-at, key: k2, node: 5, number: 381}
  - {at: 4.73859s, client: 1, do: get-at, key: k1, node: 2, number: 94}
  - {at: 4.758139s, client: 2, do: get-at, key: k6, node: 5, number: 181}
  - {at: 4.893796s, client: 3, do: put, key: k8, number: 226}
  - {at: 5.20268s, client: 1, do: get-at, key: k8, node: 2, number: 351}
  - {at: 5.34454s, client: 3, do: put, key: k7, number: 369}
  - {at: 5.673826s, client: 1, do: put, key: k8, number: 342}
  - {at: 5.688671s, client: 2, do: put, key: k3, number: 68}
  - {at: 5.703348s, client: 1, do: get-at, key: k3, node: 4, number: 77}
  - {at: 5.777533s, client: 1, do: delete, key: k8, number: 393}
  - {at: 5.896646s, client: 1, do: put, key: k6, number: 101}
  - {at: 5.993456s, client: 1, do: get, key: k1, number: 153}
  - {at: 6.03184s, client: 2, do: delete-swap, key: k4, number: 72}
  - {at: 6.244942s, client: 3, do: delete, key: k7, number: 155}
  - {at: 6.249518s, client: 1, do: get, key: k7, number: 225}
  - {at: 6.360731s, client: 2, do: delete, key: k4, number: 237}
  - {at: 6.554911s, client: 3, do: put, key: k2, number: 326}
  - {at: 6.671133s, client: 1, do: get-at, key: k2, node: 3, number: 317}
  - {at: 6.749745s, client: 3, do: get-at, key: k4, node: 2, number: 224}
  - {at: 6.931912s, client: 1, do: get-at, key: k5, node: 3, number: 19}
  - {at: 7.040128s, client: 1, do: delete, key: k2, number: 85}
  - {at: 7.220514s, client: 3, do: delete, key: k8, number: 259}
  - {at: 7.748591s, client: 1, do: delete-swap, key: k1, number: 35}
  - {at: 8.027343s, client: 1, do: delete, key: k5, number: 82}
  - {at: 8.082389s, client: 2, do: delete, key: k4, number: 46}
  - {at: 8.102315s, client: 2, do: put, key: k8, number: 188}
  - {at: 8.333453s, client: 2, do: put, key: k2, number: 157}
  - {at: 8.358047s, client: 2, do: get, key: k5, number: 227}
  - {at: 8.625938s, client: 2, do: delete-swap, key: k8, number: 272}
  - {at: 8.844588s, client: 2, do: delete, key: k4, number: 93}
  - {at: 8.921555s, client: 2, do: put, key: k4, number: 266}
  - {at: 8.988584s, client: 3, do: get-at, key: k6, node: 4, number: 363}
  - {at: 9.062877s, client: 2, do: put, key: k7, number: 282}
  - {at: 9.154838s, client: 3, do: get-at, key: k4, node: 5, number: 6}
  - {at: 9.871291s, client: 1, do: put, key: k7, number: 88}
  - {at: 9.949956s, client: 1, do: get-at, key: k4, node: 3, number: 222}
  - {at: 9.978905s, client: 1, do: delete, key: k2, number: 29}
  - {at: 9.987108s, client: 3, do: put, key: k7, number: 297}
  - {at: 10.294238s, client: 2, do: get-at, key: k2, node: 6, number: 15}
  - {at: 10.369315s, client: 1, do: put, key: k5, number: 54}
  - {at: 10.445394s, client: 1, do: delete, key: k4, number: 11}
  - {at: 10.655649s, client: 1, do: delete, key: k5, number: 92}
  - {at: 10.706704s, client: 2, do: get-at, key: k6, node: 4, number: 294}
  - {at: 10.740057s, client: 2, do: get-at, key: k3, node: 4, number: 131}
  - {at: 10.984773s, client: 1, do: delete, key: k1, number: 234}
  - {at: 11.021864s, client: 1, do: get-at, key: k8, node: 2, number: 379}
  - {at: 11.206439s, client: 3, do: get-at, key: k4, node: 4, number: 299}
  - {at: 11.36412s, client: 1, do: get, key: k7, number: 124}
  - {at: 11.403734s, client: 1, do: delete, key: k2, number: 47}
  - {at: 11.414422s, client: 2, do: delete, key: k6, number: 270}
  - {at: 11.658296s, client: 1, do: get-at, key: k6, node: 5, number: 133}
  - {at: 11.708273s, client: 2, do: delete, key: k5, number: 53}
  - {at: 11.821235s, client: 2, do: put, key: k3, number: 184}
  - {at: 11.963704s, client: 2, do: delete, key: k6, number: 283}
  - {at: 12.462962s, client: 3, do: get-at, key: k1, node: 4, number: 371}
  - {at: 12.476171s, client: 1, do: put, key: k6, number: 273}
  - {at: 12.655077s, client: 2, do: delete, key: k8, number: 296}
  - {at: 12.774696s, client: 1, do: get, key: k3, number: 61}
  - {at: 13.131661s, client: 2, do: put, key: k5, number: 104}
  - {at: 13.179334s, client: 3, do: put, key: k2, number: 148}
  - {at: 13.516132s, client: 2, do: get-at, key: k1, node: 3, number: 178}
  - {at: 13.720992s, client: 2, do: put, key: k2, number: 177}
  - {at: 13.788459s, client: 2, do: delete, key: k1, number: 240}
  - {at: 13.907695s, client: 1, do: put, key: k4, number: 213}
  - {at: 13.949909s, client: 2, do: get-at, key: k8, node: 3, number: 256}
  - {at: 13.960684s, client: 3, do: delete, key: k7, number: 123}
  - {at: 14.259435s, client: 2, do: delete-swap, key: k3, number: 220}
  - {at: 14.59633s, client: 3, do: get-at, key: k2, node: 5, number: 164}
  - {at: 14.914153s, client: 2, do: delete, key: k4, number: 161}
  - {at: 15.006954s, client: 1, do: get-at, key: k1, node: 5, number: 215}
  - {at: 16.015742s, client: 2, do: put, key: k8, number: 27}
  - {at: 16.740034s, client: 3, do: delete, key: k4, number: 122}
  - {at: 17.132495s, client: 3, do: put, key: k2, number: 139}
  - {at: 17.301915s, client: 3, do: put, key: k5, number: 399}
  - {at: 17.422811s, client: 3, do: get-at, key: k2, node: 2, number: 275}
  - {at: 17.567892s, client: 3, do: put, key: k1, number: 229}
  - {at: 17.639358s, client: 1, do: put, key: k1, number: 394}
  - {at: 17.642881s, client: 2, do: get-at, key: k1, node: 3, number: 121}
  - {at: 17.724389s, client: 2, do: get, key: k3, number: 345}
  - {at: 18.068207s, client: 2, do: get-at, key: k8, node: 2, number: 62}
  - {at: 18.139165s, client: 2, do: get-at, key: k6, node: 2, number: 301}
  - {at: 18.167414s, client: 2, do: put, key: k1, number: 310}
  - {at: 18.267655s, client: 2, do: put, key: k2, number: 199}
  - {at: 18.569229s, client: 2, do: put, key: k3, number: 44}
  - {at: 19.022175s, client: 2, do: put, key: k1, number: 146}
  - {at: 19.023315s, client: 1, do: put, key: k4, number: 144}
  - {at: 19.140825s, client: 3, do: get-at, key: k3, node: 1, number: 143}
  - {at: 19.480543s, client: 3, do: get-at, key: k2, node: 3, number: 99}
  - {at: 19.611586s, client: 3, do: get-at, key: k5, node: 3, number: 391}
  - {at: 19.637059s, client: 1, do: get, key: k5, number: 18}
  - {at: 19.818025s, client: 3, do: delete, key: k4, number: 36}
  - {at: 19.843562s, client: 3, do: put, key: k2, number: 102}
  - {at: 19.92409s, client: 2, do: put, key: k7, number: 112}
  - {at: 20.001034s, client: 3, do: put, key: k3, number: 303}
  - {at: 20.043329s, client: 1, do: get-at, key: k4, node: 4, number: 364}
  - {at: 20.121152s, client: 3, do: get, key: k3, number: 228}
  - {at: 20.250366s, client: 2, do: get, key: k8, number: 79}
  - {at: 21.234206s, client: 1, do: delete-swap, key: k2, number: 338}
  - {at: 21.284044s, client: 2, do: delete, key: k8, number: 22}
  - {at: 21.646135s, client: 2, do: get-at, key: k2, node: 2, number: 357}
  - {at: 21.715409s, client: 1, do: put, key: k8, number: 257}
  - {at: 21.758216s, client: 2, do: put, key: k5, number: 247}
  - {at: 21.961011s, client: 3, do: get-at, key: k4, node: 5, number: 170}
  - {at: 22.064134s, client: 3, do: put, key: k2, number: 24}
  - {at: 22.394165s, client: 2, do: delete, key: k7, number: 113}
  - {at: 22.471576s, client: 2, do: put, key: k5, number: 12}
  - {at: 22.672897s, client: 3, do: delete, key: k6, number: 398}
  - {at: 22.926833s, client: 2, do: get-at, key: k8, node: 3, number: 305}
  - {at: 23.139624s, client: 3, do: get-at, key: k3, node: 3, number: 276}
  - {at: 23.191859s, client: 1, do: get-at, key: k2, node: 4, number: 396}
  - {at: 23.264281s, client: 1, do: put, key: k3, number: 304}
  - {at: 23.284534s, client: 2, do: get-at, key: k6, node: 4, number: 246}
  - {at: 23.372459s, client: 3, do: get-at, key: k2, node: 6, number: 315}
  - {at: 23.561209s, client: 3, do: put, key: k2, number: 28}
  - {at: 23.699629s, client: 3, do: put, key: k5, number: 202}
  - {at: 23.798424s, client: 1, do: get-at, key: k3, node: 2, number: 90}
  - {at: 23.959327s, client: 3, do: get, key: k2, number: 241}
  - {at: 23.968249s, client: 3, do: get-at, key: k7, node: 5, number: 306}
  - {at: 24.669543s, client: 3, do: get-at, key: k4, node: 1, number: 367}
  - {at: 24.682097s, client: 1, do: put, key: k6, number: 389}
  - {at: 24.80237s, client: 3, do: delete, key: k7, number: 60}
  - {at: 25.058321s, client: 2, do: put, key: k7, number: 182}
  - {at: 25.110898s, client: 3, do: get-at, key: k2, node: 2, number: 81}
  - {at: 25.156617s, client: 2, do: put, key: k4, number: 274}
  - {at: 25.642739s, client: 1, do: put, key: k2, number: 325}
  - {at: 25.689056s, client: 2, do: put, key: k2, number: 96}
  - {at: 26.034928s, client: 2, do: get-at, key: k1, node: 6, number: 232}
  - {at: 26.112816s, client: 1, do: put, key: k1, number: 91}
  - {at: 26.56698s, client: 2, do: put, key: k6, number: 248}
  - {at: 26.81616s, client: 3, do: put, key: k8, number: 376}
  - {at: 27.026362s, client: 3, do: put, key: k7, number: 70}
  - {at: 27.26047s, client: 1, do: get-at, key: k3, node: 5, number: 137}
  - {at: 27.319963s, client: 3, do: get-at, key: k8, node: 3, number: 14}
  - {at: 27.324138s, client: 2, do: get-at, key: k8, node: 2, number: 375}
  - {at: 27.496583s, client: 3, do: put, key: k8, number: 293}
  - {at: 27.509091s, client: 3, do: get-at, key: k2, node: 2, number: 278}
  - {at: 27.584817s, client: 1, do: get, key: k6, number: 250}
  - {at: 27.708925s, client: 3, do: get-at, key: k1, node: 5, number: 138}
  - {at: 27.81772s, client: 3, do: delete, key: k1, number: 322}
  - {at: 28.068196s, client: 1, do: get-at, key: k8, node: 1, number: 78}
  - {at: 28.200492s, client: 3, do: delete, key: k2, number: 59}
  - {at: 28.406853s, client: 3, do: get-at, key: k8, node: 3, number: 175}
  - {at: 28.583965s, client: 2, do: get-at, key: k3, node: 3, number: 397}
  - {at: 28.744357s, client: 2, do: get, key: k8, number: 117}
  - {at: 29.30768s, client: 1, do: get, key: k1, number: 9}
  - {at: 29.400396s, client: 1, do: put, key: k8, number: 352}
  - {at: 29.407148s, client: 2, do: put, key: k2, number: 264}
  - {at: 29.436127s, client: 2, do: put, key: k3, number: 333}
  - {at: 29.450423s, client: 2, do: delete, key: k5, number: 328}
  - {at: 29.486706s, client: 1, do: get-at, key: k3, node: 2, number: 373}
  - {at: 29.607057s, client: 1, do: put, key: k7, number: 84}
  - {at: 29.621915s, client: 1, do: delete, key: k7, number: 171}
  - {at: 29.775777s, client: 1, do: delete, key: k4, number: 89}
  - {at: 29.915675s, client: 2, do: get, key: k8, number: 37}
  - {at: 30.300848s, client: 2, do: get-at, key: k1, node: 3, number: 349}
  - {at: 30.473106s, client: 3, do: get-at, key: k3, node: 2, number: 48}
  - {at: 30.509103s, client: 1, do: delete, key: k7, number: 98}
  - {at: 30.575637s, client: 2, do: get, key: k5, number: 141}
  - {at: 30.631279s, client: 3, do: delete, key: k8, number: 255}
  - {at: 30.631319s, client: 2, do: put, key: k7, number: 145}
  - {at: 31.099863s, client: 2, do: delete, key: k7, number: 236}
  - {at: 31.176513s, client: 3, do: put, key: k5, number: 66}
  - {at: 31.371189s, client: 1, do: put, key: k2, number: 86}
  - {at: 31.400285s, client: 1, do: put, key: k5, number: 108}
  - {at: 31.482432s, client: 2, do: delete, key: k1, number: 279}
  - {at: 31.50645s, client: 1, do: delete, key: k8, number: 258}
  - {at: 31.537156s, client: 2, do: delete, key: k5, number: 221}
  - {at: 31.690503s, client: 2, do: put, key: k2, number: 87}
  - {at: 32.044042s, client: 3, do: put, key: k8, number: 374}
  - {at: 32.069936s, client: 2, do: delete, key: k7, number: 323}
  - {at: 32.307517s, client: 3, do: get-at, key: k6, node: 5, number: 49}
  - {at: 32.514222s, client: 3, do: put, key: k2, number: 55}
  - {at: 32.51432s, client: 2, do: put, key: k4, number: 106}
  - {at: 32.528514s, client: 3, do: get-at, key: k7, node: 2, number: 254}
  - {at: 32.574347s, client: 3, do: get-at, key: k8, node: 2, number: 356}
  - {at: 32.600087s, client: 1, do: put, key: k5, number: 16}
  - {at: 33.001748s, client: 1, do: delete, key: k8, number: 324}
  - {at: 33.030889s, client: 3, do: get-at, key: k5, node: 3, number: 201}
  - {at: 33.119513s, client: 2, do: put, key: k6, number: 311}
  - {at: 33.156473s, client: 2, do: put, key: k8, number: 126}
  - {at: 33.243071s, client: 1, do: get-at, key: k3, node: 5, number: 174}
  - {at: 33.382699s, client: 2, do: get-at, key: k4, node: 2, number: 128}
  - {at: 33.522633s, client: 1, do: delete, key: k8, number: 235}
  - {at: 33.548305s, client: 1, do: put, key: k2, number: 372}
  - {at: 33.624863s, client: 1, do: put, key: k2, number: 179}
  - {at: 33.644984s, client: 2, do: get-at, key: k8, node: 3, number: 75}
  - {at: 33.792607s, client: 1, do: put, key: k2, number: 218}
  - {at: 33.969573s, client: 3, do: get, key: k1, number: 287}
  - {at: 34.082279s, client: 1, do: delete, key: k6, number: 17}
  - {at: 34.14094s, client: 1, do: delete, key: k8, number: 110}
  - {at: 34.478258s, client: 2, do: get-at, key: k4, node: 4, number: 195}
  - {at: 34.966775s, client: 3, do: put, key: k6, number: 209}
  - {at: 35.0566s, client: 2, do: get, key: k3, number: 69}
  - {at: 35.2375s, client: 2, do: delete, key: k3, number: 219}
  - {at: 35.302892s, client: 3, do: get-at, key: k5, node: 1, number: 245}
  - {at: 35.39529s, client: 1, do: put, key: k8, number: 329}
  - {at: 35.672846s, client: 3, do: delete, key: k7, number: 39}
  - {at: 35.9151s, client: 3, do: get-at, key: k1, node: 4, number: 107}
  - {at: 36.036632s, client: 2, do: delete-swap, key: k3, number: 214}
  - {at: 36.164645s, client: 3, do: delete, key: k5, number: 368}
  - {at: 36.453526s, client: 2, do: get-at, key: k8, node: 1, number: 168}
  - {at: 36.564265s, client: 2, do: get-at, key: k6, node: 4, number: 269}
  - {at: 36.610042s, client: 3, do: put, key: k3, number: 32}
  - {at: 36.783728s, client: 1, do: get-at, key: k8, node: 6, number: 3}
  - {at: 36.884992s, client: 2, do: delete, key: k2, number: 330}
  - {at: 36.94894s, client: 3, do: delete, key: k3, number: 217}
  - {at: 37.687023s, client: 3, do: get-at, key: k6, node: 6, number: 216}
  - {at: 37.721062s, client: 3, do: put, key: k1, number: 197}
  - {at: 37.883182s, client: 3, do: delete, key: k6, number: 30}
  - {at: 38.004737s, client: 1, do: get-at, key: k8, node: 3, number: 354}
  - {at: 38.258714s, client: 1, do: put, key: k8, number: 2}
  - {at: 38.295179s, client: 2, do: get-at, key: k7, node: 3, number: 261}
  - {at: 38.32136s, client: 3, do: delete, key: k5, number: 385}
  - {at: 38.429697s, client: 3, do: get-at, key: k6, node: 2, number: 206}
  - {at: 38.723555s, client: 1, do: put, key: k4, number: 346}
  - {at: 38.798777s, client: 1, do: delete, key: k8, number: 291}
  - {at: 39.638697s, client: 2, do: delete, key: k7, number: 319}
  - {at: 39.735974s, client: 3, do: delete, key: k7, number: 31}
  - {at: 39.780281s, client: 1, do: delete, key: k3, number: 149}
  - {at: 39.81985s, client: 3, do: delete, key: k1, number: 337}
  - {at: 39.824071s, client: 1, do: delete, key: k2, number: 95}
  - {at: 39.89588s, client: 3, do: get-at, key: k6, node: 5, number: 267}
  - {at: 40.02813s, client: 3, do: get, key: k4, number: 286}
  - {at: 40.078118s, client: 2, do: put, key: k3, number: 105}
  - {at: 40.116248s, client: 1, do: get, key: k2, number: 120}
  - {at: 40.154875s, client: 2, do: delete, key: k3, number: 169}
  - {at: 40.380458s, client: 2, do: delete, key: k2, number: 134}
