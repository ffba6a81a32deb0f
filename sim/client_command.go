package sim

import "github.com/lockstepdb/lockstep/sim/plan"

func (w *World) addCommandClients() {
	w.checks.model.RepeatedValues = []string{plan.BulkPrefix}
	if w.hasUserClients() {
		w.checks.model.RepeatedValues = []string{""}
	}
}
