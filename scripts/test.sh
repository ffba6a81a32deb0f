#!/bin/sh
# Runs the Go tests for make and CI, which have built bin/lockstep and gotestsum:
#
#   scripts/test.sh short         make test
#   scripts/test.sh all           make test-all, which is the next two
#   scripts/test.sh all-plain     its part without the race detector
#   scripts/test.sh all-race      its part with the race detector
#   scripts/test.sh raft-core     make test-raft-core
#   scripts/test.sh plain ARGS    go test ARGS
#   scripts/test.sh race ARGS     go test -race ARGS
#   scripts/test.sh in DIR ARGS   go test ARGS, in the module in DIR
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
# These packages and tests run without the race detector, which makes them five to ten times slower.
# They compute in one goroutine, run whole binaries or browsers, copy many megabytes, count
# allocations, or don't work with cgo.
unraced=$(any_of 'bench/(experiment|internal/.*|report)' 'chaos/(canary|report)' \
	'cluster(/client/policy|/replica|/server/internal/keybrowser)?' 'cmd/lockstep(/internal/etcddb)?' \
	internal/lib/statistics 'linearizability/(history|internal/.*|readers|report|versions)' \
	sim 'sim/(bugs|fleet|internal/.*|likelihood|plan|shrink|simtest.*)' '(test|tools)/.*')
unraced_tests=Test$(any_of AFollowerBehindByALargeLogCatchesUp AListMayBeLongerThanAnEntry \
	'ALongRead(SurvivesACompactionIfItsKeysAreUnchanged|ThatFailsIsLoggedAndHasNoGap)' \
	AnInterruptedRestoreIsRefusedAndCanBeRepeated APutAllocatesLittleMoreThanGRPCDoes \
	ARangeThroughTheGatewayHoldsOnlyWhatTheStoreDoesNot BigAppendIsDividedAndComesBack \
	ChangesAgainstThePlainList ComparisonTable CostlyRequestsAllocateLittle CrashAtEveryCall \
	EveryThreadGetsTheTimerSlack FinishRestoreSurvivesPowerLoss LongHistoryTakesLinearTimeAndMemory \
	'(Locks|Tiers)AgreeWithPorcupine' MachineAgainstOracleAtSize OrderAtSize OtherFormatsAreRefusedWithTheCause \
	PlansOfTheSimulator 'Porcupine(Jepsen|KeyValue)Logs' PorcupineConfirmsLongHistories \
	RestorerBearsForgedHistories SalvageAgreesWithRecovery SearchAgreesWithExhaustiveSearch \
	SetAsideSurvivesACrashAtEveryOperation SoundHistoriesPass)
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
# With one thread and late garbage collection they save a sixth of their CPU time.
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
packages() { $go list -f ".{{slice .ImportPath (len .Module.Path)}}$1" $first ./...; }

short() {
	imports=$(packages ' {{join .Imports " "}} {{join .TestImports " "}} {{join .XTestImports " "}} ') || exit 1
	uncached=$(echo "$imports" | grep -E "$runs_programs" | grep -vE "$self_contained" | cut -d ' ' -f 1)
	others=$(echo "$imports" | cut -d ' ' -f 1 | grep -vxF "$uncached")
	# These variables are read before the cache begins to record.
	unseen=$(env | grep -E '^(FRESH_SEEDS|RAPID_[A-Z]*)=')
	cached ${unseen:+-count=1} -short $others
	plain -short $uncached
	in_sim_nodes -short ./...
}

all_plain() {
	all=$(packages '') || exit 1
	# At full length these compute most of the time. With more packages than CPUs, test/e2e and sim
	# would last as long as all of them together, and reach their timeout on a slow machine.
	plain $full -p "$cpus" -skip "^$alone\$" $(echo "$all" | grep -xE "./$unraced")
	plain $full -run "^$alone\$" ./test/e2e
	# The packages of those tests are searched for, so that each test that all_race skips runs here.
	plain $full -run "^$unraced_tests\$" $(for dir in $(echo "$all" | grep -vxE "./$unraced"); do
		if grep -qsE "^func $unraced_tests\(" "$dir"/*_test.go; then echo "$dir"; fi
	done)
	in_sim_nodes $full ./...
}

all_race() {
	all=$(packages '') || exit 1
	race $full -skip "^$unraced_tests\$" $(echo "$all" | grep -vxE "./$unraced")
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
	all) all_plain; all_race ;;
	all-plain) all_plain ;;
	all-race) all_race ;;
	raft-core) raft_core ;;
	plain | race) $mode "$@" ;;
	in) cd "$1" && shift && plain "$@" || exit 1 ;;
	esac
	exit $status
fi

case ${1:-}:${2:-} in
short: | all: | all-plain: | all-race: | raft-core: | plain:* | race:* | in:?*) ;;
*) echo "usage: scripts/test.sh short | all | all-plain | all-race | raft-core | plain ARGS | race ARGS | in DIR ARGS" >&2 && exit 64 ;;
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
