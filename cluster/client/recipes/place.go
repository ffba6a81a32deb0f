package recipes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
)

// defaultTTL is long enough for a change of the leader, and for a short pause of the holder.
const defaultTTL = 10 * time.Second

// Options of a Lock or Campaign. Zero values are the defaults.
type Options struct {
	// TTL is how long the others wait at most after the holder has crashed. Default 10 s. Shorter ones are lost sooner when the holder, its machine or
	// the network is slow.
	TTL time.Duration
	// Value of the client's key, for people and programs that read who holds and who waits.
	Value []byte
	// Waiting, when set, is called once if the client has to wait. It gets the holder's key.
	Waiting func(holder client.KeyValue)
	// Retrying, when set, is called with each error after which the client continues to wait: the
	// cluster is unavailable, or the client has lost its place in the queue (ErrLeaseLost). It is
	// called with nil when the client is in the queue again and has to wait there.
	Retrying func(err error)
}

// place is that of a client in a queue.
type place struct {
	client   *client.Client
	lease    *client.Lease
	queue    []byte // what the keys of all places begin with
	key      []byte
	revision uint64 // that created the key: lower ones are before it
}

// line is a queue as it was at a revision.
type line struct {
	places   []client.KeyValue
	revision uint64
}

func queueOf(name string) []byte { return append([]byte(name), '/') }

// isPlace reports whether a key under a queue's prefix is a place in it: it is named after its own
// lease, in hexadecimal, which etcd's clients write without leading zeros. Other keys do not count,
// because a client could wait for them permanently.
func isPlace(queue []byte, one *client.KeyValue) bool {
	name := string(one.Key[len(queue):])
	return one.Lease != 0 &&
		(name == fmt.Sprintf("%016x", one.Lease) || name == strconv.FormatUint(one.Lease, 16))
}

// newPlace grants the lease for a place that is not in the queue yet.
func newPlace(ctx context.Context, c *client.Client, name string, o Options) (*place, error) {
	if name == "" {
		return nil, errors.New("recipes: the name is empty: give one that all clients share")
	}
	lease, err := c.Grant(ctx, cmp.Or(o.TTL, defaultTTL))
	if err != nil {
		return nil, err
	}
	lease.KeepAlive()
	key := fmt.Appendf(queueOf(name), "%016x", lease.ID())
	return &place{client: c, lease: lease, queue: queueOf(name), key: key}, nil
}

// join enters the queue at its end. After an error the key may exist.
func (p *place) join(ctx context.Context, value []byte) (line, error) {
	r, err := p.client.Txn().Then(
		client.OpPut(p.key, value, client.WithLease(p.lease.ID())),
		client.OpList(p.queue, client.KeysOnly()),
	).Commit(ctx)
	if err != nil {
		return line{}, err
	}
	p.revision = r.Revision
	if r.ReadsUnavailable || r.Results[1].More {
		return p.look(ctx)
	}
	return line{r.Results[1].Items, r.Revision}, nil
}

// abandonTimeout bounds the wait of a caller who does not want the place any more. If it is too short, the lease ends the place.
const abandonTimeout = time.Second

// abandon gives the place up, also if the caller's context has ended.
func (p *place) abandon() error {
	ctx, cancel := context.WithTimeout(context.Background(), abandonTimeout)
	defer cancel()
	return p.lease.Revoke(ctx)
}

// look reads the queue.
func (p *place) look(ctx context.Context) (l line, err error) {
	for item, err := range p.client.List(ctx, p.queue, client.KeysOnly()) {
		if err != nil {
			return line{}, err
		}
		l.places, l.revision = append(l.places, item), item.Revision
	}
	return l, nil
}

// before returns the place before this one, nil if it is the first. An error says that this one is gone.
func (p *place) before(l line) (*client.KeyValue, error) {
	var last *client.KeyValue
	present := false
	for i := range l.places {
		switch one := &l.places[i]; {
		case !isPlace(p.queue, one):
		case one.CreateRevision == p.revision && string(one.Key) == string(p.key):
			present = true
		case one.CreateRevision < p.revision && (last == nil || last.CreateRevision < one.CreateRevision):
			last = one
		}
	}
	if !present {
		return nil, fmt.Errorf("%w: the key %q was deleted or replaced", client.ErrLeaseLost, p.key)
	}
	return last, nil
}

// waitFor returns when a key has changed since a revision, or may have. A put counts, too: it may
// have removed the key's lease.
func (p *place) waitFor(ctx context.Context, key []byte, revision uint64) error {
	for _, err := range p.client.WatchKey(ctx, key, client.Since(revision+1)) {
		if errors.Is(err, client.ErrCompacted) || errors.Is(err, client.ErrOtherCluster) {
			return nil
		}
		return err
	}
	return nil
}

// Held is what the holder of a lock or the winner of an election has, until it is lost or released.
type Held struct{ *place }

// Revision fences: it is higher than that of every earlier holder. Send it with each request to what is protected, and have requests refused there whose
// revision is lower than the highest that was seen.
func (h Held) Revision() uint64 { return h.revision }

// Holds is a compare for transactions on the same cluster: they take effect only while the lock is held.
//
//	c.Txn().If(lock.Holds()).Then(client.OpPut(key, value)).Commit(ctx)
func (h Held) Holds() client.Compare { return client.CompareLease(h.key, "=", h.lease.ID()) }

// Key is that of the holder.
func (h Held) Key() []byte { return h.key }

// Lost is closed when the lock must be considered lost, see client.Lease.
func (h Held) Lost() <-chan struct{} { return h.lease.Lost() }

// Err says why it is lost; nil: it is not.
func (h Held) Err() error { return h.lease.Err() }

// Context is for the work under the lock: it ends when that is lost.
func (h Held) Context(parent context.Context) (context.Context, context.CancelFunc) {
	return h.lease.Context(parent)
}

// Release lets the next one have it. It takes no context, so that work which was cancelled releases it as well; Config.Timeout of the client bounds it.
// If it fails, the lock ends by itself after its TTL.
func (h Held) Release() error { return h.lease.Revoke(context.Background()) }
