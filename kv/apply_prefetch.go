package kv

import (
	"slices"

	"github.com/cespare/xxhash/v2"
)

// prefetchCommands is how many commands are looked up ahead together; what they touch fits the first-level cache.
const prefetchCommands = 64

// prefetcher touches the memory that the next commands will need. In a large store a lookup is a chain of cache misses
// (table, cell, version), each waiting for the one before. Walking many chains side by side, one link at a time, lets the
// processor wait for them together. What it reads is a hint and decides nothing; only the hashes are used.
type prefetcher struct {
	hashes   [prefetchCommands]uint64
	cells    [prefetchCommands]*cell
	versions [prefetchCommands]*version
	sink     uint64 // keeps the reads from being optimized away
}

func (a *prefetcher) prefetch(s *store, commands []Command) {
	if a.prefetchKeepAlives(&s.leases, commands) == len(commands) {
		return
	}
	for i := range commands {
		a.hashes[i] = xxhash.Sum64(commands[i].Key)
	}
	a.prefetchBuckets(s, a.hashes[:len(commands)])
	for i := range commands {
		a.cells[i] = nil
		shard, tag := s.locate(a.hashes[i])
		if number := s.shards[shard].table.candidate(tag); number != 0 {
			a.cells[i] = s.cells.at(number)
		}
	}
	for i := range commands {
		if a.versions[i] = nil; a.cells[i] != nil {
			a.versions[i] = a.cells[i].Load()
		}
	}
	for i := range commands {
		if v := a.versions[i]; v != nil {
			a.sink ^= v.modRevision
		}
		a.cells[i], a.versions[i] = nil, nil
	}
}

// prefetchVersions touches versions that the index has found, and their places in the tables.
func (a *prefetcher) prefetchVersions(s *store, versions []*version) {
	for some := range slices.Chunk(versions, prefetchCommands) {
		loadIntoCache(some)
		var hashes [prefetchCommands]uint64 // those of a are still needed for the commands
		for i, v := range some {
			hashes[i] = xxhash.Sum64(v.key())
		}
		a.prefetchBuckets(s, hashes[:len(some)])
	}
}

// prefetchBuckets reads where each probe begins. No branch depends on what it reads: one that is mispredicted would make the misses follow each other.
func (a *prefetcher) prefetchBuckets(s *store, hashes []uint64) {
	for _, hash := range hashes {
		shard, tag := s.locate(hash)
		if index := s.shards[shard].table.index; len(index) > 0 {
			a.sink ^= index[tag&uint32(len(index)-1)]
		}
	}
}

// prefetchKeepAlives touches the leases of the keep-alives among the commands, and counts these.
func (a *prefetcher) prefetchKeepAlives(l *leaseTable, commands []Command) (count int) {
	if len(l.records) == 0 {
		return 0
	}
	var slots [prefetchCommands]uint32
	for i := range commands {
		if c := &commands[i]; c.Kind == KeepAlive {
			slots[count] = l.slots[c.Lease]
			count++
		}
	}
	for _, slot := range slots[:count] {
		a.sink ^= l.records[slot].ttlMillis
	}
	return count
}

// prefetchLeases is how many leases that end are looked up ahead together.
const prefetchLeases = 32

// prefetchExpiring touches the leases that end next, and the first key of each. It returns their number.
func (a *prefetcher) prefetchExpiring(s *store, millis uint64) int {
	l := &s.leases
	var room [prefetchLeases]leaseExpiry
	due := l.peekExpiring(room[:0], millis)
	for _, e := range due {
		a.sink ^= l.records[e.slot].expiryMillis ^ uint64(l.keys[e.slot].only^l.heapIndex[e.slot])
	}
	for _, e := range due {
		a.sink ^= uint64(l.slots[e.id])
	}
	versions := a.versions[:0]
	for _, e := range due {
		if number := l.keys[e.slot].first(); number != 0 {
			versions = append(versions, s.cells.at(number).Load())
		}
	}
	a.prefetchVersions(s, versions)
	clear(versions)
	return len(due)
}
