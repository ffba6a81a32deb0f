package kv

import (
	"encoding/binary"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// Few tags, so that probe sequences are long, wrap around and share tags.
func TestTableAgainstMap(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		tags := rapid.SampledFrom([][]uint32{{0}, {0xffffffff, 0xfffffffe, 0}, {1, 2, 3, 4, 5, 6, 7, 8, 9}}).Draw(t,
			"tags")
		table, want, cells := new(hashTable), map[string]uint32{}, new(cellPool)
		for range rapid.IntRange(1, 150).Draw(t, "steps") {
			name := rapid.Uint16Range(0, 60).Draw(t, "key")
			key, tag := binary.BigEndian.AppendUint16(nil, name), tags[int(name)%len(tags)]
			number, there := want[string(key)]
			switch {
			case there:
				table.remove(tag, number)
				delete(want, string(key))
			default:
				number = cells.allocate(0)
				cells.at(number).Store(newVersion(versionHeader{}, key, nil))
				if table.isFull() {
					table.index = table.resized(table.count + 1)
				}
				table.insert(tag, number)
				want[string(key)] = number
			}
		}
		for name := range uint16(61) {
			key := binary.BigEndian.AppendUint16(nil, name)
			number, _ := table.find(cells, tags[int(name)%len(tags)], key)
			require.Equal(t, want[string(key)], number)
		}
		table.assertInvariants()
		table.index = table.resized(table.count)
		table.assertInvariants()
	})
}
