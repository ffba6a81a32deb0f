# Summarizes the events of `go test -json`: the reasons for skipped tests, the failed tests, and the
# counts. It fails if the variable status or races is not 0, or if no test has passed. If the
# variable list names a file like .ci/allowed-skips, it also fails for a skip that is not in it.
# The variable mode is the first argument of test.sh.

BEGIN {
	while (list != "" && (getline line <list) > 0)
		if (line !~ /^#/ && match(line, /: ./)) allowed[substr(line, 1, RSTART - 1)] = substr(line, RSTART + 2)
}

function may_skip(test, reason) {
	if (list == "") return 1
	if (mode == "short" && index(reason, "left to make test-all: ") == 1) return 1
	return test in allowed && index(reason, allowed[test]) == 1
}

# field returns a string of the event, still escaped.
function field(name) {
	if (!match($0, "\"" name "\":\"([^\"\\\\]|\\\\.)*\"")) return ""
	return substr($0, RSTART + length(name) + 4, RLENGTH - length(name) - 5)
}

function fail(what) { failed++; explained[package]++; failures = failures "\n  " what }

{ package = field("Package"); sub(/^github.com\/lockstepdb\/lockstep\//, "", package) }

# A package can fail without a failed test: it hangs, panics, or does not build.
!/"Test":"/ {
	if (list != "" && /\[no tests to run\]/) fail(package " has no test that -run selects")
	if (!/"Action":"fail"/) next
	for (test in running) if (running[test] == package) fail(test " never ended")
	if (!explained[package]) fail(package " did not build, or failed outside of its tests")
	next
}
{ test = package " " field("Test") }
/"Action":"(run|cont)"/ { running[test] = package }
/"Action":"(pause|pass|fail|skip)"/ { delete running[test] }

/"Action":"output"/ {
	line = field("Output")
	sub(/\\n$/, "", line)
	gsub(/\\"/, "\"", line)
	# The last thing that a skipped test logs is its reason.
	if (sub(/^ +[^ ]+\.go:[0-9]+: /, "", line)) logged[test] = line
	# rapid, the simulator and package seeds say how to repeat a failure.
	if (line ~ /-rapid\.seed=|replay: / && hints[test]++ < 3) rerun[test] = rerun[test] "\n    " line
}
/"Action":"pass"/ { passed++ }
/"Action":"fail"/ { fail(test rerun[test]) }
/"Action":"skip"/ {
	reason = logged[test] == "" ? "it gives no reason" : logged[test]
	# With the race detector tests run only briefly. The other runs have what that leaves out.
	if (mode ~ /^all(-race)?$/ && index(reason, "left to make test-all: ") == 1) next
	if (!may_skip(test, reason)) {
		fail(test " was skipped: " reason "\n    provide what it needs, or add it to " list)
		next
	}
	skipped++
	if (!count[reason]++) example[reason] = test
}

END {
	if (skipped) print "\nSkipped:"
	fflush()
	for (reason in count)
		print "  " reason " (" example[reason] (count[reason] > 1 ? " and " count[reason] - 1 " more" : "") ")" | "sort"
	close("sort")
	if (races) fail("the race detector found data races; its reports are above")
	if (!failed && (status || !passed)) fail(status ? "go test failed outside of the packages" : "no test ran")
	if (failed) print "\nFailed:" failures
	printf "\n%d passed, %d failed, %d skipped\n", passed, failed, skipped
	exit failed > 0
}
