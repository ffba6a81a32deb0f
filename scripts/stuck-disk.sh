#!/bin/sh
# Makes the leader's disk hang under load, and measures for how long writes through the other nodes
# stall. It starts its own cluster. It exits with code 0 if the stall is at most MOST ms (5000),
# with 1 if it is longer, and with 2 if this machine can't run the test. The argument is the path of
# lockstep (bin/lockstep). PORT is the first of the nodes' 12 ports (18300).
set -eu
lockstep=${1:-bin/lockstep} port=${PORT:-18300} most=${MOST:-5000}

skip() { echo "not tried: $1" >&2; exit 2; }
command -v strace >/dev/null || skip "strace is not installed"
[ -x "$lockstep" ] || skip "there is no $lockstep: run make, or name the binary"

work=$(mktemp -d)
up='' load='' hang=''
finish() {
	status=$?
	trap - EXIT INT TERM
	for pid in $hang $load $up; do # the disk answers again before the nodes stop
		kill "$pid" 2>/dev/null || true
		wait "$pid" 2>/dev/null || true
	done
	rm -rf "$work"
	exit "$status"
}
trap finish EXIT
trap 'exit 130' INT TERM

now() { echo $(($(date +%s%N) / 1000000)); }

"$lockstep" up --json --dir "$work/data" --http-port "$port" --grpc-port $((port + 3)) --peer-port $((port + 6)) --admin-port $((port + 9)) \
	>"$work/events" 2>"$work/errors" &
up=$!
until grep -qs '"leader":[1-9]' "$work/events"; do
	kill -0 $up 2>/dev/null || { cat "$work/errors" >&2; skip "the cluster did not start"; }
	sleep 0.1
done

# The first line has an object for each node, and the leader's id at its end.
leader=$(sed -n '1s/.*"leader":\([0-9]*\)}$/\1/p' "$work/events")
pid=$(head -n 1 "$work/events" | tr '{' '\n' | sed -n "s/^\"id\":$leader,\"pid\":\([0-9]*\),.*/\1/p")
others='' all=''
for i in 1 2 3; do
	address=127.0.0.1:$((port + 2 + i))
	all=$all,$address
	[ $i = "$leader" ] || others=$others,$address
done

"$lockstep" bench run "lockstep-grpc@${all#,}" --rate 200 --keys 100 --for 10m --out "$work/bench" >/dev/null 2>&1 &
load=$!
put() { "$lockstep" kv put probe "$(now)" --endpoint "${others#,}" --timeout 500ms >/dev/null 2>&1; }
until put; do sleep 0.1; done
echo "node $leader leads; from now on its syncs take a minute"

strace -f -o /dev/null -e trace=fdatasync,fsync -e inject=fdatasync,fsync:delay_enter=60000000 -p "$pid" 2>"$work/strace" &
hang=$!

# Writes are done one after the other. The first ones may still be the old leader's.
leads() { "$lockstep" status --endpoint "${others#,}" --json | sed -n 's/^{"leader":\([0-9]*\),.*/\1/p'; }
last=$(now) longest=0 next=$leader
while [ "$next" = "$leader" ] || [ "${next:-0}" = 0 ]; do
	kill -0 $hang 2>/dev/null || { cat "$work/strace" >&2; skip "strace can't follow the leader"; }
	if put; then
		answered=$(now)
		[ $((answered - last)) -le $longest ] || longest=$((answered - last))
		last=$answered next=$(leads)
	elif [ $(($(now) - last)) -gt "$most" ]; then
		echo "no write was done for more than $most ms; node $(leads) leads" >&2
		exit 1
	fi
done
echo "node $next leads; no write was done for $longest ms"
[ $longest -le "$most" ] || { echo "at most $most ms are allowed" >&2; exit 1; }
