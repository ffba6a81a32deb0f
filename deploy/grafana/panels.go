package main

import "fmt"

type row struct {
	title  string
	panels []panel
}

type panel struct {
	title, unit string
	description string // shown as the title's tooltip
	queries     []query
}

type query struct{ expr, legend string }

// quantiles returns queries for p50, p99 and p99.9 of a histogram, over all selected nodes.
func quantiles(histogram string) []query { return quantilesBy(histogram, "le", "") }

// quantilesBy is like quantiles, but keeps the given labels. Each legend begins with prefix.
func quantilesBy(histogram, labels, prefix string) []query {
	var out []query
	for _, q := range []struct{ value, name string }{{"0.5", "p50"}, {"0.99", "p99"}, {"0.999", "p99.9"}} {
		expr := fmt.Sprintf("histogram_quantile(%s, sum by (%s) (rate(%s_bucket{@}[@])))", q.value, labels, histogram)
		out = append(out, query{expr, prefix + q.name})
	}
	return out
}

// p99ByInstance returns a query for each node's p99 of a histogram.
func p99ByInstance(histogram string) []query {
	return []query{
		{"histogram_quantile(0.99, sum by (instance, le) (rate(" + histogram + "_bucket{@}[@])))", "{{instance}}"},
	}
}

func byInstance(expr string) []query { return []query{{expr, "{{instance}}"}} }

// stat is a number in the first row.
type stat struct {
	title, unit, description, expr string
	// lowColor is the color of a value below 1, and highColor that of the others. The default is
	// the color of text.
	lowColor, highColor string
}

// stats describe the present. A node that is down has no samples, so where no node responds, a
// count falls back to 0, and a measurement shows that it is unknown.
var stats = []stat{
	{title: "Leader", unit: "none", description: "Node id of the leader, or 0 if there is none.",
		expr: "max(lockstep_raft_leader{@}) or vector(0)", lowColor: "red"},
	{title: "Nodes ready", unit: "none", lowColor: "red",
		description: "Nodes that know a leader and keep up with it. lockstep status says why a node does not.",
		expr:        "sum(lockstep_ready{@}) or vector(0)"},
	{title: "No commit for", unit: "s", highColor: "red",
		description: "For how long the leader has made no progress with its writes; 0 below six election timeouts.",
		expr:        "max(lockstep_raft_stall_seconds{@} and lockstep_raft_is_leader{@} == 1)"},
	{title: "Full disks", unit: "none", description: "Nodes whose free disk space is below storage.disk-reserve.",
		expr: "sum(lockstep_disk_low{@})", highColor: "red"},
	{title: "Operations", unit: "ops", description: "Without probes, pages and requests for the status.",
		expr: currentRate(`lockstep_requests_total{@,method!~"health|page|status|members"}`)},
	{title: "Failures", unit: "ops", description: "Operations that were refused or have an unknown outcome.",
		expr: currentRate("lockstep_request_failures_total{@}")},
	{title: "Keys", unit: "short", description: "On the node that has applied the most of the log.",
		expr: onNewestNode("lockstep_kv_keys{@}")},
	{title: "Data limit used", unit: "percentunit", description: "At the limit, kv.data-bytes-max, puts are refused.",
		expr: onNewestNode("lockstep_kv_data_bytes{@} / lockstep_kv_data_limit_bytes{@}")},
}

// currentRate returns a query for the rate of a counter on the nodes that respond. It covers a
// minute, or two samples if they are further apart. Grafana's rate interval would grow with the
// dashboard's time range.
func currentRate(counter string) string {
	return fmt.Sprintf("sum((rate(%[1]s[1m]) or irate(%[1]s[5m])) and %[1]s) or 0 * count(lockstep_ready{@})", counter)
}

// onNewestNode returns a query for a property of the store. It ignores the nodes that lag, which
// may still have deleted keys, and those that recover, which report none.
func onNewestNode(expr string) string {
	return fmt.Sprintf("max(%s and topk(1, lockstep_raft_applied_index{@} > 0))", expr)
}

