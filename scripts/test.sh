#!/bin/sh
# Runs the Go tests for make, which has built bin/lockstep and gotestsum:
#
#   scripts/test.sh short        make test
#   scripts/test.sh all          make test-all
#   scripts/test.sh plain ARGS   go test ARGS
#   scripts/test.sh race ARGS    go test -race ARGS
#
# gotestsum prints the progress and the failures. The last line is "N passed, N failed, N skipped".
set -u
cd "$(dirname "$0")/.." || exit 1
go=${GO:-go}

# The packages that wait longest start first, so that the others use the CPUs meanwhile.
first="./internal/e2e ./cluster/host ./cmd/lockstep ./chaos/run ./cluster/server"
# These packages and tests run without the race detector, which makes them five to ten times slower.
# They compute in one goroutine, run whole binaries, or count allocations.
unraced='^\./(cluster|cluster/replica|cmd/lockstep|internal/(e2e|lint)|sim|sim/(fleet|internal/.*|likelihood|plan|shrink|timeline|trace))$'
unraced_tests='^Test(ComparisonTable|Porcupine.*Logs|(Tiers|Locks)AgreeWithPorcupine|LongHistoryTakesLinear.*|SearchAgreesWithExhaustiveSearch|APutAllocatesLittle.*)$'
with_unraced_tests="./linearizability ./linearizability/search ./cluster/server"
# make test, too, runs these with the race detector. They are concurrent, and compile quickly.
raced="./linearizability ./chaos/proxy"

cpus=$(getconf _NPROCESSORS_ONLN)

# Results are not cached, since Go does not know that a test depends on the binary. `make lint` runs
# vet. The compiler and the linker yield to the tests, whose clusters have timeouts, and save a
# sixth of their time by collecting garbage late.
run() {
	$go test -json -count=1 -vet=off -toolexec "nice env GOGC=off GOMEMLIMIT=768MiB GOMAXPROCS=1" "$@" || status=1
}

# Most tests wait for timers or processes, so more run at once than there are CPUs.
plain() { run -p $((cpus + 4)) -parallel 8 "$@"; }

# The simulator of whole nodes is a module of its own.
in_sim_nodes() { cd sim/nodes && plain "$@" && cd ../.. || exit 1; }

# The race detector needs cgo on Linux, but the binaries that tests build must not have it. With
# it the tests compute most of the time, and more of them at once would starve each other.
race() {
	if ! why=$(CGO_ENABLED=1 $go build -race runtime/race 2>&1); then
		echo "The race detector is off; install a C compiler to enable it. $why" >>"$work/notes"
		[ "$mode" = short ] || plain "$@"
		return
	fi
	CGO_ENABLED=1
	run -p $((cpus + 1)) -parallel 3 -race -exec "env CGO_ENABLED=0" "$@"
	CGO_ENABLED=0
}

# gotestsum runs this script again, for the events of `go test -json`.
if [ "${1:-}" = events ]; then
	work=$2 mode=$3 status=0
	shift 3
	export CGO_ENABLED=0 TEST_BINARY="$PWD/bin/lockstep"
	case $mode in
	short)
		plain -short -timeout 5m $first ./...
		in_sim_nodes -short -timeout 5m ./...
		race -short -timeout 5m -skip "$unraced_tests" $raced
		;;
	all)
		packages=$($go list -f '.{{slice .ImportPath (len .Module.Path)}}' $first ./...) || exit 1
		plain -timeout 15m $(echo "$packages" | grep -E "$unraced")
		plain -timeout 15m -run "$unraced_tests" $with_unraced_tests
		in_sim_nodes -timeout 15m ./...
		race -timeout 15m -skip "$unraced_tests" $(echo "$packages" | grep -vE "$unraced")
		;;
	plain | race) $mode "$@" ;;
	*) echo "usage: scripts/test.sh short | all | plain ARGS | race ARGS" >&2 && exit 64 ;;
	esac
	exit $status
fi

work=$(mktemp -d) || exit 1
trap 'rm -rf "$work"' EXIT
: >"$work/notes"
bin/tools/gotestsum --format-hide-empty-pkg --hide-summary skipped --jsonfile bin/test.json \
	--raw-command -- scripts/test.sh events "$work" "${@:-}"
status=$?
cat "$work/notes"
awk -v status=$status -f scripts/test-summary.awk bin/test.json
