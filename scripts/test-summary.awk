# Summarizes the events of `go test -json`: the reasons for skipped tests, the failed tests, and the
# counts. It fails if the variable status is not 0, or if no test has passed.

# field returns a string of the event, still escaped.
function field(name) {
	if (!match($0, "\"" name "\":\"([^\"\\\\]|\\\\.)*\"")) return ""
	return substr($0, RSTART + length(name) + 4, RLENGTH - length(name) - 5)
}

function fail(what) { failed++; explained[package]++; failures = failures "\n  " what }

{ package = field("Package"); sub(/^github.com\/lockstepdb\/lockstep\//, "", package) }

# A package can fail without a failed test: it hangs, panics, or does not build.
!/"Test":"/ {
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
	# rapid, the simulator and package seeds say how to repeat a failure. Of a data race, keep the
	# first lines, which name one access.
	if (line ~ /WARNING: DATA RACE/ && !(test in race)) race[test] = 4
	if (test in race && race[test]-- > 0 || line ~ /-rapid\.seed=|replay: / && hints[test]++ < 3) rerun[test] = rerun[test] "\n    " line
}
/"Action":"pass"/ { passed++ }
/"Action":"fail"/ { fail(test rerun[test]) }
/"Action":"skip"/ {
	skipped++
	reason = logged[test] == "" ? "it gives no reason" : logged[test]
	if (!count[reason]++) example[reason] = test
}

END {
	if (skipped) print "\nSkipped:"
	fflush()
	for (reason in count)
		print "  " reason " (" example[reason] (count[reason] > 1 ? " and " count[reason] - 1 " more" : "") ")" | "sort"
	close("sort")
	if (!failed && (status || !passed)) fail(status ? "go test failed outside of the packages" : "no test ran")
	if (failed) print "\nFailed:" failures
	printf "\n%d passed, %d failed, %d skipped\n", passed, failed, skipped
	exit failed > 0
}
