package plan

import (
	"cmp"
	"slices"

	"github.com/lockstepdb/lockstep/internal/lib/knobs"
)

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
