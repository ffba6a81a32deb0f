// Command driver-etcd speaks for etcd, through its Go client, in the protocol of docs/chaos-other-stores.md. `lockstep chaos
// --driver etcd` starts it, and so does `--driver lockstep-etcd`, for Lockstep's nodes.
//
// It shares no code with Lockstep: with the main module in its build, etcd would be built with Lockstep's versions of raft and gRPC,
// and would not be the etcd that others run.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"
)

const (
	// answerTimeout bounds an operation. The harness has stopped waiting by then.
	answerTimeout = 5 * time.Second
	// underMax bounds the operations that are under way; more wait in the pipe.
	underMax = 256
	// lineBytesMax bounds a line, as in the format of histories.
	lineBytesMax = 32 << 20
)

// startCommand runs a node. Snapshots are frequent, so that a short run meets them; all that has to do with time is as by default.
const startCommand = `exec %q --name "$NODE" --data-dir "$DIR" --log-level warn \
	--listen-client-urls "http://$LISTEN" --advertise-client-urls "http://$ADDRESS" \
	--listen-peer-urls "http://$PEER_LISTEN" --initial-advertise-peer-urls "http://$PEER_ADDRESS" \
	--initial-cluster "$(echo "$PEERS" | sed 's|=|=http://|g')" --snapshot-count 5000 --snapshot-catchup-entries 500`

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "driver-etcd:", err)
		os.Exit(1)
	}
}

// run introduces the store and answers what is asked until the input ends.
func run(addresses []string) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	out := &answers{to: json.NewEncoder(os.Stdout)}
	err = out.write(map[string]any{"store": "etcd", "revisions": true, "conditions": true, "stale": true, "status": true,
		"start": fmt.Sprintf(startCommand, filepath.Join(filepath.Dir(self), "etcd"))})
	if err != nil || len(addresses) == 0 {
		return err
	}
	s, err := connect(addresses)
	if err != nil {
		return err
	}
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(nil, lineBytesMax)
	under := make(chan struct{}, underMax)
	for lines.Scan() {
		q := &question{}
		if err := json.Unmarshal(lines.Bytes(), q); err != nil {
			return fmt.Errorf("%.200q: %w", lines.Bytes(), err)
		}
		under <- struct{}{}
		go func() {
			defer func() { <-under }()
			ctx, cancel := context.WithTimeout(context.Background(), answerTimeout)
			defer cancel()
			_ = out.write(s.answer(ctx, q)) // the reader is gone: the input ends as well
		}()
	}
	return lines.Err()
}

// answers writes one line at a time.
type answers struct {
	mu sync.Mutex
	to *json.Encoder
}

func (a *answers) write(line map[string]any) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.to.Encode(line)
}
