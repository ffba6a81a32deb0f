package kv

import (
	"slices"

	"github.com/cespare/xxhash/v2"
)

// prefetchCommands is the number of commands that are prefetched together. The memory that they
// touch fits into the L1 cache.
const prefetchCommands = 64

// prefetcher loads the memory that upcoming commands will need into the CPU cache. In a large store
// a lookup is a chain of dependent cache misses (hash table, cell, version). Following many chains
// one link at a time lets the CPU overlap those misses. Only the key hashes are used afterwards;
// the other values read never affect a result.
type prefetcher struct {
	hashes   [prefetchCommands]uint64
	cells    [prefetchCommands]*cell
	versions [prefetchCommands]*version
	sink     uint64 // keeps the compiler from removing the reads
}

// prefetch hashes the keys of up to prefetchCommands commands, and loads their hash buckets, cells
// and versions.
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

// prefetchVersions loads versions that were found in the B-tree, and their hash buckets.
func (a *prefetcher) prefetchVersions(s *store, versions []*version) {
	for some := range slices.Chunk(versions, prefetchCommands) {
		loadIntoCache(some)
		var hashes [prefetchCommands]uint64 // a.hashes is still needed for the commands
		for i, v := range some {
			hashes[i] = xxhash.Sum64(v.key())
		}
		a.prefetchBuckets(s, hashes[:len(some)])
	}
}

// prefetchBuckets loads the first bucket of each hash's probe sequence. No branch depends on the
// values read, because a misprediction would serialize the cache misses.
func (a *prefetcher) prefetchBuckets(s *store, hashes []uint64) {
	for _, hash := range hashes {
		shard, tag := s.locate(hash)
		if index := s.shards[shard].table.index; len(index) > 0 {
			a.sink ^= index[tag&uint32(len(index)-1)]
		}
	}
}

// prefetchKeepAlives loads the leases that the keep-alive commands refer to, and returns the number
// of those commands.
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

// prefetchLeases is the number of expiring leases that are prefetched together.
const prefetchLeases = 32

// prefetchExpiring loads the leases that expire next and the first key of each. It returns the
// number of those leases.
func (a *prefetcher) prefetchExpiring(s *store, millis uint64) int {
	l := &s.leases
	var buffer [prefetchLeases]leaseExpiry
	due := l.peekExpiring(buffer[:0], millis)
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
