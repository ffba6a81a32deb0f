package admission

import (
	"sync"
	"time"
)

// Uploads bounds the memory of requests that have not arrived completely, over HTTP and gRPC. Turns has the rule; this applies it to real requests.
type Uploads struct {
	mu    sync.Mutex
	turns *turns
	again *time.Timer // for settle; nil until one has waited
}

// UploadReader is who reads a request. Both are called under the lock, and so never after arrived. They must not block.
type UploadReader interface {
	ReadOn() // what was asked for has room
	GiveUp() // the request has ended for want of room
}

func NewUploads(max, largest int64) *Uploads { return &Uploads{turns: newTurns(max, largest)} }

// Begin says whose request it is, on which connection, and who reads it.
func (a *Uploads) Begin(u *Upload, from client, l *Line, reader UploadReader) {
	a.mu.Lock()
	defer a.mu.Unlock()
	u.from, u.line, u.reader = from, l, reader
}

// Came counts n more bytes of a request. It returns false if the request has ended for want of room.
func (a *Uploads) Came(u *Upload, n int64) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.turns.came(u, n, time.Now())
	if !a.turns.fits(0) {
		a.settle()
	}
	return !u.ended
}

// Ask has the reader told when n more bytes have room.
func (a *Uploads) Ask(u *Upload, n int64) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.turns.ask(u, n)
	a.settle()
}

// Await waits until n more bytes have room, and says whether it had to. ok is false if the request has ended for want of room.
func (a *Uploads) Await(u *Upload, n int64) (waited, ok bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.turns.ask(u, n)
	a.settle()
	if u.wants > 0 {
		waited = true
		wake := make(chan struct{})
		u.wake = wake
		a.mu.Unlock()
		<-wake
		a.mu.Lock()
	}
	return waited, !u.ended
}

// Keep says that a request was taken except for n bytes.
func (a *Uploads) Keep(u *Upload, n int64) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.turns.keep(u, n)
	a.settle()
}

// Arrived says that nothing more of a request is read, and returns false if it has ended for want of room. After it that can't happen. holds says that
// the request has something until finish.
func (a *Uploads) Arrived(u *Upload) (holds, ok bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if u.ended {
		return false, false
	}
	a.turns.arrived(u)
	a.settle()
	return u.turn > 0, true
}

// Finish gives everything back.
func (a *Uploads) Finish(u *Upload) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.turns.finish(u)
	a.settle()
}

func (a *Uploads) settle() {
	may, ended, again := a.turns.settle(time.Now())
	for _, u := range may {
		u.reader.ReadOn()
		u.awake()
	}
	for _, u := range ended {
		u.reader.GiveUp()
		u.awake()
	}
	switch {
	case again == 0:
	case a.again == nil:
		a.again = time.AfterFunc(again, func() {
			a.mu.Lock()
			defer a.mu.Unlock()
			a.settle()
		})
	default:
		a.again.Reset(again)
	}
}

func (u *Upload) awake() {
	if u.wake != nil {
		close(u.wake)
		u.wake = nil
	}
}

// frameBytes is the size of gRPC's record of a frame.
const frameBytes = 64

// HeldBytes is the memory that gRPC takes for a frame's payload: above 1 KiB a buffer of one of two sizes.
func HeldBytes(payload int) int64 {
	switch {
	case payload > 4<<10:
		return frameBytes + 16<<10
	case payload > 1<<10:
		return frameBytes + 4<<10
	}
	return frameBytes + int64(payload)
}

// MessageCost is what a large message takes in frames of the usual size.
func MessageCost(bytes int64) int64 { return bytes + bytes/128 + HeldBytes(16<<10) }

// Used returns the bytes that are held or reserved.
func (a *Uploads) Used() int64 {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.turns.used
}

// IsEmpty reports whether nothing is held, reserved or waiting.
func (a *Uploads) IsEmpty() bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	t := a.turns
	return t.used == 0 && t.begun == 0 && t.reading == 0 && len(t.senders) == 0
}
