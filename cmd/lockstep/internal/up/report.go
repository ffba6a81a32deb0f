package up

import (
	"encoding/json"
	"fmt"
	"io"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/certs"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/quote"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/process"
)

// reporter is where the user sees what happens.
type reporter interface {
	// printWaiting is called now and then until ready.
	printWaiting(forWhom []string)
	printReady(p clusterPlan, leader uint64)
	printEvent(e event)
}

// jsonReporter prints one line when ready and one for each event after that.
type jsonReporter struct {
	out         io.Writer
	started     bool
	earlyEvents []event // before ready, which is to be the first line
}

func (r *jsonReporter) printWaiting([]string) {}

func (r *jsonReporter) printReady(p clusterPlan, leader uint64) {
	r.printLine(struct {
		Nodes  []plannedNode `json:"nodes"`
		Leader uint64        `json:"leader"`
	}{p.Nodes, leader})
	r.started = true
	for _, e := range r.earlyEvents {
		r.printLine(e)
	}
	r.earlyEvents = nil
}

// earlyEventsMax bounds the events kept until the first line: a node that dies every two seconds is told often enough.
const earlyEventsMax = 1000

func (r *jsonReporter) printEvent(e event) {
	switch {
	case r.started:
		r.printLine(e)
	case len(r.earlyEvents) < earlyEventsMax:
		r.earlyEvents = append(r.earlyEvents, e)
	}
}

func (r *jsonReporter) printLine(v any) {
	_ = json.NewEncoder(r.out).Encode(v) // the cluster runs on without a reader
}

// textReporter prints for people.
type textReporter struct {
	out        io.Writer
	restart    bool
	command    string // how the user calls this binary
	dots       bool   // a line of dots is open
	waitingFor string
}

func (r *textReporter) printWaiting(forWhom []string) {
	who := strings.Join(forWhom, ", ")
	if who != r.waitingFor {
		r.endDots()
		fmt.Fprintf(r.out, "waiting for %s ", who)
		r.waitingFor, r.dots = who, true
	}
	fmt.Fprint(r.out, ".")
}

func (r *textReporter) endDots() {
	if r.dots {
		fmt.Fprintln(r.out)
	}
	r.dots = false
}

func (r *textReporter) printEvent(e event) {
	r.endDots()
	r.waitingFor = ""
	fmt.Fprintf(r.out, "%s  %s\n", e.Time.Format("15:04:05"), e.describe())
}

func (e event) describe() string {
	after := (time.Duration(e.AfterMillis) * time.Millisecond).Round(100 * time.Millisecond)
	switch e.Kind {
	case eventLeader:
		return fmt.Sprintf("node %d leads (term %d)", e.Node, e.Term)
	case eventNoLeader:
		return "no leader: " + e.Reason
	case eventStarted:
		return fmt.Sprintf("node %d started again (pid %d)", e.Node, e.PID)
	case eventDown:
		return fmt.Sprintf("node %d down (pid %d): %s", e.Node, e.PID, e.Reason)
	case eventBack:
		return fmt.Sprintf("node %d back after %v", e.Node, after)
	case eventNotReady:
		return fmt.Sprintf("node %d not ready: %s", e.Node, e.Reason)
	case eventReady:
		return fmt.Sprintf("node %d ready again after %v", e.Node, after)
	case eventGivenUp:
		return fmt.Sprintf("node %d is not started again: %s", e.Node, e.Reason)
	case eventStopping:
		return "stopping all nodes"
	case eventStopped:
		return "stopped; the data stays"
	}
	return string(e.Kind)
}

func (r *textReporter) printReady(p clusterPlan, _ uint64) {
	r.endDots()
	var b strings.Builder // one Write, so that it is never torn
	fmt.Fprintf(&b, "\nLockstep cluster %s: %s, data in %s\n\n", p.Cluster, human.Count(len(p.Nodes), "node"), p.Dir)
	t := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	fmt.Fprintln(t, "NODE\tROLE\tPID\tHTTP\tGRPC\tPEER\tADMIN\tLOG\tETCD")
	for _, n := range p.Nodes {
		pid := "-"
		if n.PID != 0 {
			pid = strconv.Itoa(n.PID)
		}
		fmt.Fprintf(t, "%d\t%s\t%s\t%s://%s\t%s\t%s\thttp://%s\t%s\t%s\n", n.ID, n.Role, pid, p.scheme(), n.HTTP, n.GRPC, n.Peer, n.Admin, logName(n.Dir), n.Etcd)
	}
	t.Flush()
	b.WriteString(r.formatExamples(p.runningNodes()))
	fmt.Fprint(r.out, b.String())
}

// formatDroppedEvent is the line of JSON that replaces lines which were not read.
func formatDroppedEvent(dropped uint64) []byte {
	line, _ := json.Marshal(event{Time: time.Now(), Kind: eventDropped, Lines: dropped}) // an Event always has a JSON form
	return append(line, '\n')
}

// formatExamples are lines to copy; a test runs them as they stand.
func (r *textReporter) formatExamples(p clusterPlan) string {
	first, last := p.Nodes[0], p.Nodes[len(p.Nodes)-1]
	var b strings.Builder
	fmt.Fprintf(&b, "\nTry:\n")
	curl, grpcurl, ca := "", "-plaintext", ""
	if p.TLS {
		file := quote.Word(certs.CAFile(p.tlsDir()))
		curl, grpcurl, ca = " --cacert "+file, "-cacert "+file, " --tls-ca "+file
	}
	fmt.Fprintf(&b, "  curl%s -X PUT --data-binary 'hello' %s://%s/v1/greeting\n", curl, p.scheme(), last.HTTP)
	fmt.Fprintf(&b, "  curl%s -i %s://%s/v1/greeting\n", curl, p.scheme(), first.HTTP)
	fmt.Fprintf(&b, "  %s kv get greeting%s%s\n", r.command, endpointFlag(p), ca)
	fmt.Fprintf(&b, "  %s status%s%s\n", r.command, endpointFlag(p), ca)
	fmt.Fprintf(&b, "  grpcurl %s -d '{\"key\":\"Z3JlZXRpbmc=\"}' %s lockstep.kv.v1.KV/Get\n", grpcurl, first.GRPC)
	fmt.Fprintf(&b, "\nKill a node and read again:\n")
	for _, n := range p.Nodes {
		fmt.Fprintf(&b, "  kill -9 %d    # node %d\n", n.PID, n.ID)
	}
	then := "It comes back by itself. "
	if !r.restart {
		then = ""
	}
	fmt.Fprintf(&b, "\n%sCtrl-C stops all; the next start finds the data again.\n\n", then)
	return b.String()
}

// endpointFlag names the nodes when client commands would not find them by default.
func endpointFlag(p clusterPlan) string {
	addresses := make([]string, len(p.Nodes))
	for i, n := range p.Nodes {
		addresses[i] = n.GRPC
	}
	if addresses[0] == process.Loopback(defaultPorts.GRPC) {
		return ""
	}
	return " --endpoint " + strings.Join(addresses, ",")
}
