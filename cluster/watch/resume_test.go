package watch

import (
	"errors"
	"testing"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
)

func TestResumeRecognizesAnotherCluster(t *testing.T) {
	own, foreign := [16]byte{1}, [16]byte{2}
	members, removed := []Source{{1, own}}, []uint64{2}
	for name, c := range map[string]struct {
		resume Resume
		newest uint64
		other  bool
	}{
		"a new watch":               {Resume{}, 0, false},
		"a member":                  {Resume{Source{1, own}, 7}, 7, false},
		"a removed member":          {Resume{Source{2, foreign}, 7}, 9, false},
		"a lower revision":          {Resume{Seen: 7}, 6, true},
		"another instance":          {Resume{Source{1, foreign}, 7}, 9, true},
		"an id that was never used": {Resume{Source{3, foreign}, 7}, 9, true},
		"restored":                  {Resume{Source{1, foreign}, 7}, 5 + kv.RestoreGap, false},
		"restored twice alike":      {Resume{Source{1, foreign}, 7 + kv.RestoreGap}, 9 + kv.RestoreGap, true},
	} {
		require.Equal(t, c.other, errors.Is(c.resume.Check(members, removed, c.newest), ErrOtherCluster), name)
	}
}

func FuzzParseSource(f *testing.F) {
	f.Add(Source{7, [16]byte{0xab}}.String())
	f.Add("7-ab")
	f.Add("")
	f.Fuzz(func(t *testing.T, text string) {
		if s, ok := ParseSource(text); ok {
			require.Equal(t, text, s.String())
			require.NotZero(t, s.Node)
		}
	})
}
