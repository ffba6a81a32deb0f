#!/usr/bin/env bash
# Prints how long valkey-server takes to load a dump, to compare with the restart in `lockstep bench
# size`. Keys and values have 32 bytes. The server listens only on a socket in a temporary directory.
#
# Usage: scripts/valkey-load.sh [KEYS]
set -euo pipefail
keys=${1:-3000000}
if (($# > 1)) || ! [[ $keys =~ ^[1-9][0-9]*$ ]] || ! hash valkey-server valkey-cli 2>/dev/null; then
	echo "usage: $0 [KEYS], with valkey-server and valkey-cli in the PATH" >&2
	exit 2
fi
dir=$(mktemp -d)
trap 'exec 2>/dev/null; kill -9 "${server:-}" || true; wait; rm -rf "$dir"' EXIT

start() {
	: >"$dir/log"
	valkey-server --port 0 --unixsocket "$dir/socket" --dir "$dir" --save '' >"$dir/log" &
	server=$!
	until grep -q 'Ready to accept' "$dir/log"; do
		kill -0 "$server" 2>/dev/null || { cat "$dir/log" >&2; exit 1; }
		sleep 0.1
	done
}

echo "writing $keys keys" >&2
start
# The values are random, since Valkey would compress others.
head -c $((24 * keys)) /dev/urandom | base64 | tr -d '\n' | fold -w 32 |
	awk '{ printf "*3\r\n$3\r\nSET\r\n$32\r\nkey-%028d\r\n$32\r\n%s\r\n", NR, $0 }' |
	valkey-cli -s "$dir/socket" --pipe >/dev/null
valkey-cli -s "$dir/socket" shutdown save
wait "$server"
echo "loading them" >&2
start
grep -o 'keys loaded: [0-9]*\|DB loaded from disk.*' "$dir/log"
