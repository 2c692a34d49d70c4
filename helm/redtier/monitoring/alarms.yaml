# Prometheus alerting rules in the format of rule_files in prometheus.yml. The chart builds a PrometheusRule from this
# file. A number followed by a name is a threshold that the chart takes from alarms.thresholds. Each alert has a section
# in docs/runbooks.md.
groups:
  # The label rediscluster distinguishes the exporters of Redtier from other Redis exporters.
  - name: redis
    rules:
      - alert: RedisDown
        expr: redis_up{rediscluster!=""} == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: A Redis node is not responding
          description: Redis in pod {{ $labels.pod }} of RedisCluster {{ $labels.namespace }}/{{ $labels.rediscluster }} is not responding to its exporter.
          runbook_url: docs/runbooks.md#redisdown
      - alert: RedisCpuHigh
        expr: |
          100 * (rate(redis_cpu_user_main_thread_seconds_total{rediscluster!=""}[2m]) + rate(redis_cpu_sys_main_thread_seconds_total{rediscluster!=""}[2m]))
            > 75 # cpuPercent
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: CPU usage of the Redis main thread is high
          description: Pod {{ $labels.pod }} of RedisCluster {{ $labels.namespace }}/{{ $labels.rediscluster }} uses {{ $value | printf "%.0f" }} % of the single CPU core that runs its commands.
          runbook_url: docs/runbooks.md#rediscpuhigh
      - alert: RedisMemoryHigh
        # A full Redis is healthy while it rejects no writes, and either has keys to evict or half of its reserve left.
        # The last known reserve applies while the operator is down. A threshold below 90 asks for an earlier warning,
        # and ignores the reserve.
        expr: |
          100 * redis_memory_used_bytes{rediscluster!=""} / (redis_memory_max_bytes{rediscluster!=""} > 0)
            > 90 # memoryPercent
          unless on (namespace, rediscluster, pod) (
            (
              redis_instance_info{rediscluster!="", maxmemory_policy=~"allkeys-.+"}
              or redis_instance_info{rediscluster!="", maxmemory_policy=~"volatile-.+"}
                and on (namespace, rediscluster, pod) sum without (db) (redis_db_keys_expiring{rediscluster!=""})
                  > clamp_max(sum without (db) (redis_db_keys{rediscluster!=""}) / 10, 100)
              or 100 * (redis_memory_used_bytes{rediscluster!=""} - redis_mem_not_counted_for_eviction_bytes{rediscluster!=""}) / redis_memory_max_bytes{rediscluster!=""}
                <= on (namespace, rediscluster) group_left () 100 - 0.5 * (label_replace(
                  max by (namespace, name) (redtier_rediscluster_memory_reserve_percent)
                    or max by (namespace, name) (last_over_time(redtier_rediscluster_memory_reserve_percent[1d])),
                  "rediscluster", "$1", "name", "(.+)"
                ) > 0)
                and on () vector(90)
                  <= 90 # memoryPercent
            ) unless on (namespace, rediscluster, pod) increase(redis_errors_total{rediscluster!="", err="OOM"}[5m]) > 0
          )
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Redis memory is nearly full
          description: Pod {{ $labels.pod }} of RedisCluster {{ $labels.namespace }}/{{ $labels.rediscluster }} uses {{ $value | printf "%.0f" }} % of its maxMemory, and rejects writes when it is full.
          runbook_url: docs/runbooks.md#redismemoryhigh
      - alert: RedisHitRateLow
        # Ignores low traffic, because queues and reports alone read 20 keys per second that often do not exist. A new
        # cache also needs time to fill.
        expr: |
          100 * sum by (namespace, rediscluster) (rate(redis_keyspace_hits_total{rediscluster!=""}[15m]))
            / (sum by (namespace, rediscluster) (rate(redis_keyspace_hits_total{rediscluster!=""}[15m]) + rate(redis_keyspace_misses_total{rediscluster!=""}[15m])) > 100)
            < 80 # hitRatePercent
        for: 15m
        labels: {severity: info}
        annotations:
          summary: The Redis hit rate is low
          description: Only {{ $value | printf "%.0f" }} % of the key lookups on RedisCluster {{ $labels.namespace }}/{{ $labels.rediscluster }} are hits.
          runbook_url: docs/runbooks.md#redishitratelow
      - alert: RedisClientsHigh
        expr: |
          redis_connected_clients{rediscluster!=""}
            > 10000 # clients
          or redis_connected_clients{rediscluster!=""} and 100 * redis_connected_clients{rediscluster!=""} / redis_max_clients{rediscluster!=""}
            > 80 # clientsPercent
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A Redis node has many client connections
          description: Pod {{ $labels.pod }} of RedisCluster {{ $labels.namespace }}/{{ $labels.rediscluster }} has {{ $value }} connections.
          runbook_url: docs/runbooks.md#redisclientshigh
      - alert: RedisConnectionsRejected
        expr: increase(redis_rejected_connections_total{rediscluster!=""}[5m]) > 0
        labels: {severity: critical}
        annotations:
          summary: Redis is rejecting connections
          description: Pod {{ $labels.pod }} of RedisCluster {{ $labels.namespace }}/{{ $labels.rediscluster }} rejected connections in the last five minutes because it reached maxclients.
          runbook_url: docs/runbooks.md#redisconnectionsrejected
      - alert: RedisSlowCommands
        expr: |
          60 * rate(redis_slowlog_last_id{rediscluster!=""}[5m])
            > 10 # slowCommandsPerMinute
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Slow commands are blocking the clients of a Redis node
          description: Pod {{ $labels.pod }} of RedisCluster {{ $labels.namespace }}/{{ $labels.rediscluster }} adds {{ $value | printf "%.0f" }} commands per minute to its slow log.
          runbook_url: docs/runbooks.md#redisslowcommands
      - alert: RedisEvictions
        # A full cache always evicts, which does no harm while its hit rate is high.
        expr: |
          rate(redis_evicted_keys_total{rediscluster!=""}[5m])
            > 1 # evictionsPerSecond
          unless on (namespace, rediscluster)
            100 * sum by (namespace, rediscluster) (rate(redis_keyspace_hits_total{rediscluster!=""}[15m]))
              / sum by (namespace, rediscluster) (rate(redis_keyspace_hits_total{rediscluster!=""}[15m]) + rate(redis_keyspace_misses_total{rediscluster!=""}[15m]))
              >= 80 # hitRatePercent
        for: 15m
        labels: {severity: info}
        annotations:
          summary: Redis is evicting keys because its memory is full
          description: Pod {{ $labels.pod }} of RedisCluster {{ $labels.namespace }}/{{ $labels.rediscluster }} evicts {{ $value | printf "%.0f" }} keys per second before they expire.
          runbook_url: docs/runbooks.md#redisevictions
      - alert: RedisForkSlow
        expr: |
          redis_latest_fork_seconds{rediscluster!=""}
            > 0.5 # forkSeconds
        labels: {severity: warning}
        annotations:
          summary: Slow forks for persistence are blocking Redis
          description: All clients of pod {{ $labels.pod }} of RedisCluster {{ $labels.namespace }}/{{ $labels.rediscluster }} were blocked for {{ $value | printf "%.2f" }} s while Redis forked to write a snapshot or rewrite the append-only file.
          runbook_url: docs/runbooks.md#redisforkslow
      - alert: RedisDiskFilling
        expr: |
          (
            label_replace(
              100 * kubelet_volume_stats_used_bytes / kubelet_volume_stats_capacity_bytes,
              "name", "$1", "persistentvolumeclaim", "data-(.+)-[0-9]+"
            ) and on (namespace, name) redtier_rediscluster_ready
          ) > 80 # diskPercent
        for: 5m
        labels: {severity: warning, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: A Redis volume is nearly full
          description: PersistentVolumeClaim {{ $labels.persistentvolumeclaim }} of RedisCluster {{ $labels.namespace }}/{{ $labels.name }} is {{ $value | printf "%.0f" }} % full. Redis rejects writes when there is no space left.
          runbook_url: docs/runbooks.md#redisdiskfilling
  - name: rediscluster
    rules:
      - alert: RedisNotWritable
        expr: redtier_rediscluster_ready == 0
        for: 3m
        labels: {severity: critical, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: Clients cannot write to a RedisCluster
          description: RedisCluster {{ $labels.namespace }}/{{ $labels.name }} does not accept writes for some or all keys.
          runbook_url: docs/runbooks.md#redisnotwritable
      - alert: RedisSlotsUncovered
        expr: redtier_rediscluster_uncovered_slots > 0
        for: 1m
        labels: {severity: critical, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: Some hash slots of a RedisCluster are unavailable
          description: No primary serves {{ $value }} of the 16384 slots of RedisCluster {{ $labels.namespace }}/{{ $labels.name }}.
          runbook_url: docs/runbooks.md#redisslotsuncovered
      - alert: RedisReplicationBroken
        expr: redtier_rediscluster_pod_ready == 0
        for: 10m
        labels: {severity: warning, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: A replica is down or out of sync
          description: Pod {{ $labels.pod }} of RedisCluster {{ $labels.namespace }}/{{ $labels.name }} is not running, or is not in sync with its primary.
          runbook_url: docs/runbooks.md#redisreplicationbroken
      - alert: RedisSentinelQuorumLost
        expr: redtier_rediscluster_failover_unavailable > 0
        for: 5m
        labels: {severity: critical, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: Sentinel quorum is lost, so automatic failover is unavailable
          description: Too few sentinels of RedisCluster {{ $labels.namespace }}/{{ $labels.name }} can reach the primary. If the primary fails, no replica will be promoted.
          runbook_url: docs/runbooks.md#redissentinelquorumlost
      - alert: RedisFailover
        # A new leader counts from 0, and its first sample can include a failover. An operator that Prometheus did not
        # see 15 minutes ago may have counted a failover long before that.
        expr: |
          sum by (namespace, name) (
            (redtier_rediscluster_unplanned_failovers_total unless redtier_rediscluster_unplanned_failovers_total offset 15m
              and on () redtier_operator_acting offset 15m)
              or increase(redtier_rediscluster_unplanned_failovers_total[15m])
          ) > 0
        labels: {severity: warning, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: An unplanned failover occurred
          description: A primary of RedisCluster {{ $labels.namespace }}/{{ $labels.name }} failed in the last 15 minutes, and a replica was promoted. The last writes before the failover may be lost.
          runbook_url: docs/runbooks.md#redisfailover
      - alert: RedisWritesDiscarded
        # Counts former primaries, because the number of writes can be unknown. See RedisFailover for the first sample.
        expr: |
          sum by (namespace, name) (
            (redtier_rediscluster_discarded_histories_total unless redtier_rediscluster_discarded_histories_total offset 15m
              and on () redtier_operator_acting offset 15m)
              or increase(redtier_rediscluster_discarded_histories_total[15m])
          ) > 0
        labels: {severity: warning, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: Writes were discarded
          description: In the last 15 minutes, a former primary of RedisCluster {{ $labels.namespace }}/{{ $labels.name }} lost any writes that it had not replicated, or a shard returned empty. The Event WritesDiscarded says what was lost.
          runbook_url: docs/runbooks.md#rediswritesdiscarded
      - alert: RedisActionRequired
        expr: max by (namespace, name, reason) (redtier_rediscluster_action_required) > 0
        for: 5m
        labels: {severity: warning, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: A RedisCluster waits for an administrator
          description: RedisCluster {{ $labels.namespace }}/{{ $labels.name }} waits for an administrator ({{ $labels.reason }}). For the next step, run kubectl redtier status {{ $labels.name }} -n {{ $labels.namespace }}.
          runbook_url: docs/runbooks.md#redisactionrequired
      - alert: RedisCertificateExpiring
        expr: |
          ((redtier_rediscluster_certificate_end_seconds > 0) - time()) / 86400
            < 14 # certificateDays
        for: 5m
        labels: {severity: warning, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: A TLS certificate of a RedisCluster expires soon
          description: A certificate of RedisCluster {{ $labels.namespace }}/{{ $labels.name }} expires in {{ $value | printf "%.1f" }} days. After that, clients cannot connect.
          runbook_url: docs/runbooks.md#rediscertificateexpiring
      - alert: RedisBackupOverdue
        expr: redtier_rediscluster_backup_unhealthy > 0
        for: 10m
        labels: {severity: warning, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: A scheduled backup is overdue
          description: RedisCluster {{ $labels.namespace }}/{{ $labels.name }} has no verified backup for its most recent scheduled time.
          runbook_url: docs/runbooks.md#redisbackupoverdue
      - alert: RedisSourceLagHigh
        expr: |
          redtier_rediscluster_source_lag_seconds
            > 60 # sourceLagSeconds
        for: 5m
        labels: {severity: warning, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: A standby or a migration is behind its source
          description: RedisCluster {{ $labels.namespace }}/{{ $labels.name }} is {{ $value | humanizeDuration }} behind its source. A forced promotion would lose the writes of that period.
          runbook_url: docs/runbooks.md#redissourcelaghigh
      - alert: RedisCopyDiverged
        expr: redtier_rediscluster_source_diverged > 0
        labels: {severity: critical, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: A standby or a migration lacks data of its source
          description: RedisCluster {{ $labels.namespace }}/{{ $labels.name }} could not apply a replicated command, or has evicted keys. A forced promotion would lose that data.
          runbook_url: docs/runbooks.md#rediscopydiverged
      - alert: RedisSourceWritable
        expr: redtier_rediscluster_source_writable > 0
        labels: {severity: critical, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: The source of a promoted RedisCluster accepts writes again
          description: The source of RedisCluster {{ $labels.namespace }}/{{ $labels.name }} accepts or has received writes since the promotion. These writes do not reach the RedisCluster.
          runbook_url: docs/runbooks.md#redissourcewritable
      - alert: RedisSourceUnchecked
        expr: redtier_rediscluster_source_unchecked > 0
        for: 15m
        labels: {severity: warning, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: The source of a promoted RedisCluster cannot be checked for writes
          description: The operator cannot tell whether the source of RedisCluster {{ $labels.namespace }}/{{ $labels.name }} accepts writes. If the source is retired, remove spec.source.
          runbook_url: docs/runbooks.md#redissourceunchecked
  - name: redtier
    rules:
      - alert: RedtierPolicyNotEnforced
        expr: sum by (namespace, kind, name, rediscluster) (redtier_policy_problem{type="Enforced"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: A policy is not enforced
          description: "{{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} on RedisCluster {{ $labels.rediscluster }} is not enforced by all instances, or the enforced version differs from its spec."
          runbook_url: docs/runbooks.md#redtierpolicynotenforced
      - alert: RedtierSidecarMissing
        expr: sum by (namespace, kind, name, rediscluster) (redtier_policy_problem{type="NotIntercepted"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Requests are bypassing the sidecar
          description: "Pods selected by {{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} (RedisCluster {{ $labels.rediscluster }}) have no sidecar, or a Service bypasses the sidecar. The policy's limits and caches do not apply to these requests."
          runbook_url: docs/runbooks.md#redtiersidecarmissing
      - alert: RedtierLimitsFailingOpen
        # A failover takes only seconds and should not fire this alert.
        expr: sum by (namespace, pod) (rate(redtier_limit_degraded_total[2m])) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Rate limits cannot reach Redis
          description: Pod {{ $labels.pod }} in namespace {{ $labels.namespace }} cannot reach the RedisCluster that stores its rate limit counters. Each limit follows its onRedisFailure setting, which allows all requests by default.
          runbook_url: docs/runbooks.md#redtierlimitsfailingopen
      - alert: RedtierNamespaceOverBudget
        # A namespace that keeps writing alternates between both states, which should be one alert.
        expr: max by (namespace, rediscluster_namespace, rediscluster) (max_over_time(redtier_namespace_over_budget[10m])) > 0
        labels: {severity: warning}
        annotations:
          summary: A namespace exceeds its memory budget
          description: Namespace {{ $labels.namespace }} exceeded its memory budget on RedisCluster {{ $labels.rediscluster_namespace }}/{{ $labels.rediscluster }} in the last 10 minutes. While it does, its caches store no new values, and every miss goes to the origin.
          runbook_url: docs/runbooks.md#redtiernamespaceoverbudget
      - alert: RedtierQueueStalled
        expr: |
          max by (namespace, name, queue) (redtier_policy_queue_age_seconds and redtier_policy_queue_paused == 0)
            > 600 # backlogSeconds
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Jobs wait too long for a worker
          description: The oldest job in queue {{ $labels.queue }} of CachePolicy {{ $labels.namespace }}/{{ $labels.name }} has been due for {{ $value | humanizeDuration }}.
          runbook_url: docs/runbooks.md#redtierqueuestalled
      - alert: RedtierQueueDeadLetters
        expr: |
          max by (namespace, name, queue) (delta(redtier_policy_queue_jobs{state="dead"}[30m])) > 0
        labels: {severity: warning}
        annotations:
          summary: Jobs have become dead letters
          description: Queue {{ $labels.queue }} of CachePolicy {{ $labels.namespace }}/{{ $labels.name }} has more dead letters than 30 minutes ago. These jobs do not run again until you retry them.
          runbook_url: docs/runbooks.md#redtierqueuedeadletters
      - alert: RedtierQueueDeadLettersDeleted
        expr: |
          max by (namespace, name, queue) (increase(redtier_policy_queue_deleted_dead_letters_total[30m])) > 0
        labels: {severity: critical}
        annotations:
          summary: Dead letters are being deleted
          description: Queue {{ $labels.queue }} of CachePolicy {{ $labels.namespace }}/{{ $labels.name }} exceeds maxDeadLetters. Each further dead letter deletes the oldest one, with its payload.
          runbook_url: docs/runbooks.md#redtierqueuedeadlettersdeleted
      - alert: RedtierCacheLoadsRejected
        expr: |
          max by (namespace, name, cache) (redtier_policy_cache_rejected_loads) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A cache rejects reads to protect its origin
          description: Cache {{ $labels.cache }} of CachePolicy {{ $labels.namespace }}/{{ $labels.name }} rejects about {{ $value }} reads per minute, because its instances have reached loadLimit.
          runbook_url: docs/runbooks.md#redtiercacheloadsrejected
      - alert: RedtierCacheInvalidationsDropped
        expr: |
          sum by (namespace, cache) (increase(redtier_cache_invalidations_dropped_total[30m])) > 0
        labels: {severity: warning}
        annotations:
          summary: A cache may serve outdated values
          description: Cache {{ $labels.cache }} in namespace {{ $labels.namespace }} has dropped invalidations while Redis was unavailable. Purge the cache when Redis is available.
          runbook_url: docs/runbooks.md#redtiercacheinvalidationsdropped
      - alert: RedtierWriteBehindStalled
        expr: |
          max by (namespace, name, cache) (redtier_policy_write_behind_age_seconds)
            > 600 # backlogSeconds
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Write-behind changes do not reach the origin
          description: The oldest change in cache {{ $labels.cache }} of CachePolicy {{ $labels.namespace }}/{{ $labels.name }} has been pending for {{ $value | humanizeDuration }}.
          runbook_url: docs/runbooks.md#redtierwritebehindstalled
      - alert: RedtierWriteBehindDeadLetters
        expr: |
          max by (namespace, name, cache) (delta(redtier_policy_write_behind_changes{state="dead"}[30m])) > 0
            or max by (namespace, name, cache) (redtier_policy_write_behind_changes{state="dead"}) > 10000
        labels: {severity: warning}
        annotations:
          summary: Write-behind changes have become dead letters
          description: Cache {{ $labels.cache }} of CachePolicy {{ $labels.namespace }}/{{ $labels.name }} has more dead letters than 30 minutes ago, or more than 10,000. The origin lacks these changes. Dead letters beyond 10,000 count toward maxPending, at which writes fail.
          runbook_url: docs/runbooks.md#redtierwritebehinddeadletters
      - alert: RedtierOperatorNotActing
        expr: absent(redtier_operator_acting == 1)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The Redtier operator has no leader
          description: No Redtier operator pod is the leader, or Prometheus cannot scrape the leader. After the next failover, the Services of RedisClusters in Sentinel mode will not point to the new primary. Changes and repairs are on hold.
          runbook_url: docs/runbooks.md#redtieroperatornotacting
