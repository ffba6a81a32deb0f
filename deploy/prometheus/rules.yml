# Alerts for Lockstep. The comment above each alert is its remedy, in Markdown; `make generate` copies
# it to docs/operations.md. Each job must be one cluster, because two clusters in one job would mask
# each other's problems. The last part of each expression is a comparison with a number, so that a
# test can evaluate the rest against a real cluster.
groups:
  - name: lockstep
    rules:
      # Prometheus can't scrape a node. Run `lockstep status`: if the node responds, only its admin
      # address is unreachable. Otherwise, find out [why the node has
      # exited](docs/deployment.md#when-the-node-exits), remove the cause, and start the node.
      - alert: LockstepNodeDown
        expr: up{job=~"lockstep.*"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: Its process has ended, or Prometheus can't reach its admin address. The cluster serves as long as a majority is up.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepnodedown

      # The leader does not hear from a member. Run `lockstep status`. If the node responds, the
      # leader can't reach its peer address, or one of the two refuses the connection; their logs
      # give the reason.
      #
      # Otherwise, start the node. If its machine or disk is lost, [replace the
      # node](docs/replace-a-node.md).
      - alert: LockstepMemberAbsent
        # The leader's view also covers a member for which Prometheus has no target. Raft clears
        # peer_active once in each election timeout, and every scrape may fall on that moment, so
        # the peer must also be in the state "probe".
        expr: >-
          max by (namespace, job, peer)
          (lockstep_raft_peer_active or lockstep_raft_peer_state{state!="probe"}) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "node {{ $labels.peer }} of {{ $labels.job }} is absent"
          description: The leader has not heard from it for 5 minutes, so the cluster may tolerate one failure less. Start the node, replace it, or remove the member.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepmemberabsent

      # A node runs but does not serve, although the cluster has a leader. `lockstep status` gives
      # the reason:
      #
      # - `no leader known`: the node can't reach the others, or they refuse it; its log says which.
      #   A new node waits for [`lockstep member add`](docs/members.md).
      # - `receiving a snapshot`, `loading a snapshot`, `reading its log`, `replaying the log`,
      #   `catching up`: wait while the node [makes progress](#a-follower-does-not-catch-up).
      # - `can't forward writes`, `waiting for the leader`, `waiting for a majority`: see [Writes
      #   fail although all nodes run](#writes-fail-although-all-nodes-run).
      # - `a write to its disk has not returned`: see [LockstepDiskHangs](#lockstepdiskhangs).
      - alert: LockstepNodeNotReady
        # The average also covers a node that is ready now and then. A node that is down, one that
        # waits to be replaced and a cluster without a leader have their own alerts. Each `or` covers
        # a scrape interval that is longer than the range.
        expr: >-
          ((avg_over_time(lockstep_ready[2m]) or lockstep_ready) and lockstep_awaiting_replacement == 0
          and on (namespace, job) (max_over_time(lockstep_raft_is_leader[1m]) or lockstep_raft_is_leader) == 1)
          < 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not ready"
          description: It has hardly served for 5 minutes, so the cluster may tolerate one failure less. lockstep status gives the reason.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepnodenotready

      # No node reports that it leads, so the cluster serves only stale reads.
      #
      # 1. Run `lockstep status`. If it shows a leader, the cluster works, but Prometheus can't
      #    reach the leader.
      # 2. Start the nodes that don't respond, until a majority of the voters runs.
      # 3. If they elect no leader, search their logs for `refused` and `peer not reachable`, and
      #    check the firewalls for the peer port.
      # 4. If you can't start a majority, see [A lost majority](docs/recovery.md#a-lost-majority).
      - alert: LockstepNoLeader
        # A node that cannot be scraped has no metrics. Only Prometheus' own series `up` remains.
        # Its range keeps the alert firing for an hour after a cluster is deleted.
        expr: >-
          (sum by (namespace, job) (lockstep_raft_is_leader)
          or 0 * count by (namespace, job) (last_over_time(up{job=~"lockstep.*"}[1h]))) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has no leader"
          description: Nothing can be written or read, except for stale reads. A majority of the voters must run and reach each other.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepnoleader

      # For more than one of the last two minutes, the leader's log entries have not reached the
      # disks of a majority. So writes fail, although reads may work and all nodes may be ready.
      # Follow [Writes fail although all nodes run](#writes-fail-although-all-nodes-run).
      - alert: LockstepCommitsStall
        # A duration in `for` would start over whenever one stalled leader follows another.
        expr: sum_over_time((max by (namespace, job) (lockstep_raft_stall_seconds) > bool 0)[2m:10s]) > 6
        labels: {severity: critical}
        annotations:
          summary: "the leader of {{ $labels.job }} commits nothing"
          description: Writes fail. Check the MTU and the firewalls between the nodes, and the followers' disks and memory.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepcommitsstall

      # One node may have the only copy of acknowledged writes, even if the cluster still serves.
      # **Keep every data directory, and replace no node**, whatever other alerts advise. Follow [A
      # contradiction](docs/recovery.md#a-contradiction).
      - alert: LockstepContradiction
        # The range keeps the alert firing while the node that has the evidence restarts.
        expr: max by (namespace, job, kind) (max_over_time(lockstep_contradictions[2m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has a node with a wrong data directory ({{ $labels.kind }})"
          description: One node may have the only copy of acknowledged writes. Keep all data directories, replace no node, and run `lockstep status`.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepcontradiction

      # The leader has changed more than four times in 15 minutes. Unless you are restarting nodes,
      # something keeps the leaders from responding within an election timeout, or
      # [from committing](#writes-fail-although-all-nodes-run).
      #
      # If "Sync, p99" is high, the nodes need faster disks. If "Event loop step, p99" is far above
      # a millisecond, they lack CPU time. If both are low, repair the network, or raise the
      # [timings](docs/sizing.md#timings).
      - alert: LockstepLeaderChanges
        expr: max by (namespace, job) (increase(lockstep_raft_leader_changes_total[15m])) > 4
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} changes its leader again and again"
          description: Disks, the network or the processor keep a leader from answering within an election timeout.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepleaderchanges

      # A follower is more than 5,000 log entries behind the leader. If it is down, start it.
      # Otherwise, compare its disk and network with those of the other nodes, and see [A follower
      # does not catch up](#a-follower-does-not-catch-up).
      - alert: LockstepFollowerLags
        expr: max by (namespace, job, peer) (lockstep_raft_peer_lag_entries) > 5000
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "node {{ $labels.peer }} is {{ $value }} entries behind the leader"
          description: It is down, cut off or slow. Beyond the leader's tail (raft.tail-entries) it needs a whole snapshot.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepfollowerlags

      # More than 1% of a node's log syncs take over 100 ms. Look for another program that keeps the
      # disk busy, or move the data directory to a faster [disk](docs/sizing.md#disk).
      - alert: LockstepSlowSync
        expr: histogram_quantile(0.99, sum by (namespace, job, instance, le) (rate(lockstep_log_sync_duration_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} takes {{ $value | humanizeDuration }} for a sync"
          description: Every write waits for the syncs of a majority.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepslowsync

      # A write or sync of a node's log has not returned for 5 s. Read the kernel's log, and repair
      # the volume; the node then continues by itself. If the disk stays stuck, stop the node, give
      # it another disk, and [replace the node](docs/replace-a-node.md). The process may be unable
      # to exit until the kernel gives up on the disk.
      - alert: LockstepDiskHangs
        expr: lockstep_log_append_age_seconds > 5
        labels: {severity: critical}
        annotations:
          summary: "the disk of {{ $labels.instance }} has not answered for {{ $value | humanizeDuration }}"
          description: The node stores nothing. Others lead and take writes as long as a majority works without it.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepdiskhangs

      # One node is clearly slower than the others. The cluster moves leadership away from it and
      # the Go client avoids it, but other clients that use it are slow. The alert's label `cause`
      # says where to look:
      #
      # - `disk`: a failing or shared disk, or a volume that has used up its IOPS.
      # - `cpu`: a CPU limit, other busy processes, swapping, or pauses of the virtual machine.
      # - `link`: packet loss, a saturated interface, or a longer route.
      #
      # A node that is far from all others also counts as slow. If such a node must lead, set
      # `raft.avoid-slow-nodes: false` on all nodes.
      - alert: LockstepSlowNode
        expr: max by (namespace, job, member, cause) (lockstep_member_slow) == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "node {{ $labels.member }} of {{ $labels.job }} has a slow {{ $labels.cause }}"
          description: The other nodes avoid it, but its own clients may wait. If another voter fails, every write waits for it.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepslownode

      # The [replacement](docs/replace-a-node.md) of a node has not finished. `lockstep status`
      # shows its state. If the cluster waits for the node, start the node and read its log. If the
      # node is catching up, check its network link and its disk.
      - alert: LockstepReplacementStuck
        expr: max by (namespace, job, member) (lockstep_member_replacement) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "the replacement of node {{ $labels.member }} of {{ $labels.job }} does not finish"
          description: Until it does, the cluster tolerates one failure less. lockstep status shows its state.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepreplacementstuck

      # With `auto-replace`, a node that can't use its data directory waits. The cluster has not
      # begun to [replace it](docs/replace-a-node.md#automatic-replacement). `lockstep status` and the
      # node's log give the reason and the remedy.
      - alert: LockstepNodeAwaitsReplacement
        expr: lockstep_awaiting_replacement == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} can't use its data directory and waits to be replaced"
          description: It neither votes nor serves. lockstep status and its log say why, and what to do.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepnodeawaitsreplacement

      # More than 1% of the requests fail, not counting invalid ones. Find the reason in "Failures
      # by reason":
      #
      # - `no_leader`, `outcome_unknown`, `deadline`: see [LockstepNoLeader](#lockstepnoleader),
      #   [LockstepLeaderChanges](#lockstepleaderchanges) and
      #   [LockstepCommitsStall](#lockstepcommitsstall).
      # - `overloaded`: send fewer requests at once, or give the nodes more resources. See
      #   [Overload](docs/limits.md#overload).
      # - `data_full`: see [LockstepDataNearLimit](#lockstepdatanearlimit).
      # - `disk_full`: see [LockstepDiskFull](#lockstepdiskfull).
      # - `leases_full`: see [LockstepLeasesNearLimit](#lockstepleasesnearlimit).
      # - `request_keys_full`: see [LockstepRequestKeysNearLimit](#locksteprequestkeysnearlimit).
      # - `watchers_full`: `lockstep status` names the client with the most watches. Repair that
      #   client if it leaks them, give the node more memory, or raise `server.watchers-max`.
      - alert: LockstepErrors
        expr: >-
          sum by (namespace, job) (rate(lockstep_request_failures_total{reason=~"no_leader|overloaded|data_full|disk_full|request_keys_full|leases_full|watchers_full|outcome_unknown|deadline"}[5m]))
          / sum by (namespace, job) (rate(lockstep_requests_total[5m])) > 0.01
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.job }} fail"
          description: The dashboard shows the reasons. Requests that were wrong themselves do not count.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#locksteperrors

      # A node's free disk space is less than twice `storage.disk-reserve`. Make room as for
      # [LockstepDiskFull](#lockstepdiskfull).
      - alert: LockstepDiskNearlyFull
        expr: lockstep_disk_free_bytes / (lockstep_disk_reserve_bytes > 0) < 2
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} has {{ $value | humanize }} times its reserve left"
          description: Below the reserve (storage.disk-reserve) writes are refused.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepdisknearlyfull

      # A node's free disk space is below `storage.disk-reserve`, or its disk has no free inodes;
      # `lockstep status` shows which. While that node leads, the cluster refuses puts, but serves
      # reads and deletes. The node transfers its leadership if a majority has room. A leader or
      # follower with no space left exits.
      #
      # Enlarge the volume, or delete other programs' files. **Never delete files in the data
      # directory**, except those in `replaced/` that you no longer need. As a last resort, delete
      # keys and run `lockstep kv compact`; watches that resume from an older revision then fail. If
      # the alert comes and goes, the disk is [too small](docs/sizing.md#disk).
      - alert: LockstepDiskFull
        expr: lockstep_disk_low == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has a full disk"
          description: It refuses puts while it leads. Make room on the disk of its data directory.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepdiskfull

      # The data uses more than 85% of its limit, at which puts are refused. Delete keys, which
      # works even at the limit. Alternatively, give every node [more
      # memory](docs/sizing.md#memory), and raise `kv.data-bytes-max` if you have set it.
      - alert: LockstepDataNearLimit
        expr: lockstep_kv_data_bytes / lockstep_kv_data_limit_bytes > 0.85
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the data of {{ $labels.instance }} fill {{ $value | humanizePercentage }} of their limit"
          description: At the limit (kv.data-bytes-max) puts are refused. Delete keys, or give every node more memory and a higher limit.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepdatanearlimit

      # Clients ask for revisions that have left the store's [history](docs/concepts.md#history),
      # because they hold a revision for too long or list keys too slowly. Let them list fewer keys,
      # or keep a longer history with `lockstep kv limits`.
      #
      # If `lockstep_kv_history_bytes` has reached `lockstep_kv_history_limit_bytes`, raise
      # `--history-spare-bytes`, or give the nodes more memory. Otherwise, raise `--history-time`.
      - alert: LockstepHistoryTooShort
        expr: sum by (namespace, job) (rate(lockstep_request_failures_total{reason="compacted"}[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} reads per second at {{ $labels.job }} want revisions that are gone"
          description: Slow lists and clients that come back late begin again. The history (lockstep kv limits) is too short for them.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstephistorytooshort

      # A client's watch is behind by more than half of the revisions in the store's history. If it
      # does not catch up, the watch ends as `compacted`. Let that client do less work for each
      # change, or watch fewer keys.
      - alert: LockstepWatcherLags
        expr: lockstep_watch_lag_revisions / clamp_min(lockstep_kv_revision - lockstep_kv_oldest_revision, 1000) > 0.5
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "a watcher at {{ $labels.instance }} is behind by {{ $value | humanizePercentage }} of the history"
          description: Its client takes changes more slowly than they come. When they leave the history its watch ends, and it must read its keys again.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepwatcherlags

      # The cluster has more than 85% of the leases that it allows. At the limit it refuses new
      # leases and locks. `lockstep lease list` shows the leases' keys, which usually identify the
      # program that creates them. Let that program reuse or revoke its leases, or raise
      # `--leases-max` with `lockstep kv limits`.
      - alert: LockstepLeasesNearLimit
        expr: max by (namespace, job) (lockstep_kv_leases / clamp_min(lockstep_kv_leases_limit, 1)) > 0.85
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} has {{ $value | humanizePercentage }} of the leases that it may have"
          description: At the limit new ones are refused, and with them locks and registrations. Those that exist are kept.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepleasesnearlimit

      # The cluster remembers more than 85% of the [request keys](docs/concepts.md#retries) that it
      # allows. At the limit, it refuses writes that have a new request key. Raise
      # `--request-keys-max` or lower `--request-key-time` with `lockstep kv limits`, or let the
      # busiest programs use sessions.
      - alert: LockstepRequestKeysNearLimit
        expr: max by (namespace, job) (lockstep_kv_request_keys / clamp_min(lockstep_kv_request_keys_limit, 1)) > 0.85
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} remembers {{ $value | humanizePercentage }} of the request keys that it may"
          description: At the limit writes with a new request key are refused until old ones are forgotten.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#locksteprequestkeysnearlimit

      # A node has restarted more than twice in 15 minutes. Read the last lines of its log before
      # each start. If they give no reason, the kernel probably killed it for lack of memory. Give
      # it [more memory](docs/sizing.md#memory), or set `memory-limit` to what it may really use.
      - alert: LockstepRestarts
        expr: changes(process_start_time_seconds{job=~"lockstep.*"}[15m]) > 2
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} was started {{ $value }} times within 15 minutes"
          description: The last lines of its log say why it ended.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#locksteprestarts

      # [Lease reads](docs/sizing.md#lease-reads) are on, and the rates of two nodes' clocks differ
      # by more than 1%, so a read may miss the newest writes.
      #
      # Stop all nodes, turn off `raft.lease-reads` on each, and start them again. Then synchronize
      # the clocks. If a node logs `the machine was suspended`, leave lease reads off.
      - alert: LockstepClockDrift
        expr: abs(lockstep_peer_clock_drift_ratio) * on (job, instance) group_left () lockstep_raft_lease_reads > 0.01
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "the clocks of {{ $labels.instance }} and node {{ $labels.peer }} drift apart by {{ $value | humanizePercentage }}"
          description: Lease reads trust that clocks run alike. Beyond raft.lease-drift a read may miss the newest write.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepclockdrift

      # A node's certificate or its CA expires in less than 14 days; the node's log says which.
      # After that, peers and clients refuse the node. [Renew the
      # certificate](docs/tls.md#renew-certificates).
      - alert: LockstepCertificateExpires
        expr: (lockstep_tls_certificate_expiry_timestamp_seconds - time()) / 86400 < 14 and lockstep_tls_certificate_expiry_timestamp_seconds > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the certificate of {{ $labels.instance }} expires in {{ $value | humanize }} days"
          description: From then on the other nodes and clients refuse the node, and it can't be started again.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepcertificateexpires

      # A node can't use its changed certificate, revocation list or access list, and continues with
      # the previous contents. Its log names the file and the reason. **Correct the file before you
      # restart the node**, or the start fails.
      - alert: LockstepReloadFailed
        expr: lockstep_reload_failed == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} can't use its changed certificate or access file"
          description: It continues with what it read before. When it is started again, it needs the new files and fails.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepreloadfailed
