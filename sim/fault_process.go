package sim

// retransmitMax is how long after a machine wakes up the messages sent to it meanwhile may take to
// arrive, in nanoseconds. Senders retransmit at growing intervals.
const retransmitMax = 500_000_000

// freeze pauses a virtual machine, including its monotonic clock, until undo. A node cannot detect
// a freeze within the drift that leader leases tolerate. For such a short freeze the clock keeps
// running, because other faults may have used up that tolerance.
func (f *faultInjector) freeze(p *process) (undo func()) {
	wake, began, incarnation := f.suspend(p), f.w.now, p.incarnation
	n := &f.w.plan.Node
	return func() {
		if slept := f.w.now - began; p.incarnation == incarnation && (!n.LeaseReads || slept > int64(n.Tick)*int64(n.ElectionTicks)/4) {
			p.clock.rewind(f.w.now, slept)
		}
		wake()
	}
}

// suspend puts a machine to sleep until undo. Its clock keeps running, because package host reads a
// clock that counts suspended time.
func (f *faultInjector) suspend(p *process) (undo func()) {
	n, random := &f.w.network, f.random()
	wake := p.pause(&p.paused)
	p.suspended++
	arrive := n.addFault(n.clogged, func(from, to int) bool { return from == int(p.number) || to == int(p.number) })
	return func() {
		wake()
		p.suspended--
		f.w.after(random.Between(0, retransmitMax), func(*World, *event) {
			arrive()
			n.releaseClogged()
		}, 0, 0, nil)
	}
}
