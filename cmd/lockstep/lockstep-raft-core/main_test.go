package main

import (
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"

	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
	"github.com/stretchr/testify/assert"
)

const lostAdvice = "restore it as a new cluster, since the engine raft-core can't replace a node"

func TestRefusedCommandsCreateNothing(t *testing.T) {
	c := newCluster(t)
	requireRefusals := func(command string) {
		for _, flag := range []string{
			"--join", "--auto-replace", "--raft-lease-reads", "--raft-tick 4ms", "--peer 4=" + c.address(3, etcdPort),
		} {
			assert.Contains(t, c.run(64, raftCore, command+c.flags(1)+flag), "the engine raft-core")
		}
	}
	requireRefusals("serve")
	requireRefusals("config print")
	for _, args := range []string{"config print --node 1 --data-dir 1", "up --nodes 1", "up --nodes 4"} {
		assert.Contains(t, c.run(64, raftCore, args), "the engine raft-core needs 3 or 5 nodes")
	}
	for _, args := range []string{"sim", "sim shrink 1", "sim likelihood 1"} {
		assert.Contains(t, c.run(64, raftCore, args), "make sim-nodes ENGINE=raft-core")
	}
	c.run(0, raftCore, "config print"+c.flags(1)+"--raft-tick 5ms")
	c.run(0, etcdRaft, "config print"+c.flags(1)+"--raft-tick 4ms --auto-replace")
	assert.Empty(t, must(os.ReadDir(c.dir)))

	requireRefusals("restore file") // it leaves only its mark
	assert.Contains(t, c.run(65, raftCore, "serve"+c.flags(1)), "a restore has not finished")
}

func TestNodesNameTheEngineAndRefuseWhatItLacks(t *testing.T) {
	c := newCluster(t)
	c.start(raftCore, "", 1, 2, 3)
	assert.Contains(t, c.run(0, raftCore, "version"), "raft-core (experimental)")
	assert.Contains(t, c.run(0, etcdRaft, "version --json"), `"engine":"etcd-raft"`)
	assert.Contains(t, c.run(0, etcdRaft, "status"+c.endpoint(1)), "raft-core (experimental)")
	assert.Contains(t, c.run(0, etcdRaft, "status --json"+c.endpoint(1)), `"engine":"raft-core"`)
	assert.Contains(t, call("GET", c.address(1, httpPort)+"/healthz", ""), `"engine":"raft-core"`)
	assert.Contains(t, call("GET", c.address(1, adminPort)+"/", ""), "raft-core (experimental)")
	assert.Regexp(t, "WARN.*experimental.*raft-core", c.log(1))
	for n := 1; n <= 3; n++ {
		for _, args := range []string{
			"member add 4", "member remove 2", "member promote 2", "member replace 2", "transfer-leader",
		} {
			assert.Contains(t, c.run(1, etcdRaft, args+c.endpoint(n)), "lockstep: the engine raft-core has no")
		}
		for _, path := range []string{
			"cluster/member/add", "cluster/member/remove", "cluster/member/promote", "maintenance/transfer-leadership",
		} {
			assert.Regexp(t, "^4.*the engine raft-core has no", call("POST", c.address(n, etcdPort)+"/v3/"+path, "{}"))
		}
	}
	leader := c.await(`\nlockstep_raft_is_leader 1`, c.metrics, 1, 2, 3)
	c.stop(syscall.SIGTERM, leader)
	assert.Zero(t, c.nodes[leader].Wait().Code)
}

func TestWritesSurviveSnapshotsAndKills(t *testing.T) {
	c := newCluster(t)
	const flags = "--raft-snapshot-entries 10 --raft-tail-entries 1 --kv-data-bytes-max 64KiB"
	c.start(raftCore, flags, 1, 2, 3)
	c.stop(syscall.SIGKILL, 3)
	for round := range 25 {
		c.each(1+round%2, "PUT", fmt.Sprint(round), "^20")
	}
	c.start(raftCore, flags, 3)
	c.await(`snapshot_transfers_total{direction="in",result="ok"} [1-9]`, c.metrics, 3)
	c.each(3, "GET", "", "^200 24$")
	for _, name := range strings.Fields(`raft_leader raft_term raft_leader_changes_total raft_commit_index
		raft_applied_index raft_peer_state requests_total proposals_total reads_total kv_keys kv_data_bytes
		write_duration_seconds_count read_duration_seconds_count peer_sent_bytes_total snapshots_total
		log_sync_duration_seconds_count log_written_bytes_total log_append_entries_sum`) {
		c.await(`\nlockstep_`+name+`({.*})? [1-9]`, c.metrics, 1, 2, 3)
	}
	c.await(`raft_peer_lag_entries{.*} 0`, c.metrics, 1, 2, 3)

	c.each(3, "PUT", "last", "^20")
	c.stop(syscall.SIGKILL, 1, 2, 3)
	c.start(raftCore, flags, 1, 2, 3)
	for n := 1; n <= 3; n++ {
		c.each(n, "GET", "", "^200 last$")
	}
	c.each(1, "PUT", strings.Repeat("x", 70_000), "^507")
}

