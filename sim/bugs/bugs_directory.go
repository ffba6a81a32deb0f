package bugs

import "slices"

// directoryBugs are bugs in the rules by which a node distrusts a directory.
func directoryBugs() []Bug {
	return slices.Concat(logEndBugs(), outdatedBugs(), contradictionBugs(), fullDiskBugs())
}

// logEndBugs are bugs in the record of the log's end, and in reading a damaged log.
func logEndBugs() []Bug {
	const file, log = "cluster/storage/log_end.go", "cluster/storage/log.go"
	return []Bug{
		{
			Name:  "cut-log-accepted",
			Title: "a node starts with a log that ends below its recorded end",
			Edits: []Edit{{file, `r.tail.end < want.end:`, `r.tail.end < 0:`}},
		},
		{
			Name:  "missing-segment-accepted",
			Title: "a node starts without its newest segment",
			Edits: []Edit{{file, `case last.seq < want.seq:`, `case last.seq < 1:`}},
		},
		{
			Name:  "lost-end-record-accepted",
			Title: "a node starts without the record of its log's end",
			Edits: []Edit{{log, `s.owner, seq, true`, `s.owner, seq, false`}},
		},
		{
			Name:  "salvage-commits-all",
			Title: "an offline backup takes every intact entry for committed",
			Edits: []Edit{{"cluster/storage/salvage.go", `s.Commit = max(s.Commit, index)`, `s.Commit = s.last().index`}},
		},
		{
			Name:  "end-record-ahead",
			Title: "the record of the log's end names bytes that are not durable",
			Edits: []Edit{{log, `segmentLink{l.current.seq, l.durable}
	s.stats`, `segmentLink{l.current.seq, l.durable + 8}
	s.stats`}},
		},
		{
			Name:  "end-record-created-late",
			Title: "a segment requires the record of the log's end before that exists",
			Edits: []Edit{{"cluster/storage/recovery.go", `	if err := s.openEndRecord(r); err != nil {
		return err
	}
`, ``}, {"cluster/storage/recovery.go", `s.removeSuperseded(r.sequences); err`,
				`errors.Join(s.removeSuperseded(r.sequences), s.openEndRecord(r)); err`}},
		},
	}
}

const crosscheckFile = "cluster/crosscheck.go"

// outdatedBugs are bugs in noticing that a directory has gone back, or has appeared late.
func outdatedBugs() []Bug {
	const progress, applicant = "internal/lib/crosscheck/progress.go", "internal/peering/applicant.go"
	return []Bug{
		{
			Name:  "earlier-term-accepted",
			Title: "a node continues although a peer has recorded a later term of it",
			Edits: []Edit{{progress, `	case p.Commit < earlier.Commit:`, `	case p.Term < earlier.Term:
	case p.Commit < earlier.Commit:`}},
		},
		{
			Name:  "forgotten-entries-accepted",
			Title: "a node continues although a peer has recorded more entries of it in the same term",
			Edits: []Edit{{progress, `	case p.Commit < earlier.Commit:`, `	case p.Term == earlier.Term && p.Vote == earlier.Vote:
	case p.Commit < earlier.Commit:`}},
		},
		{
			Name:  "peer-record-not-loaded",
			Title: "a node forgets in a restart what its peers have reported",
			Edits: []Edit{{crosscheckFile, `e.peer(p.ID).Peer = p`, `e.peer(p.ID).DivergedAt = p.DivergedAt`}},
		},
		{
			Name:  "unsynced-commit-reported",
			Title: "a node reports a commit index that a power loss can take back",
			Edits: []Edit{{crosscheckFile, `Vote: hs.Vote, Commit: hs.Commit}`, `Vote: hs.Vote, Commit: n.commit}`}},
		},
		{
			Name:  "unsynced-entries-reported",
			Title: "a leader reports entries that a power loss can take back",
			Edits: []Edit{{crosscheckFile, `p.Acked = n.log.lastDurable`, `p.Acked = n.log.lastCached()`}},
		},
		{
			Name:  "first-identity-accepted",
			Title: "a node that has served founds its cluster again with its identity from before the founding",
			Edits: []Edit{{"internal/peering/directory.go", `if !absent && !found.Formed && !found.Join {`,
				`if !absent && !found.Formed && found.Join {`}},
		},
		{
			Name:  "unreadable-identity-taken-for-damage",
			Title: "a founding node calls its identity damaged if it fails to read it",
			Edits: []Edit{{"cluster/storage/damage.go", `		return err
	}
	// Another node's log`, `		return &CorruptionError{File: dir, Reason: "unreadable"}
	}
	// Another node's log`}},
		},
		{
			Name:  "late-volume-ignored",
			Title: "an applicant does not notice that its directory has arrived",
			Edits: []Edit{{applicant, `case !now.Moved && *now == *a.first:`, `case now.Moved || *now == *a.first:`}},
		},
		{
			Name:  "changing-directory-replaced",
			Title: "an accepted applicant replaces a directory that has just changed",
			Edits: []Edit{{applicant, `		a.obstacle = errors.New("its data directory is changing")
`, ``}},
		},
	}
}

