package plan

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/knobs"
)

// drawPastReadsAndRequestKeys changes half of the plans: some reads become reads of past revisions
// or compactions, and some writes get a request key and are repeated by other clients.
func (d *generator) drawPastReadsAndRequestKeys() {
	s := d.fork("revisions")
	if s.Below(2) == 0 {
		return
	}
	n := &d.p.Node
	n.HistoryBytes, n.HistoryTime, n.RequestKeys =
		pick(s, 0, 0, 0, 500, 5000), pick(s, 0, 0, 0, second, 5*second), pick(s, 0, 0, 0, 3)
	reads := swarmBag(s, []weight[Action]{{Pages, 4}, {Past, 4}, {Compact, 1}})
	read, keyed, again := pick(s, 2, 4, 8), pick(s, 0, 2, 4), pick(s, 1, 1, 4)
	var more []Operation
	for i := range d.p.Operations {
		o := &d.p.Operations[i]
		switch {
		case o.Target != "":
		case (o.Do == Get || o.Do == GetStale || o.Do == List) && s.Below(read) == 0:
			o.Do, o.Key, o.Node = pick(s, reads...), "", 0
			if o.Do == Pages && s.Below(2) == 0 {
				o.Node = 1 + s.Below(d.p.Nodes)
			}
		case o.Do.IsWrite() && keyed > 0 && s.Below(keyed) == 0:
			o.Keyed = true
			if s.Below(again) == 0 {
				more = append(more, Operation{
					At:     o.At + s.duration(0, pick(s, 10*milli, second)),
					Client: 1 + s.Below(d.p.Clients.Count), Do: Again,
				})
			}
		}
	}
	number := len(d.p.Operations)
	for i := range more {
		more[i].At, more[i].Number = min(more[i].At, d.p.Safety), number+1+i
	}
	d.p.Operations = append(d.p.Operations, more...)
	slices.SortStableFunc(d.p.Operations, func(a, b Operation) int { return int(a.At - b.At) })
}

// The limits on keys and values in a simulated run.
const (
	KeyBytesMax   = 1 << 10
	ValueBytesMax = PaddingMax
	valueBytes    = 21 // the longest value without padding
)

// drawEdgeInputs gives one plan in five unusual but legal inputs, inputs at the limits, and some
// just beyond the limits.
func (d *generator) drawEdgeInputs() {
	s := d.fork("oddities")
	if s.Below(5) > 0 {
		return
	}
	s.useEdgeKeys()
	c, n := &d.p.Clients, &d.p.Node
	// Pad few values to the maximum size, or the run takes too long.
	if s.Below(2) == 0 {
		c.Padding, c.PaddingEvery = ValueBytesMax, 50
	}
	if s.Below(2) == 0 {
		c.Empty = 1 + s.Below(len(d.p.Operations))
	}
	c.LeaderReads = s.Below(4) == 0
	n.SessionWindow = pick(s, 0, c.Pipeline)
	// Some plans get a limit on request bytes so tight that it admits the largest write only when
	// no other write is pending.
	n.RequestBytes = pick(s, 0, KeyBytesMax+min(ValueBytesMax, c.Padding+valueBytes))
	n.Pending = pick(s, n.Pending, 1)
}

// useEdgeKeys consistently replaces the keys by unusual ones, and gives some operations a key that
// is too long.
func (d *generator) useEdgeKeys() {
	names := []string{
		strings.Repeat("k", KeyBytesMax), strings.Repeat("k", KeyBytesMax-1), " ", ".", "..", "/", "%2F",
		"a/../b", "k=\"1\"&<b>", "\u00e9\U0001F511", "\\0",
	}
	known := map[string]string{}
	for i := range d.p.Operations {
		o := &d.p.Operations[i]
		if o.Key == "" {
			continue
		}
		if known[o.Key] == "" {
			at := d.Below(len(names))
			known[o.Key] = names[at]
			names = append(names[:at:at], names[at+1:]...)
		}
		o.Key = known[o.Key]
		if d.Below(100) == 0 {
			o.Key = strings.Repeat("x", KeyBytesMax+1)
		}
	}
}

// drawBackups adds an operator's backups to one plan in three.
func (d *generator) drawBackups() {
	s := d.fork("backups")
	if s.Below(3) > 0 {
		return
	}
	number := 0
	for i := range d.p.Operations {
		number = max(number, d.p.Operations[i].Number)
	}
	at := s.duration(0, d.p.Safety-second)
	for range 1 + s.Below(6) { // some coincide, so that a node must refuse a backup
		number++
		if s.Below(2) == 0 {
			at = s.duration(0, d.p.Safety-second)
		}
		o := Operation{At: at, Client: 1, Do: Backup, Node: 1 + s.Below(d.p.Nodes), Number: number}
		if s.Below(3) == 0 {
			o.Target = Leader
		}
		d.p.Operations = append(d.p.Operations, o)
	}
	slices.SortStableFunc(d.p.Operations, func(a, b Operation) int { return int(a.At - b.At) })
}

// drawInvalidChanges adds malformed changes of members to one plan in twelve.
func (d *generator) drawInvalidChanges() {
	if s := d.fork("invalid changes"); s.Below(12) == 0 {
		d.p.InvalidChanges = 1 + s.Below(8)
	}
}

// drawWatchers adds watchers to one plan in five.
func (d *generator) drawWatchers() {
	if s := d.fork("watchers"); s.Below(5) == 0 {
		s.addWatchers()
	}
}

// addWatchers adds watchers, and may shorten the MVCC history so that some watches start too late.
func (d *generator) addWatchers() {
	n := &d.p.Node
	d.p.Clients.Watchers = pick(d, 1, 3, 3, 8)
	n.HistoryBytes, n.HistoryTime = pick(d, 0, 0, 500, 2000, 20_000), pick(d, 0, 0, 2*second, 5*second)
	n.WatchBatchBytes, n.WatchRetainedBytes = pick(d, 0, 0, 1, 300), pick(d, 0, 0, 1, 300)
	if d.p.Profile != "quiet" {
		d.p.Watches = Watches{SlowPPM: pick(d, 0, 50_000, 50_000, 300_000), BreakPPM: pick(d, 0, 25_000, 100_000)}
	}
}

// drawLockClients adds lock clients to one plan in five. Leases rely on clocks, so it removes clock
// jumps, and the simulator limits drift to 6%.
func (d *generator) drawLockClients() {
	s := d.fork("holders")
	if s.Below(5) > 0 {
		return
	}
	d.p.Clients.Holders, d.p.Clients.HolderFailures = pick(s, 1, 3, 5), true
	d.p.Faults = slices.DeleteFunc(d.p.Faults, func(f Fault) bool { return f.Do == ClockJump })
}

// drawEtcdClients adds clients of etcd's API to one plan in six, and to every plan of the etcd
// profile. Each part of the grammar is in about half of those plans, so that it is dense there.
func (d *generator) drawEtcdClients() {
	s, c, e := d.fork("controllers"), &d.p.Clients, &d.p.Etcd
	if s.Below(6) > 0 && d.p.Profile != "etcd" {
		return
	}
	c.Controllers, c.EtcdWatchers = pick(s, 1, 2, 4), pick(s, 1, 2)
	c.EtcdSessions = pick(d.fork("etcd sessions"), 0, 2, 3)
	for _, part := range []*bool{&e.Reads, &e.Writes, &e.Txns, &e.Leases, &e.Locks, &e.Admin} {
		*part = s.Below(2) == 0
	}
	if e.Locks {
		c.Controllers = 4
	}
	// Together the controllers send up to 4, 8 or 16 requests a second.
	e.Pause = Duration(c.Controllers) * pick(s, second, 500*milli, 250*milli)
	if k := &d.p.Node.Knobs; d.p.Profile != "production" && s.Below(2) == 0 {
		// These limits matter only here, so drawKnobs alone would lower them too rarely.
		k.EtcdStreamKeys, k.EtcdUnreservedKeys, k.EtcdFragmentBytes = 2, 2, 200
		e.SlowReads = d.fork("slow reads").Below(2) == 0
		if e.SlowReads {
			k.EtcdTxnKeys = 16 // so that the keys of a Range are deferred too
		}
		if e.Txns {
			k.TxnReadBytes = 256
		}
	}
	if d.p.Profile != "quiet" {
		e.StallPPM, e.RefusalPPM = pick(s, 0, 20_000, 100_000), pick(s, 0, 0, 100_000)
	}
}

