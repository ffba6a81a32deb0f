package native

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/chaos/driver"
)

// AutoReplaceFlag is the element of Native.Flags with which the nodes replace themselves. Earlier
// releases lack it.
const AutoReplaceFlag = "--auto-replace"

var _ driver.SelfReplacer = (*Native)(nil)

// ReplacesItself reports whether the nodes are started with AutoReplaceFlag.
func (n *Native) ReplacesItself() bool { return slices.Contains(n.Flags, AutoReplaceFlag) }

// MemberID reads the node's Raft ID from the file IDENTITY in its directory.
func (n *Native) MemberID(p driver.Place) (uint64, error) {
	name := filepath.Join(p.Dir, "IDENTITY")
	text, err := os.ReadFile(name)
	if err != nil {
		return 0, err
	}
	for line := range strings.SplitSeq(string(text), "\n") {
		if id, ok := strings.CutPrefix(line, "node "); ok {
			return strconv.ParseUint(id, 10, 64)
		}
	}
	return 0, fmt.Errorf("%s names no node", name)
}
