package bugs

// slowNodeBugs are bugs in how the cluster finds and works around slow nodes.
func slowNodeBugs() []Bug {
	return []Bug{
		{
			Name:  "slow-leader-stays",
			Title: "a leader never hands over for being slow",
			Edits: []Edit{{"cluster/health.go", `		n.handOverIfSlow(v)
`, `		_ = n.handOverIfSlow
`}},
		},
		{
			Name:  "rare-delays-ignored",
			Title: "only delays that occur most of the time count, so that pauses go unnoticed",
			Edits: []Edit{{"cluster/delay_window.go",
				`sorted[windowIntervals-f.intervals()])`,
				`sorted[windowIntervals-mostly.intervals()])`}},
		},
		{
			Name:  "short-burst-hands-over",
			Title: "a leader hands over after a burst of delays that is already over",
			Edits: []Edit{{"cluster/delay_window.go",
				`	lasting := min(slices.Max(w.longest[:recentIntervals]), slices.Max(w.longest[lastingIntervals:]))
`, `	lasting := slices.Max(w.longest[:])
`}},
		},
		{
			Name:  "slow-without-comparison",
			Title: "a delay above the margin counts as slow, even if all nodes have it",
			Edits: []Edit{{"cluster/slow_node.go", `	return nanos > usualNanos+difference
`, `	return nanos > difference-usualNanos
`}},
		},
		{
			Name:  "starvation-blamed-on-link",
			Title: "a node that lacks CPU time is reported for its long round trips",
			Edits: []Edit{{"cluster/slow_node.go",
				`cpuDelayFactor*cpu.Nanos >= worst.Nanos {`,
				`cpu.Nanos >= worst.Nanos {`}},
		},
		{
			Name:  "hand-over-pause-not-shared",
			Title: "the pause after a hand-over binds only the old leader, so that saturation moves leadership around",
			Edits: []Edit{{"cluster/health.go", `		n.health.pause.merge(h.report.pause)
`, `		_ = n.health.pause.merge
`}},
		},
		{
			Name:  "hand-over-pause-runs-fast",
			Title: "nodes adopt each other's countdown of the pause, and so count every interval several times",
			Edits: []Edit{{"cluster/slow_leader.go", `p.number && peer.leftNanos == 0 {`,
				`p.number && peer.leftNanos < p.leftNanos {`}},
		},
		{
			Name:  "hand-over-pause-never-ends",
			Title: "a hand-over that has helped still keeps the next slow leader in place",
			Edits: []Edit{{"cluster/health.go", `		n.endPauseIfProven(v)
`, `		_ = n.endPauseIfProven
`}},
		},
		{
			Name:  "hand-over-proved-by-old-samples",
			Title: "the old leader's delays from before its hand-over prove that it is still slow",
			Edits: []Edit{{"cluster/slow_leader.go",
				`	if since < proofIntervalsMin ||
		leader != p.from && (p.followedIntervals < windowIntervals || n.isSlow(leader)) {`,
				`	if leader != p.from && n.isSlow(leader) {`}},
		},
		{
			Name:  "slow-node-campaigns-first",
			Title: "a slow node campaigns as early as any other",
			Edits: []Edit{{"cluster/node.go",
				`(!n.canLead() || n.defersCampaign())`,
				`!n.canLead()`}},
		},
		{
			Name:  "slow-node-chosen",
			Title: "a transfer without a target may choose a slow node",
			Edits: []Edit{{"cluster/leader_transfer.go",
				`pr.RecentActive && !(avoidSlow && n.isSlow(id))`,
				`pr.RecentActive`}},
		},
		{
			Name:  "slow-node-named-permanently",
			Title: "a node that has recovered stays in the list of slow nodes",
			Edits: []Edit{{"cluster/health.go", `			verdict.intervalsLeft--
`, `			verdict.intervalsLeft = max(1, verdict.intervalsLeft-1)
`}},
		},
		{
			Name:  "slow-disk-needs-reports",
			Title: "a leader with a slow disk stays if a voter runs an older release",
			Edits: []Edit{{"cluster/slow_leader.go", `	if v.isComplete() {
`, `	if !v.isComplete() {
`}},
		},
		{
			Name:  "ignore-slow-nodes-ignored",
			Title: "the setting that ignores slow nodes has no effect",
			Edits: []Edit{{"cluster/health.go", `	if n.config.IgnoreSlowNodes {
`, `	if n.config.IgnoreSlowNodes && n.failed != nil {
`}},
		},
	}
}
