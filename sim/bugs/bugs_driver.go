package bugs

// driverBugs are bugs in the code that writes a node's log. The simulator does not run package
// host, so these bugs are planted in its own driver in package sim.
func driverBugs() []Bug {
	return []Bug{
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
