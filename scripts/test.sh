#!/bin/sh
# Runs the Go tests for make and CI, which have built bin/lockstep and gotestsum:
#
#   scripts/test.sh short         make test
#   scripts/test.sh all           make test-all, which is that and the next two
#   scripts/test.sh all-plain     the tests that make test skips or shortens, at full length
#   scripts/test.sh all-race      the short tests of concurrent packages, with the race detector
#   scripts/test.sh raft-core     make test-raft-core
#   scripts/test.sh plain ARGS    go test ARGS
#   scripts/test.sh race ARGS     go test -race ARGS
#   scripts/test.sh in DIR ARGS   go test ARGS, in the module in DIR
#   scripts/test.sh concurrent    prints the packages of all-race
#
# gotestsum prints the progress and the failures. The last line is "N passed, N failed, N skipped".
# If ALLOWED_SKIPS names a file, a skipped test fails the run unless that file lists it.
set -u
cd "$(dirname "$0")/.." || exit 1
go=${GO:-go}

# any_of prints a regular expression that matches any of its arguments.
any_of() (IFS='|' && echo "($*)")

# The packages that take longest start first, so that the others use the CPUs meanwhile.
first="./test/e2e ./cluster/host ./cmd/lockstep ./chaos/run ./cluster/server ./sim ./kv"
# A package below these directories gets the race detector if it or a test starts a goroutine or a
# server. The other directories have simulators, which compute in one goroutine, and tests that run
# whole binaries. `make search` races the benchmarks' experiments.
raced_trees="./kv/... ./cluster/... ./chaos/... ./cmd/lockstep/internal/... ./internal/...
	./linearizability/... ./bench ./bench/driver ./bench/echo ./bench/load ./bench/validate ./bench/workload
	./sim/gotest"
starts_goroutine='^[[:space:]]*go [[:alpha:](]|[.](Go|AfterFunc|NewServer)[(]'
# This test of test/e2e runs alone, because real alerts would report a starved machine.
alone=TestMonitoringShowsTheTrueState

# Go's test cache sees the test binary, and the files and variables that it reads, but no other
# program. So a package is not cached if it or its tests import one of these.
runs_programs=' (os/exec|[^ ]*/(testscript|testutil/binary|sim/bugs)) '
# These packages are cached nevertheless. With -short they run only their own test binary, POSIX
# tools, and the go command on sources that the cache sees.
self_contained='^[.]/(cluster/(client|server)|cmd/lockstep|linearizability(/readers)?|sim(/fleet|/shrink)?) '

full="-short=false -timeout 30m"
cpus=$(getconf _NPROCESSORS_ONLN)

# `make lint` runs vet. The compiler and the linker yield to the tests, whose clusters have timeouts.
# The Makefile explains their variables.
run() {
	$go test -json -vet=off -toolexec "nice env GOGC=off GOMEMLIMIT=768MiB GOMAXPROCS=1" "$@" || status=1
}

# Most tests wait for timers or processes, so more run at once than there are CPUs.
cached() { run -p $((cpus + 4)) -parallel 8 "$@"; }

plain() { cached -count=1 "$@"; }

# The simulator of complete nodes is a module of its own.
in_sim_nodes() {
	(cd sim/nodes && export GOWORK="$PWD/shared-cache.work" && plain "$@" && exit $status) || status=1
}

# The race detector needs cgo on Linux, but the binaries that tests build must not have it. With
# it the tests compute most of the time, and more of them at once would starve each other. Its
# reports go to files, so that a race also counts in a child process whose exit code is not checked.
race() {
	if ! why=$(CGO_ENABLED=1 $go build -race runtime/race 2>&1); then
		echo "The race detector is off; install a C compiler to enable it. $why" >"$work/notes"
		if [ -n "${ALLOWED_SKIPS:-}" ]; then exit 1; fi
		plain "$@"
		return
	fi
	CGO_ENABLED=1
	run -count=1 -p $((cpus + 1)) -parallel 3 -race \
		-exec "env CGO_ENABLED=0 'GORACE=atexit_sleep_ms=0 log_path=\"$work/race\"'" "$@"
	CGO_ENABLED=0
}

