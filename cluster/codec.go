package cluster

import (
	"fmt"

	"github.com/lockstepdb/lockstep/internal/lib/wire"
)

// DecodeError says where bytes of a peer message, a recording or a membership stop making sense.
type DecodeError struct {
	What   string // message, event, membership, ...
	Offset int    // in bytes
	Reason string
}

func (e *DecodeError) Error() string {
	return fmt.Sprintf("cluster: malformed %s at byte %d: %s", e.What, e.Offset, e.Reason)
}

// decoder reads this package's encodings, which package wire describes the parts of.
type decoder struct{ wire.Reader }

func decode(b []byte) *decoder { return &decoder{wire.Read(b)} }

// end returns the first error; bytes that are left over are one.
func (d *decoder) end(what string) error {
	if err := d.End(); err != nil {
		return &DecodeError{what, err.Offset, err.Reason}
	}
	return nil
}
