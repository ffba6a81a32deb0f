package bugs

// driverBugs are bugs in the code that drives a node: its disk writes and its admission of peers.
// The simulator does not run package host, so these bugs are planted in its own driver in package
// sim.
func driverBugs() []Bug {
	return []Bug{
		{
			Name:  "lost-disk-accepted",
			Title: "a node that lost its disk is taken for the one that it was, and votes with an empty log",
			Edits: []Edit{
				{"sim/node_handshake.go", `	return p.members.PeerAdmission(p.instance, of)
`, `	if _, member := p.members.Find(of.Node); member {
		return cluster.KnownPeer
	}
	return p.members.PeerAdmission(p.instance, of)
`},
				// In production, package host checks the directory before it starts a node on it.
				{"sim/node_start.go", `	if founding != nil && !p.join {
		id.Formed, id.Founding = true, *founding
	}
`, `	if !p.join {
		var members []cluster.Member
		for _, q := range p.w.processes[:p.w.plan.Nodes] {
			members = append(members, q.member())
		}
		id.Formed = true
		id.Founding, _ = cluster.Founding(members)
	}
`},
			},
		},
		{
			Name: "appends-merged-out-of-order",
			// In production, package host's queue passes the appends to the writer goroutine.
			Title: "of two appends that wait to be written the later one is written first",
			Edits: []Edit{{"sim/node_log_writer.go", `	p.writing, p.queued = p.queued, nil
`, `	p.writing, p.queued = p.queued, nil
	if n := len(p.writing); n > 1 {
		p.writing[n-1], p.writing[n-2] = p.writing[n-2], p.writing[n-1]
	}
`}},
		},
	}
}
