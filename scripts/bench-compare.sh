#!/bin/sh
# Runs the Go benchmarks of this tree and of another commit alternately, and compares them with
# benchstat. The arguments are the path of benchstat, a git revision, a pattern of benchmarks, and
# packages. On an unchanged tree, REF=HEAD shows the machine's noise.
set -eu
benchstat=$1 ref=$2 bench=$3
shift 3
[ $# -gt 0 ] || set -- ./kv ./cluster ./cluster/storage
rounds=6

commit=$(git rev-parse --verify --quiet "$ref^{commit}") || { echo "there is no version $ref: pass REF=main, or a tag or commit" >&2; exit 64; }
work=$(mktemp -d)
trap 'git worktree remove --force "$work/old" 2>/dev/null || true; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
git worktree add --quiet --detach "$work/old" "$commit"

# The test binaries are built once, so that the runs differ only in the code. Each runs in its
# package's directory, where its test data is.
build() { # TREE NAME PACKAGE...
	tree=$1 name=$2
	shift 2
	for package; do
		out=$work/$name$(echo "$package" | tr ./ __).test
		(cd "$tree" && go test -c -o "$out" "$package") || return 1
	done
}
run() { # TREE NAME PACKAGE...
	tree=$1 name=$2
	shift 2
	for package; do
		out=$work/$name$(echo "$package" | tr ./ __).test
		[ -x "$out" ] || continue # a package without tests
		(cd "$tree/$package" && "$out" -test.run '^$' -test.bench "$bench" -test.benchmem -test.benchtime 200ms) >>"$work/$name.txt" || return 1
	done
}

build "$work/old" old "$@"
build . new "$@"
for i in $(seq $rounds); do
	echo "round $i of $rounds" >&2
	if [ $((i % 2)) -eq 1 ]; then
		run "$work/old" old "$@"
		run . new "$@"
	else
		run . new "$@"
		run "$work/old" old "$@"
	fi
done
mkdir -p reports/bench-compare
cp "$work/old.txt" "$work/new.txt" reports/bench-compare/
"$benchstat" reports/bench-compare/old.txt reports/bench-compare/new.txt
