package runtime

// A test prints an event when it fails or leaks a goroutine. With GOSIM_DESCRIBE it also prints its
// delays, and the steps of other goroutines during them. Printing takes no step, so it does not
// change the run. Package gotest reads the events.

const (
	simFramesMax = 64
	// simEventsMax limits the printed steps, the delays, and the other events, each by themselves.
	simEventsMax = 10_000
	// simUnwindsMax limits the steps whose stacks are read. Most of them repeat an earlier one.
	simUnwindsMax = 200_000
)

var simEvents struct {
	describe              bool
	held                  int // goroutines whose delay has been printed and has not ended
	steps, delays, others int // events that have been printed
	unwinds               int
	printed               [1 << 14]uint64 // a cache of the frames and steps that have been printed
}

// SimFailed is called when a test or subtest fails.
func SimFailed(name string) { simPrintEvent(getg(), "fail", name) }

func simPrintDelay(gp *g, kind string) {
	if simEvents.describe {
		gp.sim.held = true
		simEvents.held++
		simPrintEvent(gp, "delay", kind)
	}
}

func simPrintResume(gp *g) {
	if gp.sim.held {
		gp.sim.held = false
		simEvents.held--
		simPrintEvent(gp, "resume", "")
	}
}

func simPrintStep(gp *g) {
	if simEvents.held > 0 && simEvents.unwinds < simUnwindsMax {
		simEvents.unwinds++
		simPrintEvent(gp, "step", "")
	}
}

// simPrintEvent prints an event with the address of gp's go statement and those of its stack. A
// step that a goroutine repeats is printed once, until a delay begins or ends.
func simPrintEvent(gp *g, kind, detail string) {
	var buffer [1 + simFramesMax]uintptr
	buffer[0] = gp.gopc
	var stack []uintptr
	switch creator := getg().m.curg; {
	case gp == getg():
		stack = buffer[:1+callers(1, buffer[1:])]
	case detail == "start" && creator != nil: // The go statement may be in a library.
		stack = buffer[:1+gcallers(creator, 0, buffer[1:])]
	default:
		stack = buffer[:1+gcallers(gp, 0, buffer[1:])]
	}
	count := &simEvents.others
	switch kind {
	case "delay", "resume":
		count = &simEvents.delays
	case "step":
		count = &simEvents.steps
		hash := simHash(gp.sim.id, uint64(simEvents.delays))
		for _, pc := range stack {
			hash = simHash(hash, uint64(pc))
		}
		if !simIsNew(hash) {
			return
		}
	}
	if *count == simEventsMax {
		return
	}
	*count++
	for _, pc := range stack {
		if simIsNew(simHash(0, uint64(pc))) {
			function, file, line := simFrame(pc)
			print(simPrefix, "frame\t", hex(pc), "\t", function, "\t", line, "\t", file, "\n")
		}
	}
	print(simPrefix, "event\t", kind, "\t", detail, "\t", gp.sim.number, "\t", sim.bubble.now)
	for _, pc := range stack {
		print("\t", hex(pc))
	}
	print("\n")
}

// simIsNew reports whether a hash is missing from the cache, and adds it.
func simIsNew(hash uint64) bool {
	entry := &simEvents.printed[hash%uint64(len(simEvents.printed))]
	isNew := *entry != hash
	*entry = hash
	return isNew
}

// simFrame looks up an address that callers has returned.
func simFrame(pc uintptr) (function, file string, line int) {
	f := findfunc(pc - 1)
	if !f.valid() {
		return "", "", 0
	}
	unwinder, frame := newInlineUnwinder(f, pc-1)
	file, line = unwinder.fileLine(frame)
	return unwinder.srcFunc(frame).name(), file, line
}
