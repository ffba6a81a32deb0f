package kv

import "github.com/cespare/xxhash/v2"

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
func (p *prefetcher) prefetch(s *store, commands []Command) {
	if p.prefetchKeepAlives(&s.leases, commands) == len(commands) {
		return
	}
	for i := range commands {
		p.hashes[i] = xxhash.Sum64(commands[i].Key)
	}
	p.prefetchBuckets(s, p.hashes[:len(commands)])
	for i := range commands {
		p.cells[i] = nil
		shard, tag := s.locate(p.hashes[i])
		if number := s.shards[shard].table.candidate(tag); number != 0 {
			p.cells[i] = s.cells.at(number)
		}
	}
	for i := range commands {
		if p.versions[i] = nil; p.cells[i] != nil {
			p.versions[i] = p.cells[i].Load()
		}
	}
	for i := range commands {
		if v := p.versions[i]; v != nil {
			p.sink ^= v.modRevision
		}
		p.cells[i], p.versions[i] = nil, nil
	}
}

// prefetchBuckets loads the first bucket of each hash's probe sequence. No branch depends on the
// values read, because a misprediction would serialize the cache misses.
func (p *prefetcher) prefetchBuckets(s *store, hashes []uint64) {
	for _, hash := range hashes {
		shard, tag := s.locate(hash)
		if index := s.shards[shard].table.index; len(index) > 0 {
			p.sink ^= index[tag&uint32(len(index)-1)]
		}
	}
}

// prefetchKeepAlives loads the leases that the keep-alive commands refer to into the CPU cache, and
// returns the number of those commands.
func (p *prefetcher) prefetchKeepAlives(l *leaseTable, commands []Command) (count int) {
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
		p.sink ^= l.records[slot].ttlMillis
	}
	return count
}

// prefetchLeases is the number of expiring leases that are prefetched together.
const prefetchLeases = 32

// prefetchExpiring loads into the CPU cache the next leases that have expired at log time millis,
// and the first key of each. It returns the number of those leases.
func (p *prefetcher) prefetchExpiring(s *store, millis uint64) int {
	l := &s.leases
	var buffer [prefetchLeases]leaseExpiry
	due := l.peekExpiring(buffer[:0], millis)
	for _, e := range due {
		p.sink ^= l.records[e.slot].expiryMillis ^ uint64(l.keys[e.slot].singleKey^l.heapIndex[e.slot])
	}
	for _, e := range due {
		p.sink ^= uint64(l.slots[e.id])
	}
	versions := p.versions[:0]
	for _, e := range due {
		if number := l.keys[e.slot].first(); number != 0 {
			versions = append(versions, s.cells.at(number).Load())
		}
	}
	loadIntoCache(versions)
	clear(versions)
	return len(due)
}
