# Alerts for Lockstep. docs/operations.md explains each alert and its remedy. Each job must be one
# cluster, because two clusters in one job would mask each other's problems. The last part of each
# expression is a comparison with a number, so that a test can evaluate the rest against a real
# cluster.
groups:
  - name: lockstep
    rules:
      - alert: LockstepNodeDown
        expr: up{job=~"lockstep.*"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: Its process has ended, or Prometheus can't reach its admin address. The cluster serves as long as a majority is up.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepnodedown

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

      - alert: LockstepNoLeader
        # A node that cannot be scraped has no metrics. Only Prometheus' own series `up` remains.
        expr: >-
          (sum by (namespace, job) (lockstep_raft_is_leader)
          or 0 * count by (namespace, job) (last_over_time(up{job=~"lockstep.*"}[1h]))) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has no leader"
          description: Nothing can be written or read, except for stale reads. A majority of the voters must run and reach each other.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepnoleader

      - alert: LockstepContradiction
        # The range keeps the alert firing while the node that has the evidence restarts.
        expr: max by (namespace, job, kind) (max_over_time(lockstep_contradictions[2m])) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has a node with a wrong data directory ({{ $labels.kind }})"
          description: One node may have the only copy of acknowledged writes. Keep all data directories, replace no node, and run `lockstep status`.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepcontradiction

      - alert: LockstepLeaderChanges
        expr: max by (namespace, job) (increase(lockstep_raft_leader_changes_total[15m])) > 4
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} changes its leader again and again"
          description: Disks, the network or the processor keep a leader from answering within an election timeout.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepleaderchanges

      - alert: LockstepFollowerLags
        expr: max by (namespace, job, peer) (lockstep_raft_peer_lag_entries) > 5000
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "node {{ $labels.peer }} is {{ $value }} entries behind the leader"
          description: It is down, cut off or slow. Beyond the leader's tail (raft.tail-entries) it needs a whole snapshot.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepfollowerlags

      - alert: LockstepSlowSync
        expr: histogram_quantile(0.99, sum by (namespace, job, instance, le) (rate(lockstep_log_sync_duration_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} takes {{ $value | humanizeDuration }} for a sync"
          description: Every write waits for the syncs of a majority.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepslowsync

      - alert: LockstepDiskHangs
        expr: lockstep_log_append_age_seconds > 5
        labels: {severity: critical}
        annotations:
          summary: "the disk of {{ $labels.instance }} has not answered for {{ $value | humanizeDuration }}"
          description: The node stores nothing. Others lead and take writes as long as a majority works without it.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepdiskhangs

      - alert: LockstepSlowNode
        expr: max by (namespace, job, member, cause) (lockstep_member_slow) == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "node {{ $labels.member }} of {{ $labels.job }} has a slow {{ $labels.cause }}"
          description: The other nodes avoid it, but its own clients may wait. If another voter fails, every write waits for it.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepslownode

      - alert: LockstepReplacementStuck
        expr: max by (namespace, job, member) (lockstep_member_replacement) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "the replacement of node {{ $labels.member }} of {{ $labels.job }} does not finish"
          description: Until it does, the cluster tolerates one failure less. lockstep status shows its state.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepreplacementstuck

      - alert: LockstepNodeAwaitsReplacement
        expr: lockstep_awaiting_replacement == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} can't use its data directory and waits to be replaced"
          description: It neither votes nor serves. lockstep status and its log say why, and what to do.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepnodeawaitsreplacement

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

      - alert: LockstepDiskNearlyFull
        expr: lockstep_disk_free_bytes / (lockstep_disk_reserve_bytes > 0) < 2
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} has {{ $value | humanize }} times its reserve left"
          description: Below the reserve (storage.disk-reserve) writes are refused.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepdisknearlyfull

      - alert: LockstepDiskFull
        expr: lockstep_disk_low == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has a full disk"
          description: It refuses puts while it leads. Make room on the disk of its data directory.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepdiskfull

      - alert: LockstepDataNearLimit
        expr: lockstep_kv_data_bytes / lockstep_kv_data_limit_bytes > 0.85
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the data of {{ $labels.instance }} fill {{ $value | humanizePercentage }} of their limit"
          description: At the limit (kv.data-bytes-max) puts are refused. Delete keys, or give every node more memory and a higher limit.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepdatanearlimit

      - alert: LockstepHistoryTooShort
        expr: sum by (namespace, job) (rate(lockstep_request_failures_total{reason="compacted"}[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} reads per second at {{ $labels.job }} want revisions that are gone"
          description: Slow lists and clients that come back late begin again. The history (lockstep kv limits) is too short for them.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstephistorytooshort

      - alert: LockstepWatcherLags
        expr: lockstep_watch_lag_revisions / clamp_min(lockstep_kv_revision - lockstep_kv_oldest_revision, 1000) > 0.5
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "a watcher at {{ $labels.instance }} is behind by {{ $value | humanizePercentage }} of the history"
          description: Its client takes changes more slowly than they come. When they leave the history its watch ends, and it must read its keys again.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepwatcherlags

      - alert: LockstepLeasesNearLimit
        expr: max by (namespace, job) (lockstep_kv_leases / clamp_min(lockstep_kv_leases_limit, 1)) > 0.85
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} has {{ $value | humanizePercentage }} of the leases that it may have"
          description: At the limit new ones are refused, and with them locks and registrations. Those that exist are kept.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepleasesnearlimit

      - alert: LockstepRequestKeysNearLimit
        expr: max by (namespace, job) (lockstep_kv_request_keys / clamp_min(lockstep_kv_request_keys_limit, 1)) > 0.85
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} remembers {{ $value | humanizePercentage }} of the request keys that it may"
          description: At the limit writes with a new request key are refused until old ones are forgotten.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#locksteprequestkeysnearlimit

      - alert: LockstepRestarts
        expr: changes(process_start_time_seconds{job=~"lockstep.*"}[15m]) > 2
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} was started {{ $value }} times within 15 minutes"
          description: The last lines of its log say why it ended.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#locksteprestarts

      - alert: LockstepClockDrift
        expr: abs(lockstep_peer_clock_drift_ratio) * on (job, instance) group_left () lockstep_raft_lease_reads > 0.01
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "the clocks of {{ $labels.instance }} and node {{ $labels.peer }} drift apart by {{ $value | humanizePercentage }}"
          description: Lease reads trust that clocks run alike. Beyond raft.lease-drift a read may miss the newest write.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepclockdrift

      - alert: LockstepCertificateExpires
        expr: (lockstep_tls_certificate_expiry_timestamp_seconds - time()) / 86400 < 14 and lockstep_tls_certificate_expiry_timestamp_seconds > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the certificate of {{ $labels.instance }} expires in {{ $value | humanize }} days"
          description: From then on the other nodes and clients refuse the node, and it can't be started again.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepcertificateexpires

      - alert: LockstepReloadFailed
        expr: lockstep_reload_failed == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} can't use its changed certificate or access file"
          description: It continues with what it read before. When it is started again, it needs the new files and fails.
          runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepreloadfailed
