package bugs

import "slices"

// replacementBugs are bugs in the replacement of a node that has lost its state.
func replacementBugs() []Bug { return slices.Concat(successorBugs(), applicantBugs(), setAsideBugs()) }

// successorBugs are bugs in the leader's steps.
func successorBugs() []Bug {
	const file = "cluster/replacement.go"
	return []Bug{
		{
			Name:  "successor-added-at-once",
			Title: "a leader adds an applicant without observing the member's silence",
			Edits: []Edit{{file, ` || n.silentTicks(member.ID) < wait {`, ` {`}},
		},
		{
			Name:  "silence-since-quorum-check",
			Title: "a member counts as silent as soon as raft's quorum check has forgotten its responses",
			Edits: []Edit{{file, `n.silentTicks(member) < uint64(n.config.ElectionTicks)`, `n.silentTicks(member) == 0`}},
		},
		{
			Name:  "response-erased-by-quorum-check",
			Title: "a response in the last tick before raft's quorum check does not count",
			Edits: []Edit{{"cluster/tick.go", `	n.noteActiveMembers()
	n.raw.Tick()
`, `	n.raw.Tick()
	n.noteActiveMembers()
`}},
			Seldom: true,
		},
		{
			Name:  "responding-member-marked-lost",
			Title: "a request to replace a member that responds is accepted",
			Edits: []Edit{{file, `	case n.isResponding(member.ID):
		n.refuse(id, ReasonBehind)
`, ``}},
		},
		{
			Name:  "successor-added-unasked",
			Title: "a leader adds an applicant that needs an operator's request without one",
			Edits: []Edit{{file, ` || !automatic && !member.IsBeingReplaced()`, ` || !automatic && !found`}},
		},
		{
			Name:  "successor-added-before-switch",
			Title: "a leader adds a successor to a state that an older release may have to read",
			Edits: []Edit{{file, `	if n.machine.Version() < ReplacementVersion {
`, `	if n.machine.Version() < 1 {
`}},
		},
		{
			Name:  "automatic-replacement-switches",
			Title: "an applicant makes the leader switch the format version without an operator",
			Edits: []Edit{{file, `		return MemberChange{}, false
	}
	wait :=`, `		if n.proposals.leaderCommandTerm != n.term && n.outdatedMembers(ReplacementVersion) == nil {
			n.proposeOwnCommand(n.upgradeTo(ReplacementVersion))
		}
		return MemberChange{}, false
	}
	wait :=`}},
		},
		{
			Name:  "replacement-switches-despite-older-member",
			Title: "the switch for a replacement ignores the members of an older release",
			Edits: []Edit{{file, `exempt := id == lost ||`, `exempt := id != n.config.ID ||`}},
		},
		{
			Name:  "switch-waits-for-lost-member",
			Title: "the switch for a replacement waits for a report of the member that is lost",
			Edits: []Edit{{file, `if !exempt && (slices.Contains(outdated, id) ||`,
				`if slices.Contains(outdated, id) || !exempt && (`}},
		},
		{
			Name:  "predecessor-removed-early",
			Title: "a leader removes a member before its successor has caught up",
			Edits: []Edit{{file, `case added && n.hasCaughtUp(successor.ID) &&`, `case added &&`}},
		},
		{
			Name:  "successor-promoted-early",
			Title: "a leader promotes a successor that has not acknowledged its predecessor's removal",
			Edits: []Edit{{file, ` && !member.Lost && n.hasCaughtUp(member.ID) {`, ` && !member.Lost {`}},
		},
		{
			Name:  "returned-member-stays-lost",
			Title: "a member keeps its mark as lost after its directory has returned",
			Edits: []Edit{{file, `		case returned:
			return MemberChange{Kind: cancelReplace, Member: Member{ID: member.ID}}, true
`, ``}},
		},
		{
			Name:  "returned-member-keeps-successor",
			Title: "the successor stays a learner after its predecessor's directory has returned",
			Edits: []Edit{{file, `		case returned && added:
			return MemberChange{Kind: Remove, Member: Member{ID: successor.ID}}, true
`, ``}},
		},
		{
			Name:  "silent-successor-not-superseded",
			Title: "a successor that has lost its directory blocks the next applicant",
			Edits: []Edit{{file, `if n.silentTicks(earlier.ID) < wait {`, `if earlier.Learner {`}},
		},
		{
			Name:  "replaced-learner-promoted",
			Title: "the successor of a learner becomes a voter",
			Edits: []Edit{{"cluster/replacement_marks.go", `!predecessor.Learner || predecessor.BecomesVoter`, `true`}},
		},
		{
			Name:  "second-successor-stays-learner",
			Title: "a node that is lost again before its promotion never votes again",
			Edits: []Edit{{"cluster/replacement_marks.go", ` || predecessor.BecomesVoter,`, `,`}},
		},
		{
			Name:  "snapshot-lacks-promotion-mark",
			Title: "a snapshot does not record that a successor is to be promoted",
			Edits: []Edit{{"cluster/replacement_marks.go", `			marks |= markBecomesVoter
`, `			marks |= 0
`}},
		},
		{
			Name:  "removed-node-keeps-successor",
			Title: "the successor of a member that an operator removes inherits its number",
			Edits: []Edit{{"cluster/membership.go", `c.Kind == Remove && hasSuccessor:`, `c.Kind == Remove && hasSuccessor && false:`}},
		},
		{
			Name:  "successor-ready-before-it-votes",
			Title: "a successor is ready while it is still a learner, so that a rollout continues",
			Edits: []Edit{{"cluster/readiness.go", `own.isUnfinishedSuccessor() {`, `own.Predecessor != 0 && own.Lost {`}},
		},
		{
			Name:  "status-shows-raft-id",
			Title: "the status names a leader that is a successor by its raft id",
			Edits: []Edit{{"cluster/status_by_number.go", `NodeNumber(s.ID), NodeNumber(s.Role.Leader)`,
				`NodeNumber(s.ID), s.Role.Leader`}},
		},
	}
}

