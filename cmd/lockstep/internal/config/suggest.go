package config

import (
	"fmt"
	"strings"
)

// unknownNameError returns the error for an unknown key or variable, and suggests the closest known
// name. `what` is the word for the kind of name, and place says where the name was found.
func unknownNameError(what, name, place string, known []string) error {
	reason := fmt.Sprintf("unknown %s %s", what, name)
	if near := closestName(name, known); near != "" {
		reason += fmt.Sprintf("; did you mean %s?", near)
	}
	return &Error{Place: place, Reason: reason}
}

// typoEditsMax is the largest edit distance that counts as a typo.
const typoEditsMax = 3

// closestName returns the known name with the smallest edit distance from name, or "" if no name is
// close enough to suggest a typo.
func closestName(name string, known []string) string {
	// Short names allow fewer edits. The prefix that all variables share does not count.
	own := len(strings.TrimPrefix(name, environmentPrefix))
	best, edits := "", min(typoEditsMax, max(1, own/3))+1
	for _, k := range known {
		if d := editDistance(name, k); d < edits {
			best, edits = k, d
		}
	}
	return best
}

// editDistance returns the Levenshtein distance between a and b. It keeps only one row of the
// matrix.
func editDistance(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		diagonal := row[0]
		row[0] = i + 1
		for j := range len(b) {
			cost := 1
			if a[i] == b[j] {
				cost = 0
			}
			diagonal, row[j+1] = row[j+1], min(row[j]+1, row[j+1]+1, diagonal+cost)
		}
	}
	return row[len(b)]
}
