#!/bin/sh
# Runs govulncheck, whose path is the argument. It fails if the code reaches a known vulnerability.
# An unreachable vulnerability database fails it only in the workflow, which always has a network.
set -u
out=$("$1" ./... 2>&1)
code=$?
case "$code" in
0)
	echo "govulncheck: no known vulnerability is reached"
	;;
3)
	printf '%s\n' "$out"
	exit 1
	;;
*)
	if [ -z "${GITHUB_ACTIONS:-}" ] && printf '%s' "$out" | grep -qE 'vuln\.go\.dev|dial tcp|no such host|connection refused|i/o timeout|fetching vulnerabilities'; then
		echo "govulncheck: not checked, the vulnerability database is out of reach: $(printf '%s' "$out" | tr '\n' ' ' | cut -c 1-200)"
		exit 0
	fi
	printf '%s\n' "$out"
	exit 1
	;;
esac