var rows = []row{
	{title: "Requests", panels: []panel{
		{"Operations by transport and method", "ops", "",
			[]query{{"sum by (transport, method) (rate(lockstep_requests_total{@}[@]))", "{{transport}} {{method}}"}}},
		{"Responses by code", "ops", "HTTP statuses and gRPC codes.",
			[]query{{"sum by (transport, code) (rate(lockstep_requests_total{@}[@]))", "{{transport}} {{code}}"}}},
		{"Failures by reason", "ops", "outcome_unknown is for writes that may have taken effect; all others had none.",
			[]query{{"sum by (reason) (rate(lockstep_request_failures_total{@}[@]))", "{{reason}}"}}},
		{"Latency by transport", "s", "", quantilesBy("lockstep_request_duration_seconds", "transport, le", "{{transport}} ")},
		{"Latency by method, p99", "s", "", []query{{"histogram_quantile(0.99, sum by (transport, method, " +
			"le) (rate(lockstep_request_duration_seconds_bucket{@}[@])))", "{{transport}} {{method}}"}}},
		{"In flight", "short", "", []query{{"sum by (transport) (lockstep_requests_in_flight{@})", "{{transport}}"}}},
		{"Client traffic", "Bps", "Bytes of keys and values.", []query{
			{"sum(rate(lockstep_request_bytes_total{@}[@]))", "received"},
			{"sum(rate(lockstep_response_bytes_total{@}[@]))", "sent"},
		}},
	}},
	{title: "Reads and writes", panels: []panel{
		{"Writes: latency", "s", "From the arrival at the node to the reply: batching, commit and apply.",
			quantiles("lockstep_write_duration_seconds")},
		{"Linearizable reads: latency", "s", "From the arrival at the node until the read may be served.",
			quantiles("lockstep_read_duration_seconds")},
		{"Incoming requests", "ops", "", []query{
			{"sum(rate(lockstep_proposals_total{@}[@]))", "writes"},
			{"sum(rate(lockstep_reads_total{@}[@]))", "linearizable reads"},
			{"sum(rate(lockstep_forwarded_total{@}[@]))", "forwarded to the leader"},
		}},
	}},
	{title: "Raft", panels: []panel{
		{"Leader", "none", "1 while the node is the leader.", byInstance("lockstep_raft_is_leader{@}")},
		{"Ready", "none", "1 while the node knows a leader and keeps up with it.", byInstance("lockstep_ready{@}")},
		{"Term", "none", "If the term rises without a new leader, elections are failing.",
			byInstance("lockstep_raft_term{@}")},
		{"Elections", "none", "Leaders that a node saw elected.",
			byInstance("increase(lockstep_raft_leader_changes_total{@}[@])")},
		{"Committed, not applied", "short", "Entries that a node knows to be committed and has not applied yet.",
			byInstance("lockstep_raft_commit_index{@} - lockstep_raft_applied_index{@}")},
		{"Follower lag", "short",
			"In log entries. A follower that lags by more than raft.tail-entries gets a snapshot.",
			[]query{{"max by (peer) (lockstep_raft_peer_lag_entries{@})", "node {{peer}}"}}},
		{"Followers by state", "none", "The normal state is replicate.",
			[]query{{"sum by (state) (lockstep_raft_peer_state{@})", "{{state}}"}}},
		{"Entries committed", "ops", "Many writes share one entry.",
			[]query{{"max(rate(lockstep_raft_commit_index{@}[@]))", "entries"}}},
		{"Traffic between nodes", "Bps", "",
			[]query{{"sum by (link) (rate(lockstep_peer_sent_bytes_total{@}[@]))", "{{link}}"}}},
		{"Messages dropped", "ops", "Raft resends the messages that it still needs.", []query{
			{"sum by (instance) (rate(lockstep_peer_dropped_messages_total{@}[@]))", "{{instance}} not sent"},
			{"rate(lockstep_peer_overflow_messages_total{@}[@])", "{{instance}} not received"},
		}},
	}},
	{title: "Slow and lost nodes", panels: []panel{
		{"Slow nodes", "none", "1 while the node's disk, CPU or links are clearly slower than those of the others.",
			[]query{{"max by (member, cause) (lockstep_member_slow{@})", "node {{member}} {{cause}}"}}},
		{"Transfers by slow leaders", "none", "A slow leader transfers leadership to another voter.",
			[]query{{"sum by (cause) (increase(lockstep_raft_slow_hand_overs_total{@}[@]))", "{{cause}}"}}},
		{"Replacements", "none", "1 while a node is being replaced, or waits for that. See lockstep status.", []query{
			{"max by (member) (lockstep_member_replacement{@})", "node {{member}}"},
			{"lockstep_awaiting_replacement{@}", "{{instance}} waits"},
		}},
	}},
	{title: "Log and disk", panels: []panel{
		{"Sync, p99", "s", "Every write waits for the syncs of a majority.",
			p99ByInstance("lockstep_log_sync_duration_seconds")},
		{"Written to the log", "Bps", "", byInstance("rate(lockstep_log_written_bytes_total{@}[@])")},
		{"Entries per write", "short", "Mean. Entries that arrive during a sync are written together.",
			byInstance("rate(lockstep_log_append_entries_sum{@}[@]) / rate(lockstep_log_append_entries_count{@}[@])")},
		{"Size of the log", "bytes", "", byInstance("lockstep_log_bytes{@}")},
		{"Segments", "short", "", byInstance("lockstep_log_segments{@}")},
		{"Free disk", "bytes", "Below the reserve writes are refused.", []query{
			{"lockstep_disk_free_bytes{@}", "{{instance}}"},
			{"max(lockstep_disk_reserve_bytes{@})", "reserve"},
		}},
	}},
	{title: "Snapshots", panels: []panel{
		{"Snapshots written", "none", "", []query{
			{"sum by (instance, result) (increase(lockstep_snapshots_total{@}[@]))", "{{instance}} {{result}}"},
		}},
		{"Newest snapshot", "bytes", "", byInstance("lockstep_snapshot_file_bytes{@}")},
		{"Snapshots between nodes", "none",
			"", []query{
				{"sum by (direction, result) (increase(lockstep_snapshot_transfers_total{@}[@]))",
					"{{direction}} {{result}}"},
			}},
	}},
	{title: "Store, sessions and overload", panels: []panel{
		{"Data", "bytes", "Keys, values and a fixed cost for each key.", []query{
			{"lockstep_kv_data_bytes{@}", "{{instance}}"},
			{"min(lockstep_kv_data_limit_bytes{@})", "limit"},
		}},
		{"Request keys", "short", "At the limit writes with a new request key are refused.", []query{
			{"max(lockstep_kv_request_keys{@})", "remembered"},
			{"max(lockstep_kv_request_keys_limit{@})", "limit"},
		}},
		{"Format version", "none",
			"A node can't be downgraded to a build that does not know this version.",
			byInstance("lockstep_kv_data_version{@}")},
		{"Keys read by lists", "ops", "", byInstance("rate(lockstep_range_keys_total{@}[@])")},
		{"Sessions", "short", "", []query{
			{"max(lockstep_kv_sessions{@})", "sessions"},
			{"max(increase(lockstep_kv_sessions_evicted_total{@}[@]))", "evicted"},
		}},
		{"Pending requests", "short", "At server.pending-max requests are refused as overload.",
			byInstance("lockstep_pending_requests{@}")},
	}},
	{title: "History, watches and leases", panels: []panel{
		{"Readable revisions", "short",
			"Lists and reads at older ones are refused as compacted. See lockstep kv limits.",
			byInstance("lockstep_kv_revision{@} - lockstep_kv_oldest_revision{@}")},
		{"History", "bytes",
			"At the limit the oldest revisions are compacted before their time. lockstep kv limits changes it.",
			[]query{
				{"max(lockstep_kv_history_bytes{@})", "history"},
				{"max(lockstep_kv_history_limit_bytes{@})", "limit"},
			}},
		{"Refused as compacted", "ops", "Requests for a revision that has left the history.",
			[]query{{`sum(rate(lockstep_request_failures_total{@,reason="compacted"}[@]))`, "compacted"}}},
		{"Watches", "short", "", byInstance("lockstep_watchers{@}")},
		{"Changes sent to watchers", "ops", "", byInstance("rate(lockstep_watch_changes_total{@}[@])")},
		{"Slowest watcher", "short",
			"Lag in revisions. A watch that falls behind the history is canceled as compacted.",
			byInstance("lockstep_watch_lag_revisions{@}")},
		{"Leases", "short", "At lockstep_kv_leases_limit new ones are refused. lockstep kv limits changes it.",
			[]query{{"max(lockstep_kv_leases{@})", "leases"}}},
		{"Lease requests", "ops", "A stream of etcd's keep-alives counts as one request.",
			[]query{
				{`sum by (method) (rate(lockstep_requests_total{@,method=~"grant_lease|keep_alive|revoke_lease"}[@]))`,
					"{{method}}"},
			}},
		{"Leases expired", "ops", "Their holders stopped renewing them, or could not reach the cluster.",
			[]query{{"max(rate(lockstep_kv_leases_expired_total{@}[@]))", "expired"}}},
	}},
	{title: "Process", panels: []panel{
		{"CPU", "none", "Cores in use.", byInstance("rate(process_cpu_seconds_total{@}[@])")},
		{"Memory", "bytes", "", []query{
			{"process_resident_memory_bytes{@}", "{{instance}} resident"},
			{"go_memstats_heap_inuse_bytes{@}", "{{instance}} heap"},
		}},
		{"Longest GC pause", "s", "", byInstance("max by (instance) (go_gc_duration_seconds{@})")},
		{"Goroutines", "short", "", byInstance("go_goroutines{@}")},
		{"Open files", "short", "", byInstance("process_open_fds{@}")},
		{"Event loop step, p99", "s",
			"Time of one iteration of the node's single-threaded loop, without disk and network.",
			p99ByInstance("lockstep_loop_step_duration_seconds")},
	}},
}
