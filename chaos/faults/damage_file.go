package faults

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/lockstepdb/lockstep/sim/plan"
)

// damagedBytesMax bounds the bytes that are zeroed in a file, or appended to it.
const damagedBytesMax = 4096

// damageFile applies one of plan.Damages to a random file in dir or in a direct subdirectory, and
// returns the file's relative name. An older or foreign file comes from the directory source.
// below(n) returns a random number below n.
func damageFile(dir, source, damage string, below func(n int) int) (string, error) {
	top, _ := fs.Glob(os.DirFS(dir), "*") // the patterns are valid
	nested, _ := fs.Glob(os.DirFS(dir), "*/*")
	for names := append(top, nested...); len(names) > 0; {
		at := below(len(names))
		name := names[at]
		names = slices.Delete(names, at, at+1)
		before, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil { // a directory
			continue
		}
		after := slices.Clone(before)
		// A preallocated file ends with zeros, whose loss would be no fault.
		offset := below(max(len(bytes.TrimRight(before, "\x00")), 1))
		switch damage {
		case plan.FileMissing:
			return name, os.Remove(filepath.Join(dir, name))
		case plan.FileCut:
			after = after[:offset]
		case plan.FileZeroed:
			clear(after[offset:min(offset+damagedBytesMax, len(after))])
		case plan.FileExtended:
			for range 1 + below(damagedBytesMax) {
				after = append(after, byte(below(256)))
			}
		default:
			after, err = os.ReadFile(filepath.Join(source, name))
		}
		if err == nil && !bytes.Equal(before, after) {
			return name, os.WriteFile(filepath.Join(dir, name), after, 0o600)
		}
	}
	return "", fmt.Errorf("no file in %s can be made %s", dir, damage)
}
