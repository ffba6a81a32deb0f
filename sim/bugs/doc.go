// Package bugs is mutation testing for the simulator. It plants known bugs, one at a time, and
// either verifies that each bug's regression plan still fails (Guard) or measures the CPU time
// until a seed fails (Trial).
//
// The API of this package may change in any release.
//
// Start with Bank, which lists the bugs. BuildBank builds one lockstep binary in which an
// environment variable activates any one of them, and Hunt runs seeds on such a binary. Command
// kill, which `make sim-bugs` runs, does this for all bugs. The directory bank holds one file for
// each bug.
//
// A bug is a small edit, either of the project's source by exact old and new text, or of a function
// in the raft library. The sources on disk never change: the go command gets the edited files
// through an overlay, and an edited copy of the raft module through a separate module file.
// Production code therefore needs no hooks. A test verifies that every edit still applies.
//
// A good bug is a mistake that a tired engineer could make, who removes something that looks
// unnecessary and whose tests still pass. If the mistake belongs in package host, which the
// simulator does not run, the bug is planted in the simulator's own driver and has a comment that
// says so.
//
// HostBugs need real processes. Package chaos/canary plants them, and some bugs of Bank, to verify
// that the chaos harness finds them.
//
// # The file of a bug
//
// The first line says what is wrong. The other lines are:
//
//	@@ FILE                 begins an edit, whose old text must occur once in the file
//	@@ raft FILE FUNCTION   begins an edit of a function of the raft library. With a further KIND
//	                        and NAME it has no old text, and replaces the first "call" of NAME,
//	                        "value" assigned to NAME, or "comparison" of NAME with None.
//	-TEXT, +TEXT            a line of the old or the new text; a leading space means both. A final
//	                        backslash removes the line break.
//	twice, seldom           set Bug.Twice and Bug.Seldom
//	test PACKAGE NAME       names the unit test that detects a bug for which no check exists
//	with NAME...            adds the edits of these bugs of the same directory
//	# TEXT                  a comment
package bugs
