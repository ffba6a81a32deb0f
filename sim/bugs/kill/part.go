package main

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/sim/bugs"
)

// selectPart returns the part of the bugs that the -part flag, given in the parameter which, asks
// for. "k/n" selects every nth bug, starting with the kth. With "auto/n", k changes daily, so that
// all bugs get their turn. The chosen part is printed.
func selectPart(selected []bugs.Bug, which string) ([]bugs.Bug, error) {
	if which == "" {
		return selected, nil
	}
	turn, of, _ := strings.Cut(which, "/")
	parts, err := strconv.Atoi(of)
	number := 0
	if turn == "auto" {
		number = 1 + int(time.Now().Unix()/(24*60*60))%max(1, parts)
	} else if err == nil {
		number, err = strconv.Atoi(turn)
	}
	if err != nil || number < 1 || number > parts {
		return nil, fmt.Errorf("-part %s: want a number, or auto, and how many parts there are: 2/5, auto/5", which)
	}
	var taken []bugs.Bug
	for i := number - 1; i < len(selected); i += parts {
		taken = append(taken, selected[i])
	}
	fmt.Fprintf(os.Stderr, "part %d/%d of the bugs\n", number, parts)
	return taken, nil
}
