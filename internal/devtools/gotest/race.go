package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// useRace reports whether to pass -race to `go test`. Unless mode is "on" or "off", a trial build
// decides, since the race detector may need a C compiler, and an installed one may still not work.
func useRace(mode string) bool {
	switch mode {
	case "on":
		tryRace()
		return true
	case "off":
		fmt.Println("race detector: off, as asked for")
		return false
	}
	if reason := tryRace(); reason != "" {
		fmt.Printf("race detector: off, because it does not build here (%s); install a C compiler to enable it\n",
			reason)
		return false
	}
	fmt.Println("race detector: on")
	return true
}

// tryRace returns why the race detector does not work, or "" if it works. It overrides
// CGO_ENABLED=0 only if the toolchain needs cgo for the race detector.
func tryRace() string {
	reason := buildWithRace()
	if before := os.Getenv("CGO_ENABLED"); reason != "" && before == "0" {
		raceEnv, raceArgs = []string{"CGO_ENABLED=1"}, []string{"-exec", "env CGO_ENABLED=0"}
		reason = buildWithRace()
	}
	return reason
}

// raceEnv is the additional environment for builds with the race detector. raceArgs are flags of
// `go test` that undo that environment for the test processes, which build binaries themselves.
var raceEnv, raceArgs []string

func buildWithRace() string {
	dir, err := os.MkdirTemp("", "lockstep-race")
	if err != nil {
		return err.Error()
	}
	defer os.RemoveAll(dir)
	c := exec.Command("go", "build", "-race", "-o", filepath.Join(dir, "probe"), "./internal/devtools/gotest")
	c.Env = append(os.Environ(), raceEnv...)
	out, err := c.CombinedOutput()
	if err != nil {
		return firstLine(string(out) + err.Error())
	}
	return ""
}

// racingFramesMax bounds the stack frames that the summary shows for each racing access.
const racingFramesMax = 4

var racingAccess = regexp.MustCompile(`^((?:Previous )?(?i:(?:atomic )?(?:read|write))) at 0x`)

// racingAccesses shortens the first data race report to one line for each access, for the summary.
// A race may never recur, and often only the end of a CI log is kept.
func racingAccesses(output []string) (lines []string) {
	for i := 0; i < len(output) && len(lines) < 2; i++ {
		access := racingAccess.FindStringSubmatch(output[i])
		if access == nil {
			continue
		}
		var places []string // a frame has two lines: the function, then file:line
		for ; i+2 < len(output) && strings.HasPrefix(output[i+1], "  ") && len(places) < racingFramesMax; i += 2 {
			place, _, _ := strings.Cut(strings.TrimSpace(output[i+2]), " +0x")
			places = append(places, strings.TrimPrefix(place, module+"/"))
		}
		lines = append(lines, fmt.Sprintf("data race: %s at %s",
			strings.ToLower(access[1]), strings.Join(places, " < ")))
	}
	return lines
}
