package statuspage

// ring is a ring buffer that keeps the newest values. Create it with newRing.
type ring[T any] struct {
	values []T // once it is full, the oldest value is at next
	next   int
}

// newRing returns an empty ring.
func newRing[T any](capacity int) ring[T] { return ring[T]{values: make([]T, 0, capacity)} }

func (r *ring[T]) add(v T) {
	if len(r.values) < cap(r.values) {
		r.values = append(r.values, v)
		return
	}
	r.values[r.next] = v
	r.next = (r.next + 1) % len(r.values)
}

// list returns a copy, oldest first.
func (r *ring[T]) list() []T {
	return append(append(make([]T, 0, len(r.values)), r.values[r.next:]...), r.values[:r.next]...)
}