func TestOnlyBackupsCrossEngines(t *testing.T) {
	c := newCluster(t)
	c.start(etcdRaft, "", 1, 2, 3)
	c.each(1, "PUT", "v", "^20")
	for i, step := range []struct{ from, to string }{{etcdRaft, raftCore}, {raftCore, etcdRaft}} {
		c.run(0, step.to, fmt.Sprint("backup online", i, c.endpoint(1)))
		c.stop(syscall.SIGKILL, 1, 2, 3)
		c.run(0, "cp", fmt.Sprint("-R 1 copy", i))
		out := c.run(65, step.to, fmt.Sprint("serve", c.flags(1), "--auto-replace=", step.to == etcdRaft))
		assert.Regexp(t, "(etcd-raft.*raft-core|raft-core.*etcd-raft).*backup and restore", out)
		c.run(1, step.to, fmt.Sprint("restore online", i, c.flags(1)))
		c.run(0, step.from, "wal dump 1")
		assert.NotContains(t, c.run(0, step.from, fmt.Sprint("backup --data-dir 1 offline", i)), "are unknown")
		c.run(0, "diff", fmt.Sprint("-r 1 copy", i))
		c.run(0, "rm", "-r 1 2 3")
		for n := 1; n <= 3; n++ {
			c.run(0, step.to, fmt.Sprint("restore online", i, c.flags(n)))
		}
		c.start(step.to, "", 1, 2, 3)
		c.each(2, "GET", "", "^200 v$")
	}
}

func TestUnlikePeersAreRefused(t *testing.T) {
	c := newCluster(t)
	c.spawn(1, raftCore, "serve"+c.flags(1))
	for i, peer := range []struct{ program, flags, want string }{
		{etcdRaft, "", "(etcd-raft.*raft-core|raft-core.*etcd-raft).*backup and restore"},
		{raftCore, "--cluster other", "belongs to cluster"},
		{raftCore, "--kv-sessions-max 7", "must be identical"},
	} {
		c.spawn(2, peer.program, fmt.Sprint("serve", c.flags(2), peer.flags, " --data-dir other", i))
		c.await(peer.want, c.log, 2)
		c.stop(syscall.SIGKILL, 2)
	}
}

func TestNodeWithoutItsDataExits(t *testing.T) {
	c := newCluster(t)
	c.start(raftCore, "", 1, 2, 3)
	c.stop(syscall.SIGTERM, 3)
	c.run(0, "cp", "-R 3 outdated")
	c.run(0, "cp", "-R 3 damaged")
	c.run(0, "rm", "-r damaged/log")
	c.start(raftCore, "", 3)
	c.each(3, "PUT", "v", "^20")
	c.each(3, "GET", "", "^200 v$")
	c.stop(syscall.SIGTERM, 3)
	for _, dir := range []string{"wiped", "damaged", "outdated"} {
		out := c.run(65, raftCore, "serve"+c.flags(3)+"--data-dir "+dir)
		assert.Contains(t, out, lostAdvice)
		assert.NotRegexp(t, "member replace|be replaced", out+c.log(1)+c.log(2))
	}
	c.await("found a contradiction", c.log, 1, 2)
	assert.NotRegexp(t, "member replace|be replaced", c.run(1, raftCore, "status"+c.endpoint(1)))
	c.run(0, raftCore, "backup file"+c.endpoint(1))
}

func TestUpWithTLS(t *testing.T) {
	c := newCluster(t)
	up := "up --tls"
	for i, name := range []string{"http", "grpc", "peer", "admin", "etcd"} {
		up += fmt.Sprintf(" --%s-port %d", name, c.firstPort+3*i)
	}
	// With the default engine, the second start adds --auto-replace.
	for _, command := range []string{"kv put k v", "kv get k"} {
		c.spawn(0, raftCore, up)
		c.await(`Engine +raft-core \(experimental\)`, c.log, 0)
		assert.NotContains(t, c.log(0), "replace")
		c.run(0, raftCore, command+" --tls-ca data/tls/ca.pem"+c.endpoint(2))
		c.stop(syscall.SIGTERM, 0)
	}
	assert.Contains(t, c.run(65, etcdRaft, up), "was made with the engine raft-core")
	c.run(0, "rm", "-r data/node-3")
	c.spawn(0, raftCore, up)
	c.await("has lost its data.*"+lostAdvice, c.log, 0)
	c.stop(syscall.SIGTERM, 0)
	c.run(0, "rm", "-r data/node-2")
	rescue := strings.Split(c.run(65, raftCore, up), "`")[1]
	c.run(0, raftCore, strings.TrimPrefix(rescue, raftCore))
}