// applicantBugs are bugs of the node that has lost its state, and in its handshakes.
func applicantBugs() []Bug {
	const file, causes = "internal/peering/applicant.go", "internal/peering/lost_state.go"
	return []Bug{
		{
			Name:  "files-moved-before-agreement",
			Title: "an applicant sets its files aside as soon as a peer addresses it by its id",
			Edits: []Edit{{file, ` && h.TargetInstance == a.own.Instance
`, `
`}},
		},
		{
			Name:  "outdated-directory-replaced-unasked",
			Title: "with the setting, a directory that may be the only good copy is replaced without an operator",
			Edits: []Edit{{file, `a.waits && a.cause != CauseOutdated`, `a.waits`}},
		},
		{
			Name:  "replaced-without-the-setting",
			Title: "a node asks for its own replacement although the setting is off",
			Edits: []Edit{{file, `return a.waits && a.cause`, `return a.cause`}},
		},
		{
			Name:  "applicant-ignores-request",
			Title: "without the setting, an applicant does not learn that an operator has asked for it",
			Edits: []Edit{{file, `	case a.waits || a.isReported(TargetLost):
`, `	case !a.waits && a.isReported(TargetLost):
		return ErrNotRequested
	case a.waits:
`}},
		},
		{
			Name:   "applicant-exits-before-dial",
			Title:  "an applicant whose configured peers are gone exits before the leader can dial it",
			Edits:  []Edit{{file, `case a.round > silentRoundsMax ||`, `case a.round > 0 ||`}},
			Seldom: true,
		},
		{
			Name:  "applicant-keeps-used-id",
			Title: "an applicant whose random id a member has waits permanently",
			Edits: []Edit{{file, `	case a.isReported(TargetIDUsed):
		return ErrIDUsed
`, ``}},
		},
		{
			Name:  "greeting-counts-as-application",
			Title: "a process that dials the leader is taken for an applicant, wherever it runs",
			Edits: []Edit{{"internal/peering/handshake.go", `		own.Application = ApplicationInquiry
`, `		own.Application = max(own.Application, ApplicationInquiry)
`}},
		},
		{
			Name:  "replaced-node-taken-for-removed",
			Title: "a node that was replaced once is reported as removed, since its first id is",
			Edits: []Edit{{"internal/peering/identity.go", `case !found && slices.Contains(i.membership.Removed, number):`,
				`case slices.Contains(i.membership.Removed, number):`}},
		},
		{
			Name:  "io-error-taken-for-damage",
			Title: "an I/O error at the start counts as damage to the directory",
			Edits: []Edit{{causes, `case storage.IsDamage(err):`, `case storage.IsDamage(err), is[*storage.FailedError](err):`}},
		},
		{
			Name:  "lost-entries-taken-for-damage",
			Title: "an intact directory that lacks acknowledged entries counts as damaged",
			Edits: []Edit{{"cluster/storage/damage.go", ` && !IsLostEntries(err)`, ``}},
		},
		{
			Name:  "expelled-directory-taken-for-absent",
			Title: "a directory that the peers refuse counts as empty",
			Edits: []Edit{{causes, `refusal != nil && id.isEmpty() &&`, `refusal != nil &&`}},
		},
		{
			Name:  "removed-node-applies",
			Title: "a node that an operator has removed waits for a replacement instead of exiting",
			Edits: []Edit{{causes, `refusal.Text == numberRemovedText:`, `refusal.Text == "":`}},
		},
		{
			Name:  "marked-directory-founds",
			Title: "a node that is known to have lost its state founds a cluster",
			Edits: []Edit{{"internal/peering/directory.go", `		case lost:`, `		case lost && want.Join:`}},
		},
	}
}

// setAsideBugs are bugs in moving a replaced node's files.
func setAsideBugs() []Bug {
	const file = "cluster/storage/set_aside.go"
	return []Bug{
		{
			Name:  "damaged-directory-deleted",
			Title: "the files of a replaced node are deleted instead of kept",
			Edits: []Edit{{file, `if interrupted || o.Keep || hasHeldData(fsys, dir) {`, `if interrupted || o.Keep {`}},
		},
		{
			Name:  "interrupted-move-begins-anew",
			Title: "after a crash the remaining files move to another subdirectory than the first ones",
			Edits: []Edit{{file, `	return newest, true, nil`, `	return next, true, nil`}},
		},
		{
			Name:  "identity-moved-last",
			Title: "the identity file moves last, so that a partly emptied directory opens",
			Edits: []Edit{{file, `	for _, name := range slices.DeleteFunc(files, isTemp) {`,
				`	for _, name := range slices.Backward(slices.DeleteFunc(files, isTemp)) {`}},
		},
	}
}
