#!/bin/sh
# Measures which statements of the node the simulator executes, with Go's coverage tool:
# `make sim-cover`. It fails if a seed fails. The share has no minimum, since executing a statement
# is far from finding its bugs; `make sim-mutants` measures that.
set -eu
cd "$(dirname "$0")/.."
go=${GO:-go}
packages="cluster cluster/etcd kv internal/peering cluster/replica cluster/storage cluster/watch"
profile=bin/sim-cover.out
usage="flags:
  -from N        the first seed (default 1)
  -seeds N       how many seeds to run (default 1000)
  -workers N     processes that run seeds (default: one for each CPU)
  -list PACKAGE  print the statements that no seed executes, of one package (such as kv) or all
  -again         report on $profile, which the last call wrote, and run no seed"

fail() { echo "sim-cover: $1" >&2; exit 1; }

# As in Go's package flag, a flag has one or two hyphens, and its value may follow "=".
flags= list= again=false status=0
while [ $# -gt 0 ]; do
	flag=$1
	shift
	case $flag in
	--*) set -- "${flag#-}" "$@" ;;
	-h | -help) echo "$usage"; exit ;;
	-again | -again=true) again=true ;;
	-again=false) again=false ;;
	-*=*) set -- "${flag%%=*}" "${flag#*=}" "$@" ;;
	-from | -seeds | -workers) flags="$flags -$flag ${1?$flag needs a number}"; shift ;;
	-list) list=${1?$flag needs a package}; shift ;;
	*) fail "$flag is unknown; $usage" ;;
	esac
done

listed=
for package in $packages; do
	case $list in all | "$package" | "${package##*/}") listed="$listed $package" ;; esac
done
[ -z "$list" ] || [ -n "$listed" ] || fail "-list $list: use all, or one of $packages"

if ! $again; then
	work=$(mktemp -d)
	trap 'rm -rf "$work"' EXIT
	trap 'exit 1' INT TERM
	echo "building the simulator with counters" >&2
	# A program writes its counters only if its main package has some too.
	$go build -buildvcs=false -coverpkg "$(printf './%s,' $packages)./cmd/lockstep" -o bin/sim-cover ./cmd/lockstep
	GOCOVERDIR=$work bin/sim-cover sim --out reports/sim-cover --from 1 --seeds 1000 $flags >&2 || status=$?
	[ $status -le 1 ] || exit $status
	$go tool covdata textfmt -i "$work" -o $profile
fi
[ -f $profile ] || fail "$profile does not exist; run without -again first"

# A line of the profile is "FILE:START,END STATEMENTS EXECUTED". No node runs deprecated*.go.
blocks() { sed -n -e '/\/deprecated/d' -e "s|^github.com/lockstepdb/lockstep/\($1/[^/]*\)\$|\1|p" $profile; }

for package in $listed; do
	blocks "$package" | awk '$2 > 0 && $3 == 0 { print $1 }'
done
echo "package           statements  executed  remaining"
for package in $packages; do
	blocks "$package" | awk -v name="$package" '{ all += $2 } $3 > 0 { ran += $2 }
		END { printf "%-17s %10d %8.1f%% %10d\n", name, all, 100 * ran / all, all - ran }'
done
echo "See what remains: go tool cover -html $profile"
exit $status
