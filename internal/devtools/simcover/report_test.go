package main

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const exampleSource = `package p

func (t *T[X]) Get(n int) int {
	if n < 0 {
		panic("negative")
	}
	if n > 9 {
		return 9
	}
	return n
}

func idle() { println() }
`

// Two processes wrote exampleProfile. Only the second one reached the end of Get.
const exampleProfile = "mode: set\n" +
	module + "p/p.go:3.31,4.11 1 1\n" +
	module + "p/p.go:4.11,5.20 1 0\n" +
	module + "p/p.go:7.2,7.11 1 1\n" +
	module + "p/p.go:7.11,9.3 1 0\n" +
	module + "p/p.go:10.2,10.10 1 0\n" +
	module + "p/p.go:13.13,13.26 1 0\n" +
	module + "p/p.go:10.2,10.10 1 1\n" +
	module + "p/q/q.go:1.1,2.2 7 0\n"

func reportOf(t *testing.T, goalText string) (*report, error) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.Mkdir("p", 0o755))
	require.NoError(t, os.WriteFile("p/p.go", []byte(exampleSource), 0o644))
	require.NoError(t, os.WriteFile("profile", []byte(exampleProfile), 0o644))
	blocks, err := readProfile("profile")
	require.NoError(t, err)
	g, err := parseGoal("p.txt", goalText)
	if err != nil {
		return nil, err
	}
	return newReport(g, blocks)
}

func TestWhatRemainsIsListedByReason(t *testing.T) {
	r, err := reportOf(t, "package p\n\nToo large.\n\tT.Get\n")
	require.NoError(t, err)
	var out strings.Builder
	r.printRemaining(&out)
	require.Equal(t, "p, 1 statements: "+assertion+"\n  p/p.go:4 T.Get (1): panic(\"negative\")\n\n"+
		"p, 1 statements: "+noReason+"\n  p/p.go:13 idle (1): println()\n\n"+
		"p, 1 statements: Too large.\n  p/p.go:7 T.Get (1): return 9\n\n", out.String())
	require.InDelta(t, 50, r.percent(), 0.01)
}

func TestGoalsThatAreWrong(t *testing.T) {
	for text, want := range map[string]string{
		"A.\n":                                   "needs the line",
		"package p\n\n\tidle\n":                  "p.txt:3: idle needs exactly one reason",
		"package p\n\nA.\n\tidle\nB.\n\tidle\n":  "p.txt:6: idle needs exactly one reason",
		"package p\n\nA.\n\tp.go gone gone.go\n": "does not have: gone gone.go",
	} {
		_, err := reportOf(t, text)
		require.ErrorContains(t, err, want, text)
	}
}

// A function that is renamed or deleted must not stay in the goals.
func TestTheGoalsNameWhatExists(t *testing.T) {
	t.Chdir("../../..")
	goals, err := readGoals(goalsDir)
	require.NoError(t, err)
	for _, g := range goals {
		_, err := newReport(g, nil)
		require.NoError(t, err)
	}
}