# packages TEMPLATE prints a line for each package of the main module: its directory and TEMPLATE.
packages() { list "$1" $first ./...; }

list() { template=$1 && shift && $go list -f ".{{slice .ImportPath (len .Module.Path)}}$template" "$@"; }

concurrent() {
	for dir in $(list '' ./cluster/host ./cluster/server $raced_trees); do
		if grep -qE "$starts_goroutine" "$dir"/*.go; then echo "$dir"; fi
	done
}

short() {
	imports=$(packages ' {{join .Imports " "}} {{join .TestImports " "}} {{join .XTestImports " "}} ') || exit 1
	uncached=$(echo "$imports" | grep -E "$runs_programs" | grep -vE "$self_contained" | cut -d ' ' -f 1)
	others=$(echo "$imports" | cut -d ' ' -f 1 | grep -vxF "$uncached")
	# These variables are read before the cache begins to record.
	unseen=$(env | grep -E '^(FRESH_SEEDS|RAPID_[A-Z]*)=')
	# The uncached packages mostly wait for their clusters, while the others mostly compile. With
	# more packages at once, the clusters would starve.
	(plain -p "$cpus" -short $uncached && in_sim_nodes -short ./... && exit $status) &
	cached -p $((cpus + 1)) ${unseen:+-count=1} -short $others
	wait $! || status=1
}

all_plain() {
	all=$(packages '') && long=$($go run ./tools/longtests $all) || exit 1
	# At full length these compute most of the time. With more packages than CPUs, test/e2e and sim
	# would last as long as all of them together, and reach their timeout on a slow machine.
	plain $full -p "$cpus" -run "^$(any_of $(echo "$long" | cut -d ' ' -f 2))\$" -skip "^$alone\$" \
		$(echo "$long" | cut -d ' ' -f 1 | uniq)
	plain $full -run "^$alone\$" ./test/e2e
	in_sim_nodes $full ./...
}

all_race() {
	race -short -timeout 30m $(concurrent)
	# These tests start their own binary, so they find races in whole processes.
	race -short -run 'TestScripts/(access|backup|tls|up)|TestWorkers' ./cmd/lockstep ./sim/fleet
}

raft_core() {
	cd cmd/lockstep/lockstep-raft-core || exit 1
	export GOWORK="$PWD/shared-cache.work"
	plain $full . ./raftcore
	race ./defects
}

# gotestsum runs this script again, for the events of `go test -json`.
if [ "${1:-}" = events ]; then
	work=$2 mode=$3 status=0
	shift 3
	export CGO_ENABLED=0 TEST_BINARY="$PWD/bin/lockstep"
	case $mode in
	short) short ;;
	all) short; all_plain; all_race ;;
	all-plain) all_plain ;;
	all-race) all_race ;;
	raft-core) raft_core ;;
	plain | race) $mode "$@" ;;
	in) cd "$1" && shift && plain "$@" || exit 1 ;;
	esac
	exit $status
fi

case ${1:-}:${2:-} in
concurrent:) concurrent && exit ;;
short: | all: | all-plain: | all-race: | raft-core: | plain:* | race:* | in:?*) ;;
*) echo "usage: scripts/test.sh short | all | all-plain | all-race | raft-core | plain ARGS | race ARGS | in DIR ARGS | concurrent" >&2 && exit 64 ;;
esac
work=$(mktemp -d) || exit 1
trap 'rm -rf "$work"' EXIT
: >"$work/notes"
: >"$work/events"
bin/tools/gotestsum --format-hide-empty-pkg --hide-summary skipped --jsonfile "$work/events" \
	--raw-command -- scripts/test.sh events "$work" "$@"
status=$?
cp "$work/events" bin/test.json
find "$work" -name 'race.*' -exec cat {} + >>"$work/notes"
cat "$work/notes"
races=$(grep -c 'WARNING: DATA RACE' "$work/notes")
awk -v status=$status -v races="$races" -v mode="$1" -v list="${ALLOWED_SKIPS:-}" \
	-f scripts/test-summary.awk "$work/events"
