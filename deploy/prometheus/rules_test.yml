# promtool test rules deploy/prometheus/rules_test.yml
rule_files: [rules.yml]
evaluation_interval: 15s

tests:
  - name: a healthy cluster fires no alert
    interval: 15s
    input_series:
      - {series: 'up{job="lockstep", instance="a"}', values: "1x120"}
      - {series: 'lockstep_raft_is_leader{job="lockstep", instance="a"}', values: "1x120"}
      - {series: 'lockstep_raft_is_leader{job="lockstep", instance="b"}', values: "0x120"}
      - {series: 'lockstep_raft_leader_changes_total{job="lockstep", instance="a"}', values: "3x120"}
      - {series: 'lockstep_raft_peer_lag_entries{job="lockstep", instance="a", peer="2"}', values: "12x120"}
      - {series: 'lockstep_log_sync_duration_seconds_bucket{job="lockstep", instance="a", le="0.05"}', values: "0+100x120"}
      - {series: 'lockstep_log_sync_duration_seconds_bucket{job="lockstep", instance="a", le="+Inf"}', values: "0+100x120"}
      - {series: 'lockstep_log_append_age_seconds{job="lockstep", instance="a"}', values: "0 0.05 0 1.5 0x116"}
      - {series: 'lockstep_request_failures_total{job="lockstep", instance="a", reason="invalid"}', values: "0+50x120"}
      - {series: 'lockstep_request_failures_total{job="lockstep", instance="a", reason="overloaded"}', values: "0x120"}
      - {series: 'lockstep_requests_total{job="lockstep", instance="a"}', values: "0+100x120"}
      - {series: 'lockstep_disk_free_bytes{job="lockstep", instance="a"}', values: "1000x120"}
      - {series: 'lockstep_disk_reserve_bytes{job="lockstep", instance="a"}', values: "256x120"}
      - {series: 'lockstep_disk_low{job="lockstep", instance="a"}', values: "0x120"}
      - {series: 'lockstep_kv_data_bytes{job="lockstep", instance="a"}', values: "10x120"}
      - {series: 'lockstep_kv_data_limit_bytes{job="lockstep", instance="a"}', values: "100x120"}
      - {series: 'lockstep_watch_lag_revisions{job="lockstep", instance="a"}', values: "400x120"}
      - {series: 'lockstep_kv_revision{job="lockstep", instance="a"}', values: "9000x120"}
      - {series: 'lockstep_kv_oldest_revision{job="lockstep", instance="a"}', values: "5000x120"}
      - {series: 'lockstep_watch_lag_revisions{job="lockstep", instance="b"}', values: "1x120"} # of two
      - {series: 'lockstep_kv_revision{job="lockstep", instance="b"}', values: "2x120"}
      - {series: 'lockstep_kv_oldest_revision{job="lockstep", instance="b"}', values: "0x120"}
      - {series: 'lockstep_kv_leases{job="lockstep", instance="a"}', values: "0x120"}
      - {series: 'lockstep_kv_leases_limit{job="lockstep", instance="a"}', values: "0x120"} # before the first one
      - {series: 'lockstep_kv_request_keys{job="lockstep", instance="a"}', values: "10x120"}
      - {series: 'lockstep_kv_request_keys_limit{job="lockstep", instance="a"}', values: "100x120"}
      - {series: 'process_start_time_seconds{job="lockstep", instance="a"}', values: "1000x60 2000x60"}
      - {series: 'lockstep_raft_lease_reads{job="lockstep", instance="a"}', values: "1x120"}
      - {series: 'lockstep_peer_clock_drift_ratio{job="lockstep", instance="a", peer="2"}', values: "0.0002x120"}
      - {series: 'lockstep_raft_lease_reads{job="lockstep", instance="b"}', values: "0x120"}
      - {series: 'lockstep_peer_clock_drift_ratio{job="lockstep", instance="b", peer="3"}', values: "0.5x120"}
      - {series: 'lockstep_tls_certificate_expiry_timestamp_seconds{job="lockstep", instance="a"}', values: "2592000x120"} # 30 days
      - {series: 'lockstep_tls_certificate_expiry_timestamp_seconds{job="lockstep", instance="b"}', values: "0x120"} # plain text
      - {series: 'lockstep_reload_failed{job="lockstep", instance="a"}', values: "0x120"}
    alert_rule_test:
      - {eval_time: 30m, alertname: LockstepNodeDown}
      - {eval_time: 30m, alertname: LockstepNoLeader}
      - {eval_time: 30m, alertname: LockstepLeaderChanges}
      - {eval_time: 30m, alertname: LockstepFollowerLags}
      - {eval_time: 30m, alertname: LockstepSlowSync}
      - {eval_time: 45s, alertname: LockstepDiskHangs}
      - {eval_time: 30m, alertname: LockstepDiskHangs}
      - {eval_time: 30m, alertname: LockstepErrors}
      - {eval_time: 30m, alertname: LockstepDiskNearlyFull}
      - {eval_time: 30m, alertname: LockstepDiskFull}
      - {eval_time: 30m, alertname: LockstepDataNearLimit}
      - {eval_time: 30m, alertname: LockstepHistoryTooShort}
      - {eval_time: 30m, alertname: LockstepWatcherLags}
      - {eval_time: 30m, alertname: LockstepLeasesNearLimit}
      - {eval_time: 30m, alertname: LockstepRequestKeysNearLimit}
      - {eval_time: 30m, alertname: LockstepRestarts}
      - {eval_time: 30m, alertname: LockstepClockDrift} # without lease reads it does not matter
      - {eval_time: 30m, alertname: LockstepCertificateExpires}
      - {eval_time: 30m, alertname: LockstepReloadFailed}

  - name: each trouble has its alert
    interval: 15s
    input_series:
      - {series: 'up{job="lockstep", instance="a"}', values: "0x120"}
      - {series: 'lockstep_raft_is_leader{job="lockstep", instance="a"}', values: "0x120"}
      - {series: 'lockstep_raft_leader_changes_total{job="lockstep", instance="a"}', values: "0+1x120"}
      - {series: 'lockstep_raft_peer_lag_entries{job="lockstep", instance="a", peer="2"}', values: "9000x120"}
      - {series: 'lockstep_log_sync_duration_seconds_bucket{job="lockstep", instance="a", le="0.2"}', values: "0x120"}
      - {series: 'lockstep_log_sync_duration_seconds_bucket{job="lockstep", instance="a", le="0.4"}', values: "0+100x120"}
      - {series: 'lockstep_log_sync_duration_seconds_bucket{job="lockstep", instance="a", le="+Inf"}', values: "0+100x120"}
      - {series: 'lockstep_log_append_age_seconds{job="lockstep", instance="a"}', values: "0+15x120"}
      - {series: 'lockstep_request_failures_total{job="lockstep", instance="a", reason="overloaded"}', values: "0+5x120"}
      - {series: 'lockstep_request_failures_total{job="lockstep", instance="a", reason="compacted"}', values: "0+30x120"}
      - {series: 'lockstep_requests_total{job="lockstep", instance="a"}', values: "0+100x120"}
      - {series: 'lockstep_disk_free_bytes{job="lockstep", instance="a"}', values: "384x120"}
      - {series: 'lockstep_disk_reserve_bytes{job="lockstep", instance="a"}', values: "256x120"}
      - {series: 'lockstep_disk_low{job="lockstep", instance="a"}', values: "1x120"}
      - {series: 'lockstep_kv_data_bytes{job="lockstep", instance="a"}', values: "90x120"}
      - {series: 'lockstep_kv_data_limit_bytes{job="lockstep", instance="a"}', values: "100x120"}
      - {series: 'lockstep_watch_lag_revisions{job="lockstep", instance="a"}', values: "3000x120"}
      - {series: 'lockstep_kv_revision{job="lockstep", instance="a"}', values: "9000x120"}
      - {series: 'lockstep_kv_oldest_revision{job="lockstep", instance="a"}', values: "5000x120"}
      - {series: 'lockstep_kv_leases{job="lockstep", instance="a"}', values: "90x120"}
      - {series: 'lockstep_kv_leases_limit{job="lockstep", instance="a"}', values: "100x120"}
      - {series: 'lockstep_kv_request_keys{job="lockstep", instance="a"}', values: "90x120"}
      - {series: 'lockstep_kv_request_keys_limit{job="lockstep", instance="a"}', values: "100x120"}
      - {series: 'process_start_time_seconds{job="lockstep", instance="a"}', values: "0x80 1x10 2x10 3x10 4x10"}
      - {series: 'lockstep_raft_lease_reads{job="lockstep", instance="a"}', values: "1x120"}
      - {series: 'lockstep_peer_clock_drift_ratio{job="lockstep", instance="a", peer="2"}', values: "-0.02x120"}
      - {series: 'lockstep_tls_certificate_expiry_timestamp_seconds{job="lockstep", instance="a"}', values: "261000x120"} # 3 days after 30 minutes
      - {series: 'lockstep_reload_failed{job="lockstep", instance="a"}', values: "1x120"}
    alert_rule_test:
      - eval_time: 30m
        alertname: LockstepNodeDown
        exp_alerts:
          - exp_labels: {severity: warning, job: lockstep, instance: a}
            exp_annotations:
              summary: a does not answer
              description: Its process has ended, or Prometheus can't reach its admin address. The cluster serves as long as a majority is up.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepnodedown
      - eval_time: 30m
        alertname: LockstepNoLeader
        exp_alerts:
          - exp_labels: {severity: critical, job: lockstep}
            exp_annotations:
              summary: lockstep has no leader
              description: Nothing can be written or read, except for stale reads. A majority of the voters must run and reach each other.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepnoleader
      - eval_time: 30m
        alertname: LockstepLeaderChanges
        exp_alerts:
          - exp_labels: {severity: warning, job: lockstep}
            exp_annotations:
              summary: lockstep changes its leader again and again
              description: Disks, the network or the processor keep a leader from answering within an election timeout.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepleaderchanges
      - eval_time: 30m
        alertname: LockstepFollowerLags
        exp_alerts:
          - exp_labels: {severity: warning, job: lockstep, peer: "2"}
            exp_annotations:
              summary: node 2 is 9000 entries behind the leader
              description: It is down, cut off or slow. Beyond the leader's tail (raft.tail-entries) it needs a whole snapshot.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepfollowerlags
      - eval_time: 30m
        alertname: LockstepSlowSync
        exp_alerts:
          - exp_labels: {severity: warning, job: lockstep, instance: a}
            exp_annotations:
              summary: the disk of a takes 398ms for a sync
              description: Every write waits for the syncs of a majority.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepslowsync
      - eval_time: 1m
        alertname: LockstepDiskHangs
        exp_alerts:
          - exp_labels: {severity: critical, job: lockstep, instance: a}
            exp_annotations:
              summary: the disk of a has not answered for 1m 0s
              description: The node stores nothing. Others lead and take writes as long as a majority works without it.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepdiskhangs
      - eval_time: 30m
        alertname: LockstepErrors
        exp_alerts:
          - exp_labels: {severity: critical, job: lockstep}
            exp_annotations:
              summary: 5% of the requests to lockstep fail
              description: The dashboard shows the reasons. Requests that were wrong themselves do not count.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#locksteperrors
      - eval_time: 30m
        alertname: LockstepDiskNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning, job: lockstep, instance: a}
            exp_annotations:
              summary: the disk of a has 1.5 times its reserve left
              description: Below the reserve (storage.disk-reserve) writes are refused.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepdisknearlyfull
      - eval_time: 30m
        alertname: LockstepDiskFull
        exp_alerts:
          - exp_labels: {severity: critical, job: lockstep, instance: a}
            exp_annotations:
              summary: a has a full disk
              description: It refuses puts while it leads. Make room on the disk of its data directory.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepdiskfull
      - eval_time: 30m
        alertname: LockstepDataNearLimit
        exp_alerts:
          - exp_labels: {severity: warning, job: lockstep, instance: a}
            exp_annotations:
              summary: the data of a fill 90% of their limit
              description: At the limit (kv.data-bytes-max) puts are refused. Delete keys, or give every node more memory and a higher limit.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepdatanearlimit
      - eval_time: 30m
        alertname: LockstepHistoryTooShort
        exp_alerts:
          - exp_labels: {severity: warning, job: lockstep}
            exp_annotations:
              summary: 2 reads per second at lockstep want revisions that are gone
              description: Slow lists and clients that come back late begin again. The history (lockstep kv limits) is too short for them.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstephistorytooshort
      - eval_time: 30m
        alertname: LockstepWatcherLags
        exp_alerts:
          - exp_labels: {severity: warning, job: lockstep, instance: a}
            exp_annotations:
              summary: a watcher at a is behind by 75% of the history
              description: Its client takes changes more slowly than they come. When they leave the history its watch ends, and it must read its keys again.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepwatcherlags
      - eval_time: 30m
        alertname: LockstepLeasesNearLimit
        exp_alerts:
          - exp_labels: {severity: warning, job: lockstep}
            exp_annotations:
              summary: lockstep has 90% of the leases that it may have
              description: At the limit new ones are refused, and with them locks and registrations. Those that exist are kept.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepleasesnearlimit
      - eval_time: 30m
        alertname: LockstepRequestKeysNearLimit
        exp_alerts:
          - exp_labels: {severity: warning, job: lockstep}
            exp_annotations:
              summary: lockstep remembers 90% of the request keys that it may
              description: At the limit writes with a new request key are refused until old ones are forgotten.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#locksteprequestkeysnearlimit
      - eval_time: 30m
        alertname: LockstepRestarts
        exp_alerts:
          - exp_labels: {severity: warning, job: lockstep, instance: a}
            exp_annotations:
              summary: a was started 4 times within 15 minutes
              description: The last lines of its log say why it ended.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#locksteprestarts
      - eval_time: 30m
        alertname: LockstepClockDrift
        exp_alerts:
          - exp_labels: {severity: critical, job: lockstep, instance: a, peer: "2"}
            exp_annotations:
              summary: the clocks of a and node 2 drift apart by 2%
              description: Lease reads trust that clocks run alike. Beyond raft.lease-drift a read may miss the newest write.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepclockdrift
      - eval_time: 30m
        alertname: LockstepCertificateExpires
        exp_alerts:
          - exp_labels: {severity: warning, job: lockstep, instance: a}
            exp_annotations:
              summary: the certificate of a expires in 3 days
              description: From then on the other nodes and clients refuse the node, and it can't be started again.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepcertificateexpires
      - eval_time: 30m
        alertname: LockstepReloadFailed
        exp_alerts:
          - exp_labels: {severity: warning, job: lockstep, instance: a}
            exp_annotations:
              summary: a can't use its changed certificate or access file
              description: It continues with what it read before. When it is started again, it needs the new files and fails.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepreloadfailed

  # A node that has exited has no metrics. Only `up` remains, with the value 0.
  - name: all nodes end
    interval: 15s
    input_series:
      - {series: 'up{job="lockstep", namespace="n", instance="a"}', values: "1x20 0x300"}
      - {series: 'up{job="lockstep", namespace="n", instance="b"}', values: "1x20 0x300"}
      - {series: 'up{job="lockstep", namespace="n", instance="c"}', values: "1x20 0x300"}
      - {series: 'lockstep_raft_is_leader{job="lockstep", namespace="n", instance="a"}', values: "1x20 stale"}
      - {series: 'lockstep_raft_is_leader{job="lockstep", namespace="n", instance="b"}', values: "0x20 stale"}
      - {series: 'lockstep_raft_is_leader{job="lockstep", namespace="n", instance="c"}', values: "0x20 stale"}
    alert_rule_test:
      - {eval_time: 5m, alertname: LockstepNoLeader}
      - eval_time: 6m
        alertname: LockstepNoLeader
        exp_alerts: &no_leader
          - exp_labels: {severity: critical, job: lockstep, namespace: n}
            exp_annotations:
              summary: lockstep has no leader
              description: Nothing can be written or read, except for stale reads. A majority of the voters must run and reach each other.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepnoleader
      - {eval_time: 75m, alertname: LockstepNoLeader, exp_alerts: *no_leader}

  - name: all nodes are gone, and with them what Prometheus scrapes
    interval: 15s
    input_series:
      - {series: 'up{job="lockstep", namespace="n", instance="a"}', values: "1x20 stale"}
      - {series: 'lockstep_raft_is_leader{job="lockstep", namespace="n", instance="a"}', values: "1x20 stale"}
    alert_rule_test:
      - {eval_time: 5m, alertname: LockstepNoLeader}
      - {eval_time: 30m, alertname: LockstepNoLeader, exp_alerts: *no_leader}

  - name: the leader ends and another follows it
    interval: 15s
    input_series:
      - {series: 'up{job="lockstep", namespace="n", instance="a"}', values: "1x20 0x100"}
      - {series: 'up{job="lockstep", namespace="n", instance="b"}', values: "1x120"}
      - {series: 'lockstep_raft_is_leader{job="lockstep", namespace="n", instance="a"}', values: "1x20 stale"}
      - {series: 'lockstep_raft_is_leader{job="lockstep", namespace="n", instance="b"}', values: "0x20 1x100"}
    alert_rule_test:
      - {eval_time: 10m, alertname: LockstepNoLeader}

  # The chart's ServiceMonitor gives each release a job of its own.
  - name: one of two clusters in a namespace has no leader
    interval: 15s
    input_series:
      - {series: 'up{job="lockstep", namespace="n", instance="a"}', values: "1x120"}
      - {series: 'up{job="lockstep-other", namespace="n", instance="x"}', values: "1x120"}
      - {series: 'lockstep_raft_is_leader{job="lockstep", namespace="n", instance="a"}', values: "0x120"}
      - {series: 'lockstep_raft_is_leader{job="lockstep-other", namespace="n", instance="x"}', values: "1x120"}
    alert_rule_test:
      - {eval_time: 10m, alertname: LockstepNoLeader, exp_alerts: *no_leader}

  - name: a member without a target is absent, also after a change of leader
    interval: 15s
    input_series:
      - {series: 'lockstep_raft_peer_active{job="lockstep", instance="a", peer="3"}', values: "1x3 0x11 stale"}
      - {series: 'lockstep_raft_peer_active{job="lockstep", instance="b", peer="3"}', values: "_x16 0x40 1x20"}
      - {series: 'lockstep_raft_peer_state{job="lockstep", instance="b", peer="3", state="probe"}', values: "_x16 1x40 0x20"}
      - {series: 'lockstep_raft_peer_state{job="lockstep", instance="b", peer="3", state="replicate"}', values: "_x16 0x40 1x20"}
    alert_rule_test:
      - {eval_time: 5m, alertname: LockstepMemberAbsent}
      - eval_time: 7m
        alertname: LockstepMemberAbsent
        exp_alerts:
          - exp_labels: {severity: warning, job: lockstep, peer: "3"}
            exp_annotations:
              summary: node 3 of lockstep is absent
              description: The leader has not heard from it for 5 minutes, so the cluster may tolerate one failure less. Start the node, replace it, or remove the member.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepmemberabsent
      - {eval_time: 15m, alertname: LockstepMemberAbsent}

  - name: no member is absent that restarts, was removed, or is scraped whenever Raft has cleared its flag
    interval: 15s
    input_series:
      - {series: 'lockstep_raft_peer_active{job="lockstep", instance="a", peer="2"}', values: "1x7 0x15 1x20"}
      - {series: 'lockstep_raft_peer_active{job="lockstep", instance="a", peer="3"}', values: "0x15 stale"}
      - {series: 'lockstep_raft_peer_active{job="lockstep", instance="a", peer="4"}', values: "0x44"}
      - {series: 'lockstep_raft_peer_state{job="lockstep", instance="a", peer="4", state="replicate"}', values: "1x44"}
      - {series: 'lockstep_raft_peer_active{job="lockstep", instance="a", peer="5"}', values: "0x44"}
      - {series: 'lockstep_raft_peer_state{job="lockstep", instance="a", peer="5", state="snapshot"}', values: "1x44"}
    alert_rule_test:
      - {eval_time: 5m45s, alertname: LockstepMemberAbsent}
      - {eval_time: 10m, alertname: LockstepMemberAbsent}

  - name: a slow node has one alert however many nodes report it, and a short spell has none
    interval: 15s
    input_series:
      - {series: 'lockstep_member_slow{job="lockstep", instance="a", member="3", cause="disk"}', values: "0x20 1x40 0x60"}
      - {series: 'lockstep_member_slow{job="lockstep", instance="b", member="3", cause="disk"}', values: "0x20 1x40 0x60"}
      - {series: 'lockstep_member_slow{job="lockstep", instance="a", member="3", cause="cpu"}', values: "0x120"}
      - {series: 'lockstep_member_slow{job="lockstep", instance="a", member="2", cause="link"}', values: "0x36 1x3 0x80"}
    alert_rule_test:
      - {eval_time: 6m, alertname: LockstepSlowNode}
      - eval_time: 10m
        alertname: LockstepSlowNode
        exp_alerts:
          - exp_labels: {severity: warning, job: lockstep, member: "3", cause: disk}
            exp_annotations:
              summary: node 3 of lockstep has a slow disk
              description: The other nodes avoid it, but its own clients may wait. If another voter fails, every write waits for it.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepslownode
      - {eval_time: 20m, alertname: LockstepSlowNode}

  - name: a replacement does not finish, although its state changes; another one does
    interval: 15s
    input_series:
      - {series: 'lockstep_member_replacement{job="lockstep", instance="a", member="2", state="waiting"}', values: "1x40 0x80"}
      - {series: 'lockstep_member_replacement{job="lockstep", instance="a", member="2", state="snapshot"}', values: "0x40 1x80"}
      - {series: 'lockstep_member_replacement{job="lockstep", instance="a", member="3", state="snapshot"}', values: "0x40 1x40 0x40"}
    alert_rule_test:
      - {eval_time: 14m, alertname: LockstepReplacementStuck}
      - eval_time: 18m
        alertname: LockstepReplacementStuck
        exp_alerts:
          - exp_labels: {severity: warning, job: lockstep, member: "2"}
            exp_annotations:
              summary: the replacement of node 2 of lockstep does not finish
              description: Until it does, the cluster tolerates one failure less. lockstep status shows its state.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepreplacementstuck

  - name: a node waits for its replacement; another one is taken at once
    interval: 15s
    input_series:
      - {series: 'lockstep_awaiting_replacement{job="lockstep", instance="a"}', values: "1x120"}
      - {series: 'lockstep_awaiting_replacement{job="lockstep", instance="b"}', values: "0x18 1x2 0x100"}
    alert_rule_test:
      - eval_time: 5m
        alertname: LockstepNodeAwaitsReplacement
        exp_alerts:
          - exp_labels: {severity: warning, job: lockstep, instance: a}
            exp_annotations:
              summary: a can't use its data directory and waits to be replaced
              description: It neither votes nor serves. lockstep status and its log say why, and what to do.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepnodeawaitsreplacement

  - name: a contradiction fires at once, once for the cluster, and through a restart
    interval: 15s
    input_series:
      - {series: 'lockstep_contradictions{job="lockstep", instance="a", kind="diverged_logs"}', values: "0x19 1x3 stale _x3 1x3 0x20"}
      - {series: 'lockstep_contradictions{job="lockstep", instance="b", kind="diverged_logs"}', values: "0x19 1x3 stale"}
      - {series: 'lockstep_contradictions{job="lockstep", instance="a", kind="outdated_peer"}', values: "0x60"}
    alert_rule_test:
      - {eval_time: 4m, alertname: LockstepContradiction, exp_alerts: []}
      - eval_time: 5m
        alertname: LockstepContradiction
        exp_alerts: &contradiction
          - exp_labels: {severity: critical, job: lockstep, kind: diverged_logs}
            exp_annotations:
              summary: lockstep has a node with a wrong data directory (diverged_logs)
              description: One node may have the only copy of acknowledged writes. Keep all data directories, replace no node, and run `lockstep status`.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepcontradiction
      - {eval_time: 6m30s, alertname: LockstepContradiction, exp_alerts: *contradiction}
      - {eval_time: 11m, alertname: LockstepContradiction, exp_alerts: []}

  - name: a node is hardly ever ready; others catch up in time, are down, or wait to be replaced
    interval: 15s
    input_series:
      - {series: 'lockstep_raft_is_leader{job="lockstep", instance="a"}', values: "1x10 0x1 1x70"} # an election
      - {series: 'lockstep_ready{job="lockstep", instance="b"}', values: "0x9 1 0x9 1 0x17 1x40"}
      - {series: 'lockstep_awaiting_replacement{job="lockstep", instance="b"}', values: "0x80"}
      - {series: 'lockstep_ready{job="lockstep", instance="c"}', values: "1x7 0x15 1x56"}
      - {series: 'lockstep_awaiting_replacement{job="lockstep", instance="c"}', values: "0x80"}
      - {series: 'lockstep_ready{job="lockstep", instance="d"}', values: "0x17 stale"}
      - {series: 'lockstep_awaiting_replacement{job="lockstep", instance="d"}', values: "0x17 stale"}
      - {series: 'lockstep_ready{job="lockstep", instance="e"}', values: "0x80"}
      - {series: 'lockstep_awaiting_replacement{job="lockstep", instance="e"}', values: "1x80"}
      - {series: 'lockstep_ready{job="lockstep-leaderless", instance="f"}', values: "0x80"}
      - {series: 'lockstep_awaiting_replacement{job="lockstep-leaderless", instance="f"}', values: "0x80"}
      - {series: 'lockstep_raft_is_leader{job="lockstep-leaderless", instance="f"}', values: "0x80"}
    alert_rule_test:
      - {eval_time: 4m45s, alertname: LockstepNodeNotReady}
      - eval_time: 5m15s
        alertname: LockstepNodeNotReady
        exp_alerts: &not_ready
          - exp_labels: {severity: warning, job: lockstep, instance: b}
            exp_annotations:
              summary: b is not ready
              description: It has hardly served for 5 minutes, so the cluster may tolerate one failure less. lockstep status gives the reason.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepnodenotready
      - {eval_time: 8m, alertname: LockstepNodeNotReady, exp_alerts: *not_ready}
      - {eval_time: 12m, alertname: LockstepNodeNotReady}

  - name: one stalled leader follows another; short stalls fire nothing
    interval: 15s
    input_series:
      - {series: 'lockstep_raft_stall_seconds{job="lockstep", instance="a"}', values: "5 20 0x4 5+15x5 0x20 5 0 0 5 5 0x16"}
      - {series: 'lockstep_raft_stall_seconds{job="lockstep", instance="b"}', values: "0x2 5 20 35 0x50"}
    alert_rule_test:
      - eval_time: 2m
        alertname: LockstepCommitsStall
        exp_alerts: &stall
          - exp_labels: {severity: critical, job: lockstep}
            exp_annotations:
              summary: the leader of lockstep commits nothing
              description: Writes fail. Check the MTU and the firewalls between the nodes, and the followers' disks and memory.
              runbook_url: https://github.com/lockstepdb/lockstep/blob/main/docs/operations.md#lockstepcommitsstall
      - {eval_time: 5m, alertname: LockstepCommitsStall}
      - {eval_time: 9m15s, alertname: LockstepCommitsStall}
      - {eval_time: 10m, alertname: LockstepCommitsStall}

  - name: a scrape every two minutes is enough
    interval: 2m
    input_series:
      - {series: 'lockstep_raft_is_leader{job="lockstep", instance="a"}', values: "1x10"}
      - {series: 'lockstep_raft_stall_seconds{job="lockstep", instance="a"}', values: "5+120x10"}
      - {series: 'lockstep_ready{job="lockstep", instance="b"}', values: "0x10"}
      - {series: 'lockstep_awaiting_replacement{job="lockstep", instance="b"}', values: "0x10"}
    alert_rule_test:
      - {eval_time: 7m45s, alertname: LockstepCommitsStall, exp_alerts: *stall}
      - {eval_time: 7m45s, alertname: LockstepNodeNotReady, exp_alerts: *not_ready}