// drawCommandClients adds commands from a random subset of the complete grammar to one plan in ten.
func (d *generator) drawCommandClients() {
	if s := d.fork("commands"); s.Below(10) == 0 {
		s.drawCommands()
	}
}

func (d *generator) drawCommands() {
	often, half := func() bool { return d.Below(4) > 0 }, func() bool { return d.Below(2) == 0 }
	c := Commands{
		Keys: pick(d, 2, 4, 4, 8, 24), Operations: pick(d, 3, 6, 12), ValueBytes: pick(d, 0, 0, 100, 1000),
		Conditions: often(), Ranges: often(), RangeOptions: often(), Past: half(), Nesting: half(), Previous: often(),
		Keep: half(), Leases: half(), PrivateLeases: half(), RequestKeys: often(), Sequences: half(), EdgeKeys: half(),
		BulkKeys: half(),
	}
	// The budget of a transaction's reads is tested at its edge: one large value, or two, exceed it
	// slightly. Other keys then matter little, so there are few.
	if s := d.fork("read budget"); d.p.Profile != "production" && s.Below(2) == 0 {
		c.ValueBytes, c.Keys, c.Previous = 400, min(c.Keys, 4), true
		d.p.Node.Knobs.TxnReadBytes = pick[knobs.Knob](s, 400, 400, 450, 800)
	}
	d.p.Clients.Commands = c
	forms := []weight[Form]{
		{PutForm, 6}, {DeleteForm, 2}, {TxnForm, 8}, {GetForm, 1}, {RangeForm, 3}, {RepeatForm, 4}, {CompactForm, 1},
		{InvalidForm, 1}, {KeepValues, 1}, {CompareAll, 1}, {FirstKey, 1}, {DeleteMost, 1},
	}
	always := []Form{PutForm, PutForm, PutForm, TxnForm, TxnForm, TxnForm}
	if c.Previous {
		always = append(always, ListAndSwap, ListAndSwap)
	}
	if c.Leases {
		always = append(always, GrantForm, GrantForm, RevokeForm)
	}
	if c.Leases || c.PrivateLeases {
		forms = append(forms, []weight[Form]{{GrantForm, 1}, {KeepAliveForm, 2}, {RevokeForm, 1}, {LeasesForm, 3}}...)
	}
	if c.RequestKeys || c.Sequences {
		always = append(always, RepeatForm, RepeatForm)
	}
	if c.Sequences {
		always, forms = append(always, OpenForm), append(forms, weight[Form]{CloseForm, 1})
	}
	// The clients of etcd's API rely on the configured limits.
	if d.p.Clients.Controllers+d.p.Clients.EtcdWatchers == 0 && d.p.Etcd == (Etcd{}) && half() {
		forms = append(forms, []weight[Form]{{LimitsForm, 2}, {MemoryForm, 1}, {UpgradeForm, 1}}...)
	}
	bag := append(swarmBag(d, forms), always...)
	// The commands fall into a part of the run, so that leases and request keys outlive several.
	length := min(d.p.Safety, pick(d, 3*second, 8*second, 20*second))
	from := d.duration(0, d.p.Safety-length)
	if c.Leases {
		d.addCommands(from, 2, GrantForm)
	}
	if c.Sequences {
		d.addCommands(from, 1, OpenForm)
	}
	for left := pick(d, 60, 120); left > 0; {
		count := pick(d, 1, 1, 1, 2, 6)
		d.addCommands(from+d.duration(0, length), count, bag...)
		left -= count
	}
	// Invalid requests are many and cheap: none gets past a node's admission control.
	d.addCommands(from+d.duration(0, length), 24, InvalidForm)
	if d.Below(6) == 0 {
		d.addCommands(from+length, 1, LargeTxnForm)
	}
	slices.SortStableFunc(d.p.Operations, func(a, b Operation) int { return cmp.Compare(a.At, b.At) })
}

// addCommands appends count commands that are sent at the same time, each of one of the forms.
func (d *generator) addCommands(at Duration, count int, forms ...Form) {
	number := 0
	for i := range d.p.Operations {
		number = max(number, d.p.Operations[i].Number)
	}
	for i := range count {
		d.p.Operations = append(d.p.Operations, Operation{
			At: at, Client: 1, Do: Command, Form: pick(d, forms...), Seed: d.Below(1_000_000), Number: number + 1 + i,
		})
	}
}
