package bugs

// HostBugs returns bugs in package host and in the real file system layer, which the simulator does
// not run. Command chaos/canary tests them on real processes. Bank does not include them.
func HostBugs() []Bug {
	return []Bug{
		{
			Name:  "snapshot-not-restored",
			Title: "a node that starts takes over a snapshot's index without its contents",
			Edits: []Edit{{"cluster/host/recover.go",
				`	r.Membership, r.ConfState, err = cluster.DecodeMembership(meta.Cluster)
`, `	if r.Machine, err = kv.New(machineOptions(&h.config)); err != nil {
		return err
	}
	if _, _, err = r.Machine.Apply(r.Snapshot.Index, nil, nil); err != nil {
		return err
	}
	r.Membership, r.ConfState, err = cluster.DecodeMembership(meta.Cluster)
`}},
		},
		{
			Name:  "acknowledged-before-written",
			Title: "entries are reported as persisted 50 ms before they are written",
			Edits: []Edit{
				{"cluster/host/log_writer.go", `	began := w.host.Now()
`, `	began := w.host.Now()
	w.host.queue.pushEvent(cluster.Event{Kind: cluster.EventPersisted, ID: appends[len(appends)-1].ID})
	time.Sleep(50 * time.Millisecond)
`},
				{"cluster/host/log_writer.go", `	w.host.disk.onAppend()
	persisted := cluster.Event{Kind: cluster.EventPersisted, ID: appends[len(appends)-1].ID, Index: uint64(took)}
	// If more appends are waiting, only wake the event loop instead of running its next iteration
	// on this goroutine, so that the next write starts at once.
	if len(w.wake) > 0 {
		w.host.queue.pushEvent(persisted)
	} else {
		w.host.queue.updateAndTurn(func(i *replica.Inbox) { i.Event(persisted) })
	}
`, `	w.host.disk.onAppend()
`},
			},
		},
		{
			Name:  "sync-does-nothing",
			Title: "the sync of a log file does nothing and says that it worked",
			Edits: []Edit{{"cluster/storage/vfs/os.go", `	err := fdatasync(f.fd)
`, `	var err error
`}},
		},
	}
}
