// Command driver-etcd is the chaos harness's client for etcd's API. It uses etcd's clientv3 and
// speaks the protocol of docs/format/driver.md. `lockstep chaos` starts it for `--driver
// etcd`, and for `--driver lockstep-etcd` against Lockstep's nodes.
//
// It shares no code with Lockstep. With the main module in its build, etcd would be built with
// Lockstep's versions of raft and gRPC, and would differ from the etcd that others run.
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
	// requestTimeout bounds an operation. It is only a backstop, because the harness times out
	// earlier.
	requestTimeout = 5 * time.Second
	// inFlightMax limits the concurrent operations. Further requests wait in the pipe.
	inFlightMax = 256
	// lineBytesMax limits the length of a line, as the history format does.
	lineBytesMax = 32 << 20
)

// startCommand starts an etcd node. Snapshots are frequent, so that even a short run exercises
// them. All timeouts keep their defaults.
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

// run prints the introduction line and then serves requests until stdin is closed.
func run(addresses []string) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	out := &responseWriter{to: json.NewEncoder(os.Stdout)}
	err = out.write(map[string]any{"store": "etcd", "revisions": true, "conditions": true, "stale": true,
		"status": true, "start": fmt.Sprintf(startCommand, filepath.Join(filepath.Dir(self), "etcd"))})
	if err != nil || len(addresses) == 0 {
		return err
	}
	s, err := connect(addresses)
	if err != nil {
		return err
	}
	lines := bufio.NewScanner(os.Stdin)
	lines.Buffer(nil, lineBytesMax)
	under := make(chan struct{}, inFlightMax)
	for lines.Scan() {
		q := &request{}
		if err := json.Unmarshal(lines.Bytes(), q); err != nil {
			return fmt.Errorf("%.200q: %w", lines.Bytes(), err)
		}
		under <- struct{}{}
		go func() {
			defer func() { <-under }()
			ctx, cancel := context.WithTimeout(context.Background(), requestTimeout)
			defer cancel()
			_ = out.write(s.handle(ctx, q)) // if the harness has exited, stdin closes too
		}()
	}
	return lines.Err()
}

// responseWriter serializes concurrent writes of JSON lines.
type responseWriter struct {
	mu sync.Mutex
	to *json.Encoder
}

func (a *responseWriter) write(line map[string]any) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.to.Encode(line)
}
