package validate

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"helm.sh/helm/v4/pkg/chart/common"
	chartutil "helm.sh/helm/v4/pkg/chart/common/util"
	"helm.sh/helm/v4/pkg/engine"
	"helm.sh/helm/v4/pkg/strvals"
)

// operator follows docs/deployment-kubernetes.md with the chart, on a simulated Kubernetes.
type operator struct {
	*kube
	values   map[string]any // of the release, as --reset-then-reuse-values keeps them
	revision int
	replaced map[int]int // the number of each pod's node, unless that is its ordinal
	number   string      // NUMBER in the steps
}

// helm upgrades the release, or says why the chart refuses that.
func (o *operator) helm(set string) error {
	values, err := strvals.Parse(set)
	require.NoError(o.t, err)
	values = chartutil.CoalesceTables(values, o.values)
	chart := loadChart(o.t, "../helm/lockstep")
	all, err := chartutil.ToRenderValues(chart, values,
		common.ReleaseOptions{Name: "lockstep", Namespace: "lockstep", Revision: o.revision + 1,
			IsInstall: o.revision == 0, IsUpgrade: o.revision > 0}, nil)
	require.NoError(o.t, err)
	live := running{}
	if o.set != nil {
		set := o.set.DeepCopy()
		o.mu.Lock()
		for _, p := range o.pods {
			if p.ready {
				set.Status.ReadyReplicas++
			}
		}
		o.mu.Unlock()
		live.sets = append(live.sets, set)
	}
	files, err := engine.RenderWithClientProvider(chart, all, live)
	if err != nil {
		return err
	}
	o.values, o.revision = values, o.revision+1
	o.apply(manifests(o.t, files))
	return nil
}

var continued = regexp.MustCompile(`\\\n\s+`)

// follow does what a section of the page says.
func (o *operator) follow(heading string) {
	o.t.Helper()
	page, err := os.ReadFile("../../docs/deployment-kubernetes.md")
	require.NoError(o.t, err)
	_, section, found := strings.Cut(string(page), "\n## "+heading+"\n")
	require.True(o.t, found, heading)
	section, _, _ = strings.Cut(section, "\n## ")
	steps := 0
	for line := range strings.Lines(continued.ReplaceAllString(section, "")) {
		if step, ok := strings.CutPrefix(line, "    "); ok {
			step, comment, _ := strings.Cut(step, " # ")
			o.do(strings.Fields(strings.ReplaceAll(step, "NUMBER", o.number)), comment)
			steps++
		}
	}
	require.NotZero(o.t, steps)
}

func (o *operator) do(words []string, comment string) {
	o.t.Helper()
	step := strings.Join(words, " ")
	o.t.Log(step)
	number := func(word string) int {
		n, err := strconv.Atoi(word[strings.LastIndex(word, "-")+1:])
		require.NoError(o.t, err, step)
		return n
	}
	switch {
	case strings.HasPrefix(step, "upgrade --set "):
		// another one each time
		err := o.helm(strings.Replace(words[2], "v0.2.0", fmt.Sprint("v0.2.", o.revision), 1))
		if strings.HasPrefix(comment, "refused") {
			require.Error(o.t, err)
			o.number = regexp.MustCompile(`--set confirm=(\d+)`).FindStringSubmatch(err.Error())[1]
			return
		}
		require.NoError(o.t, err)
	case step == "k get pods", strings.HasPrefix(step, "k rollout status "):
		o.eventually(step, o.settled)
	case strings.HasPrefix(step, "k exec "):
		ctx, cancel := context.WithTimeout(o.t.Context(), patience)
		defer cancel()
		var out bytes.Buffer
		require.NoError(o.t, o.run(ctx, o.pod(number(words[2])), &out, words[5:]...), "%s", &out)
	case strings.HasPrefix(step, "k delete pvc "):
		o.mu.Lock()
		o.lost[number(words[3])] = true
		o.mu.Unlock()
	case strings.HasPrefix(step, "k delete pod "):
		old := o.pod(number(words[3]))
		o.mu.Lock()
		o.terminate(old)
		o.mu.Unlock()
		o.eventually(step, func() bool { return o.pods[old.number] != old })
	case strings.HasPrefix(step, "kubectl drain "):
		for _, n := range []int{1, 2, 3} { // one machine after the other
			old := o.pod(n)
			for deadline := time.Now().Add(patience); o.evict(n) != nil; time.Sleep(100 * time.Millisecond) {
				require.True(o.t, time.Now().Before(deadline), step)
			}
			o.eventually(step, func() bool { return o.pods[n] != old })
		}
		o.eventually("the last pod is back", o.settled)
	default:
		require.Fail(o.t, "the test does not know this step", step)
	}
}

// loseVolume restarts a pod on an empty volume.
func (o *operator) loseVolume(n int) {
	o.do(strings.Fields(fmt.Sprint("k delete pvc data-lockstep-", n)), "")
	o.do(strings.Fields(fmt.Sprint("k delete pod lockstep-", n)), "")
}

