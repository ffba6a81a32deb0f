package bench

import (
	"context"

	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

// recordingClient records every operation of a client in a history.
type recordingClient struct {
	load.Client
	recorder *linearizability.Recorder
}

// Do records the invocation, executes the operation, and records its outcome. A recorder's error is
// sticky, and is returned when the recorder is closed.
func (t recordingClient) Do(ctx context.Context, o *workload.Operation) load.Answer {
	asked := history.Operation{Client: o.Client, Kind: o.Kind, Key: string(o.Key)}
	if o.Kind == history.Put {
		asked.Value = history.Of(string(o.Value))
	}
	call := t.recorder.Invoke(asked)
	a := t.Client.Do(ctx, o)
	_ = t.recorder.Return(call, a.Result(o.Kind))
	return a
}
