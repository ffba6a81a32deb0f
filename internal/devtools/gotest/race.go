package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// useRace says whether to pass -race. It finds out by building something: a compiler may be there and not work.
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
		fmt.Printf("race detector: off, because it does not build here (%s); install a C compiler to enable it\n", reason)
		return false
	}
	fmt.Println("race detector: on")
	return true
}

// tryRace returns why the race detector does not work, or nothing. cgo is left as it is set where the toolchain can do without, and set where
// it can't.
func tryRace() string {
	reason := buildWithRace()
	if before := os.Getenv("CGO_ENABLED"); reason != "" && before == "0" {
		raceEnv, raceArgs = []string{"CGO_ENABLED=1"}, []string{"-exec", "env CGO_ENABLED=0"}
		reason = buildWithRace()
	}
	return reason
}

// raceEnv is what building with the race detector needs beyond the environment. raceArgs take it back for the tests, which build binaries, too.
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

// racingFramesMax bounds the frames of one access in the summary.
const racingFramesMax = 4

var racingAccess = regexp.MustCompile(`^((?:Previous )?(?i:(?:atomic )?(?:read|write))) at 0x`)

// racingAccesses shortens the first report of a data race to one line for each access. A race may never show again, and often only the end of a log is kept.
func racingAccesses(output []string) (lines []string) {
	for i := 0; i < len(output) && len(lines) < 2; i++ {
		access := racingAccess.FindStringSubmatch(output[i])
		if access == nil {
			continue
		}
		var places []string // a frame is a line with the function and one with its place
		for ; i+2 < len(output) && strings.HasPrefix(output[i+1], "  ") && len(places) < racingFramesMax; i += 2 {
			place, _, _ := strings.Cut(strings.TrimSpace(output[i+2]), " +0x")
			places = append(places, strings.TrimPrefix(place, module+"/"))
		}
		lines = append(lines, fmt.Sprintf("data race: %s at %s", strings.ToLower(access[1]), strings.Join(places, " < ")))
	}
	return lines
}