// checkVoters verifies that every pod is a voter, and that there is no other member.
func (o *operator) checkVoters(step string) {
	o.t.Helper()
	type member struct {
		Node    int
		Learner bool
	}
	var want []member
	for n := 1; n <= int(*o.set.Spec.Replicas); n++ {
		want = append(want, member{Node: cmp.Or(o.replaced[n], n)})
	}
	require.EventuallyWithT(o.t, func(t *assert.CollectT) {
		var out bytes.Buffer
		require.NoError(t, o.run(o.t.Context(), o.pod(1), &out, "member", "list", "--json"))
		var list struct{ Members []member }
		require.NoError(t, json.Unmarshal(out.Bytes(), &list))
		require.ElementsMatch(t, want, list.Members)
	}, patience, 100*time.Millisecond, step)
}

// checkNoPeerIsIgnored verifies that a step has left no warning about any pod's setting peers.
func (o *operator) checkNoPeerIsIgnored(step string) {
	o.t.Helper()
	require.EventuallyWithT(o.t, func(t *assert.CollectT) {
		var out bytes.Buffer
		require.NoError(t, o.run(o.t.Context(), o.pod(1), &out, "status", "--json"))
		require.Equal(t, int(*o.set.Spec.Replicas), strings.Count(out.String(), `"ready":true`))
		require.NotContains(t, out.String(), "The setting peers")
	}, patience, 100*time.Millisecond, step)
}

// writer writes new keys through the service for clients, one after the other, each until it is
// done.
type writer struct {
	kube   *kube
	client http.Client
	stop   context.CancelFunc
	done   sync.WaitGroup

	mu      sync.Mutex
	written int
	// by what was done at the time: attempts that failed, and milliseconds of the slowest write
	failed, longest map[string]int
	during          string
}

func startWriter(k *kube) *writer {
	w := &writer{
		kube: k, client: http.Client{Timeout: 10 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}},
		failed: map[string]int{}, longest: map[string]int{},
	}
	ctx, stop := context.WithCancel(context.Background())
	w.stop = stop
	w.done.Go(func() {
		for turn := 0; ctx.Err() == nil; time.Sleep(10 * time.Millisecond) {
			began, failed := time.Now(), 0
			for ; w.ask(http.MethodPut, w.written, turn) != fmt.Sprint("value-", w.written) &&
				ctx.Err() == nil; turn++ {
				failed++
				time.Sleep(10 * time.Millisecond)
			}
			w.mu.Lock()
			if ctx.Err() == nil {
				w.written++
				w.failed[w.during] += failed
				w.longest[w.during] = max(w.longest[w.during], int(time.Since(began).Milliseconds()))
			}
			w.mu.Unlock()
			turn++
		}
	})
	return w
}

