package httpapi

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
)

// retainingWriter keeps the slices that are written to it, without copying them.
type retainingWriter struct {
	http.ResponseWriter
	written [][]byte
}

func (w *retainingWriter) Write(b []byte) (int, error) {
	w.written = append(w.written, b)
	return len(b), nil
}

// Watchers share the lines of a large batch. A slow watcher still sends those lines when the
// watcher that has encoded them continues with its next batch.
func TestAWatcherDoesNotOverwriteSharedLines(t *testing.T) {
	s := &Server{Service: &service.Service{}}
	s.Leaving = admission.NewBudget("responses", 64<<20, time.Minute, time.Minute)
	w := &retainingWriter{ResponseWriter: httptest.NewRecorder()}
	x := &exchange{s: s, w: w, r: httptest.NewRequest("GET", "/watch", nil)}
	defer x.claim().Close()
	lines := watchEncoder{x: x, q: &watchQuery{}}
	send := func(revision uint64, value string) {
		change := &kv.Change{}
		change.Key, change.Value, change.ModRevision = []byte("k"), []byte(value), revision
		require.True(t, lines.send(&watch.Batch{Revision: revision, Changes: []*kv.Change{change}}))
	}

	send(1, strings.Repeat("v", admission.SmallBytesMax+1))
	shared := w.written[0][:100]
	before := string(shared)
	send(2, "small")
	require.Equal(t, before, string(shared))
}