// contradictionBugs are bugs in what nodes do once the cluster has lost acknowledged writes.
func contradictionBugs() []Bug {
	const samples, earlier = "internal/lib/crosscheck/samples.go", "internal/peering/earlier_cluster.go"
	return []Bug{
		{
			Name:  "diverged-peer-served",
			Title: "nodes exchange Raft messages although they know that their logs differ",
			Edits: []Edit{
				{crosscheckFile, `return p == nil || p.DivergedAt == 0`, `return true`},
				{crosscheckFile, `n.evidence.hasDiverged(m.GetTo()) && !isReport(m)`, `m == nil`},
			},
		},
		{
			Name:  "samples-need-one-index",
			Title: "two logs are compared only at indexes of which both nodes have a sample",
			Edits: []Edit{{samples, `a.Term > b.Term || a.Index == b.Index`, `a.Index == b.Index`}},
		},
		{
			Name:  "reused-term-unnoticed",
			Title: "two logs count as equal if their terms are",
			Edits: []Edit{{samples, `a.Checksum != b.Checksum && `, `a.Checksum == 2 && `}},
		},
		{
			Name:  "second-leader-unnoticed",
			Title: "a leader compares a peer's samples of its own term only with its committed entries",
			Edits: []Edit{{crosscheckFile, `|| s.Index <= n.log.offset {`, `|| s.Index > 0 {`}},
		},
		{
			Name:  "foreign-acknowledgement-counted",
			Title: "a leader counts the acknowledgement of an entry that it does not have",
			Edits: []Edit{{crosscheckFile, `if m.GetReject() || m.GetTerm() != n.term || n.role.State != Leader {`,
				`if m != nil {`}},
		},
		{
			Name:  "divergence-forgotten",
			Title: "a restart clears a contradiction",
			Edits: []Edit{{crosscheckFile, `e.peer(p.ID).Peer = p`, `e.peer(p.ID).Progress = p.Progress`}},
		},
		{
			Name:  "diverged-node-replaced-unasked",
			Title: "a diverged node that is then damaged is replaced without an operator",
			Edits: []Edit{ // either of the two rules prevents the harm
				{"cluster/replacement.go", ` && !n.evidence.hasDiverged(member.ID)`, ``},
				{"cluster/storage/old_files.go", `	o.Keep = o.Keep || hasDiverged(o.FS, o.Dir)
	err := o.checkRoom()`, `	err := o.checkRoom()`},
			},
		},
		{
			Name:  "stopped-founder-restarts",
			Title: "a founder that has stopped for an earlier cluster serves again after a restart",
			Edits: []Edit{{"internal/peering/directory.go", `if origin.Stopped {`, `if origin.Stopped && origin.Kept {`}},
		},
		{
			Name:  "young-founders-continue",
			Title: "several founders serve their empty cluster in sight of a member of the earlier one",
			Edits: []Edit{{earlier, `stops := young || `, `stops := young && `}},
		},
		{
			Name:  "first-founder-stopped",
			Title: "the founders of an empty cluster stop a founder that has the data",
			Edits: []Edit{{earlier, `h.FoundedAt < i.origin.FoundedAt`, `h.FoundedAt != i.origin.FoundedAt`}},
		},
	}
}

// fullDiskBugs are bugs in what applicants and leaders do for lack of disk space.
func fullDiskBugs() []Bug {
	return []Bug{
		{
			Name:  "applicant-without-room",
			Title: "a node applies for its replacement although its disk is full",
			Edits: []Edit{{"internal/peering/applicant.go", `	if a.obstacle != nil {
		h.Application`, `	if a.obstacle != nil && a.agreed {
		h.Application`}},
		},
		{
			Name:  "outdated-directory-deleted",
			Title: "a later replacement deletes the files of an outdated directory",
			Edits: []Edit{{"cluster/storage/old_files.go", `return isKept(fsys, set) })`, `return set == "" })`}},
		},
		{
			Name:  "full-leader-stays",
			Title: "a leader whose disk is full keeps leading, although a quorum has room",
			Edits: []Edit{{"cluster/health.go", `		n.handOverIfDiskFull()
`, ``}},
		},
		{
			Name:  "full-leader-yields-to-minority",
			Title: "a leader whose disk is full hands over although no quorum has room",
			Edits: []Edit{{"cluster/disk_full.go", `return 2*fit > len(voters)`, `return fit > 0`}},
		},
	}
}
