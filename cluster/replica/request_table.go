package replica

import "github.com/lockstepdb/lockstep/cluster"

// openRequest is a request without a response.
type openRequest struct {
	Request
	generation   uint32
	used         bool
	canceled     bool         // the node was told to cancel it
	forwarded    bool         // another node has it: peer
	waiting      bool         // in Replica.waiting: nobody has it
	peer         uint64       // it was last forwarded to; 0: never
	dispatchRole cluster.Role // the role when it was last given to a node
	refusal      refusal
	began        int64
}

// requestTable holds entries under ids that are not used twice: the entry's place in the lower half, its generation in the upper one. It grows to the
// largest number of requests that were open at once, which the Inbox limits.
type requestTable struct {
	blocks []*[tableBlock]openRequest // not one slice, whose growth would copy megabytes in one turn
	length uint32
	free   []uint32
	used   int
	// earliest is at or before every deadline; 0: there is none.
	earliest   int64
	expiredIDs []uint64 // room for overdue's result
}

const tableBlock = 256

func (t *requestTable) at(i uint32) *openRequest { return &t.blocks[i/tableBlock][i%tableBlock] }

func (t *requestTable) add(e openRequest) (id uint64) {
	var i uint32
	if n := len(t.free); n > 0 {
		i, t.free = t.free[n-1], t.free[:n-1]
	} else {
		if i = t.length; i%tableBlock == 0 {
			t.blocks = append(t.blocks, new([tableBlock]openRequest))
		}
		t.length++
	}
	e.generation, e.used = t.at(i).generation+1, true
	*t.at(i) = e
	t.used++
	if e.Deadline != 0 && (t.earliest == 0 || e.Deadline < t.earliest) {
		t.earliest = e.Deadline
	}
	return uint64(e.generation)<<32 | uint64(i)
}

// get returns the entry; nil when it was released already.
func (t *requestTable) get(id uint64) *openRequest {
	i := uint32(id)
	if i >= t.length || !t.at(i).used || t.at(i).generation != uint32(id>>32) {
		return nil
	}
	return t.at(i)
}

func (t *requestTable) release(id uint64) {
	i := uint32(id)
	*t.at(i) = openRequest{generation: t.at(i).generation}
	t.free = append(t.free, i)
	t.used--
}

// expired returns the requests whose deadline has passed and that are not canceled, until its next call. It walks only when there may be one.
func (t *requestTable) expired(now int64) []uint64 {
	t.expiredIDs = t.expiredIDs[:0]
	if t.earliest == 0 || now < t.earliest {
		return nil
	}
	t.earliest = 0
	for i := range t.length {
		e := t.at(i)
		if !e.used || e.canceled || e.Deadline == 0 {
			continue
		}
		if e.Deadline <= now {
			t.expiredIDs = append(t.expiredIDs, uint64(e.generation)<<32|uint64(i))
		} else if t.earliest == 0 || e.Deadline < t.earliest {
			t.earliest = e.Deadline
		}
	}
	return t.expiredIDs
}

// all returns every id in use, in a fixed order.
func (t *requestTable) all() (ids []uint64) {
	for i := range t.length {
		if e := t.at(i); e.used {
			ids = append(ids, uint64(e.generation)<<32|uint64(i))
		}
	}
	return ids
}
