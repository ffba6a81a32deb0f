package kv

import "encoding/binary"

// cursor reads the fields of a snapshot chunk in order. The caller must check that enough bytes are
// left before it reads a number.
type cursor struct {
	data []byte
	at   int
}

func (c *cursor) rest() []byte { return c.data[c.at:] }

// take returns the next n bytes. The result is nil if and only if fewer are left.
func (c *cursor) take(n int) []byte {
	if n > len(c.data)-c.at {
		return nil
	}
	c.at += n
	return c.data[c.at-n : c.at : c.at]
}

func (c *cursor) u32() uint32 { return binary.LittleEndian.Uint32(c.take(4)) }
func (c *cursor) u64() uint64 { return binary.LittleEndian.Uint64(c.take(8)) }

func (c *cursor) outcome() storedResult {
	o := storedResult{
		sequence: c.u64(), commandHash: c.u64(), revision: c.u64(),
		createRevision: c.u64(), modRevision: c.u64(), version: c.u64(),
	}
	flags := c.take(2)
	o.status = Status(flags[0])
	if !o.setFlags(flags[1]) {
		o.status = Invalid // no stored outcome has this status, so validation fails
	}
	return o
}