// ask writes or reads a key at one of the ready pods, and returns its value; empty if that failed.
func (w *writer) ask(method string, key, turn int) string {
	var ready []int
	w.kube.mu.Lock()
	for n := 1; n < 10; n++ {
		if p := w.kube.pods[n]; p != nil && p.ready && !p.terminating {
			ready = append(ready, n)
		}
	}
	w.kube.mu.Unlock()
	if len(ready) == 0 {
		return ""
	}
	value := fmt.Sprint("value-", key)
	r, err := http.NewRequest(method, fmt.Sprintf("http://%s:8081/v1/key-%d",
		w.kube.address(ready[turn%len(ready)]), key), nil)
	require.NoError(w.kube.t, err)
	if method == http.MethodPut {
		r.Body, r.ContentLength = io.NopCloser(strings.NewReader(value)), int64(len(value))
	}
	answer, err := w.client.Do(r)
	if err != nil {
		return ""
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	switch {
	case err != nil || answer.StatusCode/100 != 2:
		return ""
	case method == http.MethodPut:
		return value
	}
	return string(text)
}

// The page describes most of a restore without commands. This test is not parallel, since the
// simulated clusters of one process have the same addresses.
func TestEachRestoreBeginsAboveTheOneBefore(t *testing.T) {
	if testing.Short() {
		t.Skip("it builds and runs real nodes; leave -short out")
	}
	o := &operator{kube: newKube(t)}
	require.NoError(t, o.helm("image.tag=v0.1.0"))
	o.eventually("the cluster serves", o.settled)
	run := func(n int, args ...string) string {
		var out bytes.Buffer
		require.NoError(t, o.run(t.Context(), o.pod(n), &out, args...), "%s", &out)
		return out.String()
	}
	put := func(value string) uint64 {
		var result struct{ Revision uint64 }
		require.NoError(t, json.Unmarshal([]byte(run(1, "kv", "put", "key", value, "--json", "--timeout", "1m")), &result))
		return result.Revision
	}
	backup := filepath.Join(t.TempDir(), "backup")
	put("saved")
	run(1, "backup", backup)
	earlier := put("lost")
	require.NoError(t, o.helm("joined=1,replaced.4=104"))
	o.eventually("the added pod exists", func() bool { return o.pods[4] != nil })
	o.follow("Restore a backup")
	for range 2 {
		o.pending.Store(true)
		for n := 1; n <= 3; n++ {
			o.loseVolume(n)
			o.eventually("the pod has an empty volume", func() bool { return o.pods[n] != nil })
			run(n, "restore", backup)
		}
		o.pending.Store(false)
		o.eventually("the restored cluster serves", o.settled)
		o.checkVoters("restore")
		for n := 1; n <= 3; n++ {
			require.Equal(t, "saved", strings.TrimSpace(run(n, "kv", "get", "key", "--timeout", "1m")))
		}
		revision := put("lost")
		require.Greater(t, revision, earlier)
		earlier = revision
	}
}

// The page's steps keep the cluster serving, and no acknowledged write is lost.
func TestTheStepsOfThePage(t *testing.T) {
	if testing.Short() {
		t.Skip("it runs real nodes for some minutes; leave -short out")
	}
	t.Parallel()
	o := &operator{kube: newKube(t)}
	require.NoError(t, o.helm("image.tag=v0.1.0"))
	o.eventually("the cluster serves", o.settled)
	w := startWriter(o.kube)
	defer func() { w.stop(); w.done.Wait() }()
	during := func(what string, do func()) {
		w.mu.Lock()
		w.during = what
		before := w.written
		w.mu.Unlock()
		do()
		o.eventually(what+": all pods are ready", o.settled)
		o.checkVoters(what)
		o.checkClientURLs(what)
		o.checkNoPeerIsIgnored(what)
		// a write that begins now is done
		for deadline := time.Now().Add(patience); ; time.Sleep(10 * time.Millisecond) {
			w.mu.Lock()
			now, failed, longest := w.written, w.failed[what], w.longest[what]
			w.mu.Unlock()
			if now > before+1 {
				t.Logf("%s: %d writes, %d attempts failed and were repeated, the slowest write took %d ms",
					what, now-before, failed, longest)
				return
			}
			require.True(t, time.Now().Before(deadline), "%s: writes are not done any more", what)
		}
	}
	during("Serve etcd's API", func() { o.follow("Serve etcd's API") })
	during("Upgrade", func() { o.follow("Upgrade") })
	during("Drain", func() { o.follow("Drain a machine") })
	during("Add", func() { o.follow("Add a node") })
	during("Remove", func() { o.follow("Remove a node") })
	during("Replace", func() {
		o.pending.Store(true)
		defer o.pending.Store(false)
		o.follow("Replace a node that lost its disk")
		o.eventually("the pod has an empty volume", func() bool { return o.pods[2] != nil })
		require.ErrorIs(t, o.evict(3), errBudget, "two of three would be away")
		require.ErrorContains(t, o.helm("image.tag=v0.3.0"), "2 of 3 pods are ready")
	})
	during("Upgrade during which a volume is lost", func() {
		o.mu.Lock()
		o.lost[3] = true
		o.mu.Unlock()
		o.follow("Upgrade")
	})
	during("Drain with a replaced node", func() { o.follow("Drain a machine") })
	during("Add under another number", func() {
		o.replaced = map[int]int{4: 104}
		require.NoError(t, o.helm("joined=1,replaced.4=104"))
		o.do(strings.Fields("k exec lockstep-1 -- /lockstep member add 104 --peer "+o.address(4)+":16801"), "")
	})
	during("That node loses its volume", func() { o.loseVolume(4) })

	w.stop()
	w.done.Wait()
	for key := range w.written {
		for turn := 0; w.ask(http.MethodGet, key, turn) != fmt.Sprint("value-", key); turn++ {
			require.Less(t, turn, 100, "key %d of %d is lost", key, w.written)
			time.Sleep(50 * time.Millisecond)
		}
	}
}

// The chart lists only the initial node as a peer, so LOCKSTEP_JOINED must keep that node from
// founding a second cluster. This test is not parallel, like the one of restores.
func TestAClusterGrowsFromOneNode(t *testing.T) {
	if testing.Short() {
		t.Skip("it builds and runs real nodes; leave -short out")
	}
	o := &operator{kube: newKube(t)}
	require.NoError(t, o.helm("image.tag=v0.1.0,nodes=1"))
	o.eventually("the cluster serves", o.settled)
	lockstep := func(args string) { o.do(strings.Fields("k exec lockstep-1 -- /lockstep "+args), "") }
	add := func(n int) string { return fmt.Sprintf("member add %d --peer %s:16801", n, o.address(n)) }
	lockstep("kv put key value --timeout 1m")
	require.NoError(t, o.helm("joined=2"))
	var out bytes.Buffer
	require.Error(t, o.run(t.Context(), o.pod(1), &out, strings.Fields(add(2))...))
	require.Contains(t, out.String(), "in Kubernetes, delete its pod")

	o.do(strings.Fields("k delete pod lockstep-1"), "")
	o.eventually("the pod is back", func() bool { return o.pods[1] != nil && o.pods[1].ready })
	lockstep(add(2))
	lockstep(add(3))
	o.checkVoters("growth")

	o.loseVolume(1)
	o.eventually("the node is replaced", o.settled)
	o.checkVoters("replacement")
	lockstep("kv get key --timeout 1m")
}
