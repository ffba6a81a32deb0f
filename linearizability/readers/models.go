package readers

import (
	"strings"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// models maps the name of each model to a predicate for the operations that it allows.
var models = map[string]func(*history.Operation) bool{
	"register": func(o *history.Operation) bool { return isRegister(o) && o.Condition.Kind == history.Always },
	"cas-register": func(o *history.Operation) bool {
		return isRegister(o) && (o.Condition.Kind == history.Always || o.Condition.Kind == history.ValueEquals)
	},
	"kv":    func(o *history.Operation) bool { return !o.Kind.Locks() },
	"lock":  func(o *history.Operation) bool { return o.Kind.Locks() },
	"mutex": func(o *history.Operation) bool { return o.Kind.Locks() },
}

// Models lists the names of the models.
var Models = []string{"register", "cas-register", "kv", "lock", "mutex"}

func isRegister(o *history.Operation) bool { return o.Kind == history.Get || o.Kind == history.Put }

// checkModel checks that a history has only operations that the model allows. For the model "mutex"
// it also removes owners and fencing tokens.
func checkModel(h *history.History, model string) error {
	allows, known := models[model]
	if !known {
		return failAt(0, "no model is called %s: name one of %s", quoteShort(model), strings.Join(Models, ", "))
	}
	for i := range h.Operations {
		if o := &h.Operations[i]; !allows(o) {
			return failAt(int(o.Line), "%s is no operation of the model %s", o.Call(), model)
		} else if model == "mutex" { // as in Knossos, any process may release a mutex
			o.Value, o.Revision = history.Absent, 0
		}
	}
	return nil
}
