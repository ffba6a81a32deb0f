package replica

import (
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
)

// BackupsMax bounds the concurrent backups, whether they wait for the state machine to be frozen,
// are being written to a file, or are being read by a client. Further ones are refused.
const BackupsMax = 2

// requestBackup refuses the waiting backups whose Request.Owner is in canceled, or all of them if
// the node is stopping. It asks the node to start the oldest remaining backup whose Request.Index
// is applied. Turn calls it last, so that nothing ends that request before the node's Step.
func (r *Replica) requestBackup(canceled []any) {
	applied, asked := r.node.Marks().Applied, false
	r.backups = slices.DeleteFunc(r.backups, func(id uint64) bool {
		switch e := r.requests.get(id); {
		case e == nil: // it has had a response, or its deadline has passed
		case slices.Contains(canceled, e.Owner):
			r.respond(id, e, cluster.Reply{Outcome: cluster.Refused, Reason: cluster.ReasonCanceled})
		case r.stopping:
			r.respond(id, e, cluster.Reply{Outcome: cluster.Refused, Reason: cluster.ReasonStopping})
		default:
			if !asked && applied >= max(e.Index, 1) {
				asked = true
				r.queueEvent(cluster.Event{Kind: cluster.EventBackup, ID: id})
			}
			return false
		}
		return true
	})
}

// respondToBackup responds to the backup request e.BackupID with e.Backup, the frozen state that
// the node has captured for it.
func (r *Replica) respondToBackup(e *cluster.Effects) {
	meta := e.Backup.Meta()
	done := cluster.Reply{Outcome: cluster.Done, Index: meta.Index}
	r.respond(e.BackupID, r.requests.get(e.BackupID), done)
	response := &r.effects.Responses[len(r.effects.Responses)-1]
	response.Snapshot = cluster.SnapshotMark{Index: meta.Index, Term: meta.Term}
	response.Backup = e.Backup
}
