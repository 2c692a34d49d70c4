# Alarms for Prometheus, as rule_files of prometheus.yml takes them; the chart makes a PrometheusRule of this file. A number with a name
# behind it is a threshold that the chart takes from alarms.thresholds. Each alarm has its section in docs/runbooks.md.
groups:
  - name: redis
    rules:
      - alert: RedisDown
        expr: redis_up == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: A Redis does not answer
          description: The Redis of pod {{ $labels.pod }} of RedisCluster {{ $labels.namespace }}/{{ $labels.rediscluster }} does not answer its exporter.
          runbook_url: docs/runbooks.md#redisdown
      - alert: RedisCpuHigh
        expr: |
          100 * (rate(redis_cpu_user_main_thread_seconds_total[2m]) + rate(redis_cpu_sys_main_thread_seconds_total[2m]))
            > 75 # cpuPercent
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: The thread that runs commands of Redis is busy
          description: Pod {{ $labels.pod }} of RedisCluster {{ $labels.namespace }}/{{ $labels.rediscluster }} uses {{ $value | printf "%.0f" }} % of the one processor that can run its commands.
          runbook_url: docs/runbooks.md#rediscpuhigh
      - alert: RedisMemoryHigh
        expr: |
          100 * redis_memory_used_bytes / (redis_memory_max_bytes > 0)
            > 90 # memoryPercent
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The memory of Redis is nearly full
          description: Pod {{ $labels.pod }} of RedisCluster {{ $labels.namespace }}/{{ $labels.rediscluster }} uses {{ $value | printf "%.0f" }} % of its maxMemory.
          runbook_url: docs/runbooks.md#redismemoryhigh
      - alert: RedisHitRateLow
        # Few look-ups say nothing: queues and reports alone read 20 keys a second that often are not there. And a new cache has to fill first.
        expr: |
          100 * sum by (namespace, rediscluster) (rate(redis_keyspace_hits_total[15m]))
            / (sum by (namespace, rediscluster) (rate(redis_keyspace_hits_total[15m]) + rate(redis_keyspace_misses_total[15m])) > 100)
            < 80 # hitRatePercent
        for: 15m
        labels: {severity: info}
        annotations:
          summary: Many look-ups find nothing in Redis
          description: Only {{ $value | printf "%.0f" }} % of the keys that are read on RedisCluster {{ $labels.namespace }}/{{ $labels.rediscluster }} exist.
          runbook_url: docs/runbooks.md#redishitratelow
      - alert: RedisClientsHigh
        expr: |
          redis_connected_clients
            > 10000 # clients
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A Redis has very many clients
          description: Pod {{ $labels.pod }} of RedisCluster {{ $labels.namespace }}/{{ $labels.rediscluster }} has {{ $value }} connections.
          runbook_url: docs/runbooks.md#redisclientshigh
      - alert: RedisConnectionsRejected
        expr: increase(redis_rejected_connections_total[5m]) > 0
        labels: {severity: critical}
        annotations:
          summary: Redis refuses connections
          description: Pod {{ $labels.pod }} of RedisCluster {{ $labels.namespace }}/{{ $labels.rediscluster }} has refused connections in the last five minutes, since it had maxclients of them.
          runbook_url: docs/runbooks.md#redisconnectionsrejected
      - alert: RedisSlowCommands
        expr: |
          60 * rate(redis_slowlog_last_id[5m])
            > 10 # slowCommandsPerMinute
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Slow commands hold up all clients of a Redis
          description: Pod {{ $labels.pod }} of RedisCluster {{ $labels.namespace }}/{{ $labels.rediscluster }} adds {{ $value | printf "%.0f" }} commands a minute to its slow log.
          runbook_url: docs/runbooks.md#redisslowcommands
      - alert: RedisEvictions
        expr: |
          rate(redis_evicted_keys_total[5m])
            > 1 # evictionsPerSecond
        for: 15m
        labels: {severity: info}
        annotations:
          summary: Redis removes keys for want of memory
          description: Pod {{ $labels.pod }} of RedisCluster {{ $labels.namespace }}/{{ $labels.rediscluster }} evicts {{ $value | printf "%.0f" }} keys a second before their time.
          runbook_url: docs/runbooks.md#redisevictions
      - alert: RedisForkSlow
        expr: |
          redis_latest_fork_seconds
            > 0.5 # forkSeconds
        labels: {severity: warning}
        annotations:
          summary: Redis stands still when it writes its data to disk
          description: All clients of pod {{ $labels.pod }} of RedisCluster {{ $labels.namespace }}/{{ $labels.rediscluster }} had to wait for {{ $value | printf "%.2f" }} s while it began to write a snapshot or a new append-only file.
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
          summary: A volume of Redis is nearly full
          description: PersistentVolumeClaim {{ $labels.persistentvolumeclaim }} of RedisCluster {{ $labels.namespace }}/{{ $labels.name }} is full to {{ $value | printf "%.0f" }} %. Redis refuses writes when there is no space left.
          runbook_url: docs/runbooks.md#redisdiskfilling
  - name: rediscluster
    rules:
      - alert: RedisNotWritable
        expr: redtier_rediscluster_ready == 0
        for: 3m
        labels: {severity: critical, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: Clients can't write to a RedisCluster
          description: RedisCluster {{ $labels.namespace }}/{{ $labels.name }} takes no writes, or not for all keys.
          runbook_url: docs/runbooks.md#redisnotwritable
      - alert: RedisSlotsUncovered
        expr: redtier_rediscluster_uncovered_slots > 0
        for: 1m
        labels: {severity: critical, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: Some keys of a RedisCluster can't be used
          description: Nobody serves {{ $value }} of the 16384 slots of RedisCluster {{ $labels.namespace }}/{{ $labels.name }}.
          runbook_url: docs/runbooks.md#redisslotsuncovered
      - alert: RedisReplicationBroken
        expr: redtier_rediscluster_pod_ready == 0
        for: 10m
        labels: {severity: warning, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: A copy of the data is missing
          description: Pod {{ $labels.pod }} of RedisCluster {{ $labels.namespace }}/{{ $labels.name }} does not run, or is not in sync with its primary.
          runbook_url: docs/runbooks.md#redisreplicationbroken
      - alert: RedisSentinelQuorumLost
        expr: redtier_rediscluster_failover_unavailable > 0
        for: 5m
        labels: {severity: critical, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: Automatic failover does not work
          description: Too few sentinels of RedisCluster {{ $labels.namespace }}/{{ $labels.name }} can reach the primary. If the primary fails, no replica is promoted.
          runbook_url: docs/runbooks.md#redissentinelquorumlost
      - alert: RedisFailover
        # An operator that has just taken over counts from 0, and its first figure may include a failover. One that Prometheus
        # did not see 15 minutes ago may have counted long before that.
        expr: |
          sum by (namespace, name) (
            (redtier_rediscluster_unplanned_failovers_total unless redtier_rediscluster_unplanned_failovers_total offset 15m
              and on () redtier_operator_acting offset 15m)
              or increase(redtier_rediscluster_unplanned_failovers_total[15m])
          ) > 0
        labels: {severity: warning, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: A primary has failed and was replaced
          description: A primary of RedisCluster {{ $labels.namespace }}/{{ $labels.name }} failed in the last 15 minutes, and a replica took its place. The last writes before that may be lost.
          runbook_url: docs/runbooks.md#redisfailover
      - alert: RedisCertificateExpiring
        expr: |
          ((redtier_rediscluster_certificate_end_seconds > 0) - time()) / 86400
            < 14 # certificateDays
        for: 5m
        labels: {severity: warning, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: A certificate of a RedisCluster ends soon
          description: A certificate of RedisCluster {{ $labels.namespace }}/{{ $labels.name }} ends in {{ $value | printf "%.1f" }} days. Then clients refuse to connect.
          runbook_url: docs/runbooks.md#rediscertificateexpiring
      - alert: RedisBackupOverdue
        expr: redtier_rediscluster_backup_unhealthy > 0
        for: 10m
        labels: {severity: warning, rediscluster: "{{ $labels.name }}"}
        annotations:
          summary: A backup is missing
          description: RedisCluster {{ $labels.namespace }}/{{ $labels.name }} has no verified backup of the last time that one was due.
          runbook_url: docs/runbooks.md#redisbackupoverdue
  - name: redtier
    rules:
      - alert: RedtierPolicyNotEnforced
        expr: sum by (namespace, kind, name, rediscluster) (redtier_policy_problem{type="Enforced"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: A policy is not in force
          description: "{{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} on RedisCluster {{ $labels.rediscluster }} is not in force in all instances, or not as it is written."
          runbook_url: docs/runbooks.md#redtierpolicynotenforced
      - alert: RedtierSidecarMissing
        expr: sum by (namespace, kind, name, rediscluster) (redtier_policy_problem{type="NotIntercepted"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Requests get past the sidecar
          description: "Pods to which {{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} (RedisCluster {{ $labels.rediscluster }}) applies lack their sidecar, or a Service leads past it: its limits and caches do not apply to these requests."
          runbook_url: docs/runbooks.md#redtiersidecarmissing
      - alert: RedtierLimitsFailingOpen
        # A failover takes seconds, and is no reason to wake anybody.
        expr: sum by (namespace, pod) (rate(redtier_limit_degraded_total[2m])) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Rate limits are decided without Redis
          description: Pod {{ $labels.pod }} in namespace {{ $labels.namespace }} does not reach the RedisCluster that counts for its rate limits. Each follows its onRedisFailure, which by default lets requests pass.
          runbook_url: docs/runbooks.md#redtierlimitsfailingopen
      - alert: RedtierOperatorNotActing
        expr: absent(redtier_operator_acting == 1)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: No operator looks after RedisClusters
          description: No Redtier operator acts, or Prometheus does not see it. The Services of all RedisClusters with sentinels lead nowhere after the next failover, and changes and repairs wait.
          runbook_url: docs/runbooks.md#redtieroperatornotacting
