#!/usr/bin/env bash
# Measures how long three nodes take to replace a frozen leader. Each run starts a new, idle cluster
# on loopback, and sends its leader SIGSTOP 1.5 to 2 s after the election. It prints the time in ms
# until another node logs that it leads. A last line has the quartiles and the median's interval.
# Usage: frozen-leader.sh BINARY TICK RUNS, such as: frozen-leader.sh bin/lockstep 50ms 100
# It needs bash 5 and GNU date. PORT is the first of the nodes' 9 ports (18400).
set -euo pipefail
[ $# = 3 ] || { echo "usage: $0 BINARY TICK RUNS" >&2; exit 64; }
lockstep=$1 tick=$2 runs=$3 port=${PORT:-18400} work=$(mktemp -d) pids=() peers=()
for n in 1 2 3; do peers+=(--peer "$n=127.0.0.1:$((port + n - 1))"); done

stop() { { kill -KILL "${pids[@]}" || true; wait "${pids[@]}" || true; } 2>/dev/null; pids=(); }
trap 'stop; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

# Prints the time, node and term of each election won after term $1. Waits up to 20 s for one.
elections() {
	local won='s/^time=([^ ]+) .*"leader elected" node=(.) leader=\2 term=([0-9]+).*/\1 \2 \3/p'
	for _ in {1..200}; do
		sed -En "$won" "$work"/*.log | awk -v term="$1" '$3 > term' | sort -nk3 | grep . && return
		sleep 0.1
	done
	{ cat "$work"/*.log; echo "no node was elected"; } >&2
	return 1
}

for ((run = 0; run < runs; run++)); do
	touch "$work"/{1,2,3}.log
	for n in 1 2 3; do
		"$lockstep" serve --node $n --data-dir "$work/data/$n" --raft-tick "$tick" "${peers[@]}" \
			--peer-address 127.0.0.1:$((port + n - 1)) --grpc-address 127.0.0.1:$((port + n + 2)) \
			--http-address 127.0.0.1:$((port + n + 5)) --admin-address= 2>"$work/$n.log" &
		pids[n]=$!
	done
	elections 0 >/dev/null
	sleep "1.$((500 + RANDOM % 500))"
	read -r _ leader term < <(elections 0 | tail -n 1)
	kill -STOP "${pids[leader]}"
	frozen=${EPOCHREALTIME/[.,]/}
	read -r elected _ < <(elections "$term")
	echo $(($(date -d "$elected" +%s%3N) - frozen / 1000)) | tee -a "$work/times"
	stop
	rm -rf "$work/data" "$work"/*.log
done

sort -n "$work/times" | awk '{ t[NR] = $1 }
	function q(p) { p = 1 + p * (NR - 1); return (t[int(p)] + t[int(p + 0.999)]) / 2 }
	END { k = int((NR + 1) / 2 - 0.98 * sqrt(NR)) # the rank at which the interval begins
		printf "%d runs: quartiles %.0f, %.0f and %.0f ms", NR, q(0.25), q(0.5), q(0.75)
		print (k < 1 ? "" : "; 95% interval of the median: " t[k] " to " t[NR + 1 - k] " ms") }'
