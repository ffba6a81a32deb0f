package grpcapi

import (
	"context"
	"sync"
)

// unsent are the large answers that gRPC holds for a connection. It returns their buffers once they are written, but not reliably if either side resets the
// stream or the connection closes. Such an answer would count against its client and the node's memory permanently, so these two events release it as well.
type unsent struct {
	mu       sync.Mutex
	byStream map[uint32]map[*func()]struct{}
	// lastReset is the one stream whose reset gRPC may not have handled yet. It refuses, and returns, answers for those that were reset before.
	lastReset uint32
	closed    bool
}

// untilSent has release called once: by the function that it returns, or when the call's answers are dropped.
func untilSent(ctx context.Context, release func()) (sent func()) {
	c := incomingOf(ctx)
	if c == nil {
		return sync.OnceFunc(release)
	}
	return c.frames.unsent.add(c.stream, sync.OnceFunc(release))
}

func (u *unsent) add(stream uint32, release func()) (sent func()) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.closed || stream == u.lastReset {
		release()
		return release
	}
	if u.byStream == nil {
		u.byStream = map[uint32]map[*func()]struct{}{}
	}
	if u.byStream[stream] == nil {
		u.byStream[stream] = map[*func()]struct{}{}
	}
	u.byStream[stream][&release] = struct{}{}
	return func() {
		release()
		u.mu.Lock()
		defer u.mu.Unlock()
		if delete(u.byStream[stream], &release); len(u.byStream[stream]) == 0 {
			delete(u.byStream, stream)
		}
	}
}

// reset is for a stream that the client has reset.
func (u *unsent) reset(stream uint32) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.lastReset = stream
	u.drop(stream)
}

// aborted is for a stream that gRPC itself has reset, such as at its deadline.
func (u *unsent) aborted(stream uint32) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.drop(stream)
}

func (u *unsent) close() {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.closed = true
	for stream := range u.byStream {
		u.drop(stream)
	}
}

// drop releases the answers of a stream. Under mu.
func (u *unsent) drop(stream uint32) {
	for release := range u.byStream[stream] {
		(*release)()
	}
	delete(u.byStream, stream)
}
