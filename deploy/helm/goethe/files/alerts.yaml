# Alert rules for Prometheus. `job` is the name that Prometheus gives the members.
groups:
  - name: goethe
    rules:
      - alert: GoetheTakesNoWrites
        expr: sum by (namespace, job) (goethe_log_writable unless goethe_bucket_replica == 1) < 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: No member of {{ $labels.job }} takes writes.
          action: Run `goethe cluster status`, or `goethe doctor` for servers on PostgreSQL. It names the cause.
      # Without metrics, the other alerts are silent. A pod that is pending or deleted has not even `up`.
      - alert: GoetheIsGone
        expr: |-
          count by (namespace, job) (last_over_time(goethe_log_writable[1d]))
            unless count by (namespace, job) (goethe_log_writable)
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Prometheus gets no metrics from any member of {{ $labels.job }}.
          action: Look at the pods. This alert ends after a day, even if they do not return.
      - alert: GoetheMemberIsDown
        expr: up{job=~".*goethe.*"} < 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Prometheus does not reach {{ $labels.pod }} of {{ $labels.job }}.
          action: Look at the pod and its log.
      - alert: GoetheCannotLoseAMember
        expr: |-
          max by (namespace, job) (goethe_cluster_in_sync_members * goethe_cluster_leader)
            <= max by (namespace, job) (goethe_cluster_in_sync_members_needed * goethe_cluster_leader)
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: If {{ $labels.job }} loses one more member, it takes no writes.
          action: Run `goethe cluster status`, and bring back the member that is missing.
      - alert: GoetheCoordinatorDoesNotAnswer
        expr: min by (namespace, job) (goethe_cluster_coordinator_answers) < 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The coordinator of {{ $labels.job }} does not answer some or all members, so these cannot take over.
          action: Run `goethe cluster status`, and check etcd or the Kubernetes API server.
      - alert: GoetheClusterHasAProblem
        expr: goethe_cluster_problem > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Member {{ $labels.pod }} reports a problem, such as a lost Lease. Perhaps no member can take over.
          action: Run `goethe cluster status`. It names the cause. After a lost Lease, run `goethe cluster recover` at the leader.
      - alert: GoetheDiskIsNearlyFull
        expr: goethe_disk_free_bytes < 2 * goethe_disk_reserve_bytes
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The disk of {{ $labels.pod }} is nearly full. Below its reserve it takes no appends.
          action: Enlarge the disk, or remove old events with `goethe retention` or `goethe trim`.
      - alert: GoetheMemberIsBehind
        expr: max by (namespace, job, member) (goethe_cluster_member_behind_entries) > 10000
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Member {{ $labels.member }} of {{ $labels.job }} does not catch up.
          action: Look at its log, disk and network.
      - alert: GoetheMemberNeedsHelp
        expr: max by (namespace, job, member) (goethe_cluster_member_damaged + goethe_cluster_member_stuck) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Member {{ $labels.member }} of {{ $labels.job }} is damaged, or cannot catch up.
          action: Run `goethe cluster status`, which says why.
      # A series begins with its first failures, also after a restart, so `rate` does not see these.
      - alert: GoetheRequestsFail
        expr: |-
          sum by (namespace, job, code) (
            goethe_requests_total{code=~"GOETHE_(INTERNAL|CORRUPT|WRITE_FAILED)"}
              unless last_over_time(goethe_requests_total{code=~"GOETHE_(INTERNAL|CORRUPT|WRITE_FAILED)"}[1h] offset 10m)
            or goethe_requests_total{code=~"GOETHE_(INTERNAL|CORRUPT|WRITE_FAILED)"}
              unless goethe_requests_total{code=~"GOETHE_(INTERNAL|CORRUPT|WRITE_FAILED)"} offset 10m
              and on (namespace, job, instance) up offset 10m == 1
            or goethe_requests_total{code=~"GOETHE_(INTERNAL|CORRUPT|WRITE_FAILED)"}
              and on (namespace, job, instance) time() - process_start_time_seconds < 900
            or rate(goethe_requests_total{code=~"GOETHE_(INTERNAL|CORRUPT|WRITE_FAILED)"}[10m])
          ) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: Requests to {{ $labels.job }} fail with {{ $labels.code }}.
          action: Look at the log of the servers, and run `goethe doctor`.
      - alert: GoetheClockIsBehind
        expr: goethe_log_clock_behind_seconds > 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The clock of {{ $labels.pod }} is behind the last event.
          action: Check the time synchronisation of the nodes.
      - alert: GoetheRetentionIsHeld
        expr: goethe_log_retention_held_seconds > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The clock of {{ $labels.pod }} has jumped ahead, and retention by age will follow it within a day.
          action: Check the clock, and correct it before retention removes events too early.
      - alert: GoetheErasureDoesNotEnd
        expr: last_over_time(goethe_log_pending_erasures[5m]) > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: Redacted or deleted data has stayed in the files of {{ $labels.pod }} for an hour.
          action: Look at the log of the server, and run `goethe verify`.
      - alert: GoetheScheduledEventsAreLate
        expr: goethe_log_scheduled_overdue_seconds > 60
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A scheduled event of {{ $labels.job }} is more than a minute overdue.
          action: Run `goethe doctor`, and check the clocks, the free disk space and the logged errors.
      - alert: GoetheJobsWait
        expr: |-
          max by (namespace, job, topics, consumer) (goethe_consumer_waiting_seconds) > 3600
            or max by (namespace, job, topics, consumer) (goethe_consumer_waiting_partial unless goethe_consumer_waiting_events > 0) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: An event has waited for consumer {{ $labels.consumer }} of {{ $labels.job }} for over an hour, or the consumer is too far behind to tell.
          action: Run `goethe cursors`. Start, resume or add workers, or delete a consumer that nobody needs.
      - alert: GoetheJobsAreLost
        expr: time() - max by (namespace, job, topics, consumer) (goethe_consumer_last_loss_seconds) < 3600
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: Retention or a trim has removed events that consumer {{ $labels.consumer }} of {{ $labels.job }} had not finished.
          action: Run `goethe cursors`. Protect the consumer with `goethe hold`, or delete it if nobody needs it.
      - alert: GoetheFilesAreDamaged
        expr: goethe_log_damaged_segments > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The log of {{ $labels.pod }} has damaged files.
          action: Run `goethe verify`, and check the disk.
      - alert: GoetheDatabaseDoesNotAnswer
        expr: goethe_postgres_reachable < 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: The server {{ $labels.pod }} of {{ $labels.job }} cannot reach its database.
          action: Run `goethe doctor` in the pod.
      - alert: GoetheAppendsWaitForTheLock
        expr: max by (namespace, job) (goethe_postgres_lock_wait_seconds > 5)
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: A transaction in the database keeps the appends of {{ $labels.job }} waiting.
          action: Run `goethe doctor` in a pod. It names the connection that has the lock.
      - alert: GoetheBucketFails
        expr: goethe_bucket_failing > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: The requests of {{ $labels.pod }} to its bucket fail, or its leader has no bucket.
          action: Run `goethe bucket status`. It names the cause.
      - alert: GoetheBucketIsBehind
        expr: goethe_bucket_behind_seconds > 60
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The log of {{ $labels.pod }} and its bucket are more than a minute apart.
          action: Run `goethe doctor`, and check the bandwidth to the bucket.
      - alert: GoetheBucketHasNoCopy
        expr: goethe_bucket_restorable_from_seconds == 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: The bucket of {{ $labels.job }} has no complete copy of the log.
          action: Look at the log of the server, and check the bandwidth to the bucket.
      - alert: GoetheWorkflowFails
        expr: max by (namespace, job, journal) (goethe_workflow_last_failure_seconds) > time() - 3600
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: A run of a workflow in {{ $labels.job }} has failed during the last hour.
          action: Run `goethe workflows --state failed`. Remove the cause, and retry the runs.
      - alert: GoetheWorkflowHeld
        expr: max by (namespace, job, journal) (goethe_workflow_held_runs) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A run of a workflow in {{ $labels.job }} is suspended, because the code of its workers does not fit it.
          action: Run `goethe workflows --held`, with `--topic` for another journal. Roll the release back, or guard its change with `run.patched`.
      - alert: GoetheWorkflowOwesUndo
        expr: max by (namespace, job, journal) (goethe_workflow_owing_runs) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: A run of a workflow in {{ $labels.job }} is stopped, and still owes an undo such as a refund.
          action: Run `goethe workflows --owing`, with `--topic` for another journal. Remove the cause, and retry the runs.
