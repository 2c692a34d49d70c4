# What promtool test rules holds of redtier/monitoring/alarms.yaml, for helm/check-alarms: each alarm fires on its cause (namespace bad), is
# silent below it (namespace good), and about series that are missing.
rule_files: [redtier/monitoring/alarms.yaml]
evaluation_interval: 1m
tests:
  - name: all but one are silent without series
    interval: 1m
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS)', eval_time: 30m, exp_samples: [{labels: '{alertname="RedtierOperatorNotActing"}', value: 1}]}

  - name: an operator acts, and another one stands by
    interval: 1m
    input_series:
      - {series: 'redtier_operator_acting{pod="a"}', values: '1x10 0x30'}
      - {series: 'redtier_operator_acting{pod="b"}', values: '0x10 1x10 0x20'}
    promql_expr_test:
      - {expr: 'count(ALERTS)', eval_time: 21m, exp_samples: []}
      - {expr: 'count(ALERTS{alertstate="firing"})', eval_time: 30m, exp_samples: [{labels: '{}', value: 1}]}
    alert_rule_test:
      - eval_time: 30m
        alertname: RedtierOperatorNotActing
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: The Redtier operator has no leader
              description: No Redtier operator pod is the leader, or Prometheus cannot scrape the leader. After the next failover, the Services of RedisClusters in Sentinel mode will not point to the new primary. Changes and repairs are on hold.
              runbook_url: docs/runbooks.md#redtieroperatornotacting

  - name: figures of Redis
    interval: 1m
    input_series:
      - {series: 'redtier_operator_acting', values: '1x60'}
      - {series: 'redis_up{namespace="bad", rediscluster="shop", pod="shop-0"}', values: '0x60'}
      - {series: 'redis_up{namespace="good", rediscluster="shop", pod="shop-0"}', values: '1x20 0x3 1x40'}
      - {series: 'redis_cpu_user_main_thread_seconds_total{namespace="bad", rediscluster="shop", pod="shop-0"}', values: '0+40x60'}
      - {series: 'redis_cpu_sys_main_thread_seconds_total{namespace="bad", rediscluster="shop", pod="shop-0"}', values: '0+8x60'}
      - {series: 'redis_cpu_user_main_thread_seconds_total{namespace="good", rediscluster="shop", pod="shop-0"}', values: '0+40x60'}
      - {series: 'redis_cpu_sys_main_thread_seconds_total{namespace="good", rediscluster="shop", pod="shop-0"}', values: '0+4x60'}
      - {series: 'redis_memory_used_bytes{namespace="bad", rediscluster="shop", pod="shop-0"}', values: '91x60'}
      - {series: 'redis_memory_max_bytes{namespace="bad", rediscluster="shop", pod="shop-0"}', values: '100x60'}
      - {series: 'redis_memory_used_bytes{namespace="good", rediscluster="shop", pod="shop-0"}', values: '90x60'}
      - {series: 'redis_memory_max_bytes{namespace="good", rediscluster="shop", pod="shop-0"}', values: '100x60'}
      - {series: 'redis_memory_used_bytes{namespace="unlimited", rediscluster="shop", pod="shop-0"}', values: '90x60'}
      - {series: 'redis_memory_max_bytes{namespace="unlimited", rediscluster="shop", pod="shop-0"}', values: '0x60'}
      - {series: 'redis_keyspace_hits_total{namespace="bad", rediscluster="shop", pod="shop-0"}', values: '0+7900x60'}
      - {series: 'redis_keyspace_misses_total{namespace="bad", rediscluster="shop", pod="shop-0"}', values: '0+2100x60'}
      - {series: 'redis_keyspace_hits_total{namespace="good", rediscluster="shop", pod="shop-0"}', values: '0+8100x60'}
      - {series: 'redis_keyspace_misses_total{namespace="good", rediscluster="shop", pod="shop-0"}', values: '0+1900x60'}
      - {series: 'redis_keyspace_hits_total{namespace="idle", rediscluster="shop", pod="shop-0"}', values: '0+1x60'}
      - {series: 'redis_keyspace_misses_total{namespace="idle", rediscluster="shop", pod="shop-0"}', values: '0+900x60'}
      - {series: 'redis_connected_clients{namespace="bad", rediscluster="shop", pod="shop-0"}', values: '10001x60'}
      - {series: 'redis_connected_clients{namespace="good", rediscluster="shop", pod="shop-0"}', values: '10000x60'}
      - {series: 'redis_rejected_connections_total{namespace="bad", rediscluster="shop", pod="shop-0"}', values: '0x57 3x3'}
      - {series: 'redis_rejected_connections_total{namespace="good", rediscluster="shop", pod="shop-0"}', values: '0x2 7x60'}
      - {series: 'redis_slowlog_last_id{namespace="bad", rediscluster="shop", pod="shop-0"}', values: '0+11x60'}
      - {series: 'redis_slowlog_last_id{namespace="good", rediscluster="shop", pod="shop-0"}', values: '0+9x60'}
      - {series: 'redis_evicted_keys_total{namespace="bad", rediscluster="shop", pod="shop-0"}', values: '0+70x60'}
      - {series: 'redis_evicted_keys_total{namespace="good", rediscluster="shop", pod="shop-0"}', values: '0+60x60'}
      - {series: 'redis_latest_fork_seconds{namespace="bad", rediscluster="shop", pod="shop-0"}', values: '0.51x60'}
      - {series: 'redis_latest_fork_seconds{namespace="good", rediscluster="shop", pod="shop-0"}', values: '0.5x60'}
      - {series: 'redtier_rediscluster_ready{namespace="bad", name="shop"}', values: '1x60'}
      - {series: 'redtier_rediscluster_ready{namespace="good", name="shop"}', values: '1x60'}
      - {series: 'kubelet_volume_stats_used_bytes{namespace="bad", persistentvolumeclaim="data-shop-2"}', values: '81x60'}
      - {series: 'kubelet_volume_stats_capacity_bytes{namespace="bad", persistentvolumeclaim="data-shop-2"}', values: '100x60'}
      - {series: 'kubelet_volume_stats_used_bytes{namespace="good", persistentvolumeclaim="data-shop-2"}', values: '80x60'}
      - {series: 'kubelet_volume_stats_capacity_bytes{namespace="good", persistentvolumeclaim="data-shop-2"}', values: '100x60'}
      - {series: 'kubelet_volume_stats_used_bytes{namespace="good", persistentvolumeclaim="data-database-0"}', values: '99x60'}
      - {series: 'kubelet_volume_stats_capacity_bytes{namespace="good", persistentvolumeclaim="data-database-0"}', values: '100x60'}
    promql_expr_test:
      - expr: count by (alertname, namespace, rediscluster) (ALERTS{alertstate="firing"})
        eval_time: 59m
        exp_samples:
          - {labels: '{alertname="RedisClientsHigh", namespace="bad", rediscluster="shop"}', value: 1}
          - {labels: '{alertname="RedisConnectionsRejected", namespace="bad", rediscluster="shop"}', value: 1}
          - {labels: '{alertname="RedisCpuHigh", namespace="bad", rediscluster="shop"}', value: 1}
          - {labels: '{alertname="RedisDiskFilling", namespace="bad", rediscluster="shop"}', value: 1}
          - {labels: '{alertname="RedisDown", namespace="bad", rediscluster="shop"}', value: 1}
          - {labels: '{alertname="RedisEvictions", namespace="bad", rediscluster="shop"}', value: 1}
          - {labels: '{alertname="RedisForkSlow", namespace="bad", rediscluster="shop"}', value: 1}
          - {labels: '{alertname="RedisHitRateLow", namespace="bad", rediscluster="shop"}', value: 1}
          - {labels: '{alertname="RedisMemoryHigh", namespace="bad", rediscluster="shop"}', value: 1}
          - {labels: '{alertname="RedisSlowCommands", namespace="bad", rediscluster="shop"}', value: 1}

  - name: a full and healthy Redis
    interval: 1m
    input_series:
      - {series: 'redtier_operator_acting', values: '1x30'}
      - {series: 'redis_instance_info{namespace="lru", rediscluster="shop", pod="shop-0", maxmemory_policy="allkeys-lru"}', values: '1x30'}
      - {series: 'redis_memory_used_bytes{namespace="lru", rediscluster="shop", pod="shop-0"}', values: '100x30'}
      - {series: 'redis_memory_max_bytes{namespace="lru", rediscluster="shop", pod="shop-0"}', values: '100x30'}
      - {series: 'redis_errors_total{namespace="lru", rediscluster="shop", pod="shop-0", err="OOM"}', values: '7x30'}
      - {series: 'redis_evicted_keys_total{namespace="lru", rediscluster="shop", pod="shop-0"}', values: '0+1000x30'}
      - {series: 'redis_keyspace_hits_total{namespace="lru", rediscluster="shop", pod="shop-0"}', values: '0+9000x30'}
      - {series: 'redis_keyspace_misses_total{namespace="lru", rediscluster="shop", pod="shop-0"}', values: '0+1000x30'}
      - {series: 'redis_instance_info{namespace="volatile", rediscluster="shop", pod="shop-0", maxmemory_policy="volatile-lru"}', values: '1x30'}
      - {series: 'redis_memory_used_bytes{namespace="volatile", rediscluster="shop", pod="shop-0"}', values: '100x30'}
      - {series: 'redis_memory_max_bytes{namespace="volatile", rediscluster="shop", pod="shop-0"}', values: '100x30'}
      - {series: 'redis_db_keys{namespace="volatile", rediscluster="shop", pod="shop-0", db="db0"}', values: '90000x30'}
      - {series: 'redis_db_keys_expiring{namespace="volatile", rediscluster="shop", pod="shop-0", db="db0"}', values: '500x30'}
      - {series: 'redis_instance_info{namespace="reserve", rediscluster="shop", pod="shop-0", maxmemory_policy="noeviction"}', values: '1x30'}
      - {series: 'redis_memory_used_bytes{namespace="reserve", rediscluster="shop", pod="shop-0"}', values: '97x30'}
      - {series: 'redis_memory_max_bytes{namespace="reserve", rediscluster="shop", pod="shop-0"}', values: '100x30'}
      - {series: 'redis_mem_not_counted_for_eviction_bytes{namespace="reserve", rediscluster="shop", pod="shop-0"}', values: '6x30'}
      - {series: 'redtier_rediscluster_memory_reserve_percent{namespace="reserve", name="shop"}', values: '10x30'}
      - {series: 'redis_instance_info{namespace="small-reserve", rediscluster="shop", pod="shop-0", maxmemory_policy="noeviction"}', values: '1x30'}
      - {series: 'redis_memory_used_bytes{namespace="small-reserve", rediscluster="shop", pod="shop-0"}', values: '98.5x30'}
      - {series: 'redis_memory_max_bytes{namespace="small-reserve", rediscluster="shop", pod="shop-0"}', values: '100x30'}
      - {series: 'redis_mem_not_counted_for_eviction_bytes{namespace="small-reserve", rediscluster="shop", pod="shop-0"}', values: '0x30'}
      - {series: 'redtier_rediscluster_memory_reserve_percent{namespace="small-reserve", name="shop"}', values: '2x30'}
      - {series: 'redis_instance_info{namespace="operator-down", rediscluster="shop", pod="shop-0", maxmemory_policy="noeviction"}', values: '1x30'}
      - {series: 'redis_memory_used_bytes{namespace="operator-down", rediscluster="shop", pod="shop-0"}', values: '91x30'}
      - {series: 'redis_memory_max_bytes{namespace="operator-down", rediscluster="shop", pod="shop-0"}', values: '100x30'}
      - {series: 'redis_mem_not_counted_for_eviction_bytes{namespace="operator-down", rediscluster="shop", pod="shop-0"}', values: '0x30'}
      - {series: 'redtier_rediscluster_memory_reserve_percent{namespace="operator-down", name="shop"}', values: '10x3 stale'}
    promql_expr_test:
      - {expr: 'count by (alertname, namespace) (ALERTS)', eval_time: 30m, exp_samples: []}

  - name: writes fail for lack of memory, or are about to
    interval: 1m
    input_series:
      - {series: 'redis_instance_info{namespace="reserve-used", rediscluster="shop", pod="shop-0", maxmemory_policy="noeviction"}', values: '1x30'}
      - {series: 'redis_memory_used_bytes{namespace="reserve-used", rediscluster="shop", pod="shop-0"}', values: '96x30'}
      - {series: 'redis_memory_max_bytes{namespace="reserve-used", rediscluster="shop", pod="shop-0"}', values: '100x30'}
      - {series: 'redis_mem_not_counted_for_eviction_bytes{namespace="reserve-used", rediscluster="shop", pod="shop-0"}', values: '0x30'}
      - {series: 'redtier_rediscluster_memory_reserve_percent{namespace="reserve-used", name="shop"}', values: '10x30'}
      - {series: 'redis_instance_info{namespace="no-reserve", rediscluster="shop", pod="shop-0", maxmemory_policy="noeviction"}', values: '1x30'}
      - {series: 'redis_memory_used_bytes{namespace="no-reserve", rediscluster="shop", pod="shop-0"}', values: '91x30'}
      - {series: 'redis_memory_max_bytes{namespace="no-reserve", rediscluster="shop", pod="shop-0"}', values: '100x30'}
      - {series: 'redis_mem_not_counted_for_eviction_bytes{namespace="no-reserve", rediscluster="shop", pod="shop-0"}', values: '0x30'}
      - {series: 'redtier_rediscluster_memory_reserve_percent{namespace="no-reserve", name="shop"}', values: '0x30'}
      - {series: 'redis_instance_info{namespace="little-to-evict", rediscluster="shop", pod="shop-0", maxmemory_policy="volatile-lru"}', values: '1x30'}
      - {series: 'redis_memory_used_bytes{namespace="little-to-evict", rediscluster="shop", pod="shop-0"}', values: '91x30'}
      - {series: 'redis_memory_max_bytes{namespace="little-to-evict", rediscluster="shop", pod="shop-0"}', values: '100x30'}
      - {series: 'redis_db_keys{namespace="little-to-evict", rediscluster="shop", pod="shop-0", db="db0"}', values: '90000x30'}
      - {series: 'redis_db_keys_expiring{namespace="little-to-evict", rediscluster="shop", pod="shop-0", db="db0"}', values: '3x30'}
      - {series: 'redis_instance_info{namespace="rejecting", rediscluster="shop", pod="shop-0", maxmemory_policy="allkeys-lru"}', values: '1x30'}
      - {series: 'redis_memory_used_bytes{namespace="rejecting", rediscluster="shop", pod="shop-0"}', values: '100x30'}
      - {series: 'redis_memory_max_bytes{namespace="rejecting", rediscluster="shop", pod="shop-0"}', values: '100x30'}
      - {series: 'redis_errors_total{namespace="rejecting", rediscluster="shop", pod="shop-0", err="OOM"}', values: '0+1x30'}
    promql_expr_test:
      - expr: count by (namespace) (ALERTS{alertname="RedisMemoryHigh", alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{namespace="reserve-used"}', value: 1}
          - {labels: '{namespace="no-reserve"}', value: 1}
          - {labels: '{namespace="little-to-evict"}', value: 1}
          - {labels: '{namespace="rejecting"}', value: 1}

  - name: exporters that do not belong to Redtier
    interval: 1m
    input_series:
      - {series: 'redtier_operator_acting', values: '1x60'}
      - {series: 'redis_up{namespace="foreign", pod="shop-0"}', values: '0x60'}
      - {series: 'redis_cpu_user_main_thread_seconds_total{namespace="foreign", pod="shop-0"}', values: '0+40x60'}
      - {series: 'redis_cpu_sys_main_thread_seconds_total{namespace="foreign", pod="shop-0"}', values: '0+8x60'}
      - {series: 'redis_memory_used_bytes{namespace="foreign", pod="shop-0"}', values: '91x60'}
      - {series: 'redis_memory_max_bytes{namespace="foreign", pod="shop-0"}', values: '100x60'}
      - {series: 'redis_keyspace_hits_total{namespace="foreign", pod="shop-0"}', values: '0+7900x60'}
      - {series: 'redis_keyspace_misses_total{namespace="foreign", pod="shop-0"}', values: '0+2100x60'}
      - {series: 'redis_connected_clients{namespace="foreign", pod="shop-0"}', values: '10001x60'}
      - {series: 'redis_rejected_connections_total{namespace="foreign", pod="shop-0"}', values: '0x57 3x3'}
      - {series: 'redis_slowlog_last_id{namespace="foreign", pod="shop-0"}', values: '0+11x60'}
      - {series: 'redis_evicted_keys_total{namespace="foreign", pod="shop-0"}', values: '0+70x60'}
      - {series: 'redis_latest_fork_seconds{namespace="foreign", pod="shop-0"}', values: '0.51x60'}
      - {series: 'redis_max_clients{namespace="foreign", pod="shop-0"}', values: '10000x60'}
    promql_expr_test:
      - {expr: 'count by (alertname) (ALERTS)', eval_time: 59m, exp_samples: []}

  - name: connections near the default maxclients
    interval: 1m
    input_series:
      - {series: 'redis_connected_clients{namespace="bad", rediscluster="shop", pod="shop-0"}', values: '8001x10'}
      - {series: 'redis_max_clients{namespace="bad", rediscluster="shop", pod="shop-0"}', values: '10000x10'}
      - {series: 'redis_connected_clients{namespace="good", rediscluster="shop", pod="shop-0"}', values: '8000x10'}
      - {series: 'redis_max_clients{namespace="good", rediscluster="shop", pod="shop-0"}', values: '10000x10'}
    alert_rule_test:
      - eval_time: 10m
        alertname: RedisClientsHigh
        exp_alerts:
          - exp_labels: {severity: warning, namespace: bad, rediscluster: shop, pod: shop-0}
            exp_annotations:
              summary: A Redis node has many client connections
              description: Pod shop-0 of RedisCluster bad/shop has 8001 connections.
              runbook_url: docs/runbooks.md#redisclientshigh

  - name: figures of the operator and of instances
    interval: 1m
    input_series:
      - {series: 'redtier_operator_acting', values: '1x60'}
      - {series: 'redtier_rediscluster_ready{namespace="bad", name="shop"}', values: '0x60'}
      - {series: 'redtier_rediscluster_ready{namespace="good", name="shop"}', values: '1x28 0x2 1x30'}
      - {series: 'redtier_rediscluster_failover_unavailable{namespace="bad", name="shop"}', values: '1x60'}
      - {series: 'redtier_rediscluster_failover_unavailable{namespace="good", name="shop"}', values: '0x28 1x2 0x30'}
      - {series: 'redtier_rediscluster_uncovered_slots{namespace="bad", name="shop"}', values: '5461x60'}
      - {series: 'redtier_rediscluster_uncovered_slots{namespace="good", name="shop"}', values: '0x60'}
      - {series: 'redtier_rediscluster_pod_ready{namespace="bad", name="shop", pod="shop-1"}', values: '0x60'}
      - {series: 'redtier_rediscluster_pod_ready{namespace="bad", name="shop", pod="shop-2"}', values: '1x60'}
      # A rolling update: one pod after the other.
      - {series: 'redtier_rediscluster_pod_ready{namespace="good", name="shop", pod="shop-1"}', values: '1x10 0x8 1x42'}
      - {series: 'redtier_rediscluster_pod_ready{namespace="good", name="shop", pod="shop-2"}', values: '1x20 0x8 1x32'}
      - {series: 'redtier_rediscluster_certificate_end_seconds{namespace="bad", name="shop"}', values: '1209600x60'}
      - {series: 'redtier_rediscluster_certificate_end_seconds{namespace="good", name="shop"}', values: '1300000x60'}
      - {series: 'redtier_rediscluster_certificate_end_seconds{namespace="without-tls", name="shop"}', values: '0x60'}
      - {series: 'redtier_rediscluster_backup_unhealthy{namespace="bad", name="shop"}', values: '1x60'}
      - {series: 'redtier_rediscluster_backup_unhealthy{namespace="good", name="shop"}', values: '0x25 1x5 0x30'}
      - {series: 'redtier_policy_problem{namespace="bad", kind="CachePolicy", name="catalog", rediscluster="shop", type="Enforced", reason="NotYetLoaded"}', values: '1x20'}
      - {series: 'redtier_policy_problem{namespace="bad", kind="CachePolicy", name="catalog", rediscluster="shop", type="Enforced", reason="ClusterNotReady"}', values: '_x20 1x40'}
      - {series: 'redtier_policy_problem{namespace="bad", kind="CachePolicy", name="catalog", rediscluster="shop", type="NotIntercepted", reason="NotInjected"}', values: '1x60'}
      - {series: 'redtier_policy_problem{namespace="good", kind="CachePolicy", name="catalog", rediscluster="shop", type="Enforced", reason="NotYetLoaded"}', values: '_x20 1x8'}
      - {series: 'redtier_limit_degraded_total{namespace="bad", pod="hello"}', values: '0+1x60'}
      # A failover.
      - {series: 'redtier_limit_degraded_total{namespace="good", pod="hello"}', values: '0x28 90x32'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertstate="firing", namespace="good"})', eval_time: 30m, exp_samples: []}
      - expr: count by (alertname, namespace, rediscluster) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="RedisBackupOverdue", namespace="bad", rediscluster="shop"}', value: 1}
          - {labels: '{alertname="RedisCertificateExpiring", namespace="bad", rediscluster="shop"}', value: 1}
          - {labels: '{alertname="RedisNotWritable", namespace="bad", rediscluster="shop"}', value: 1}
          - {labels: '{alertname="RedisReplicationBroken", namespace="bad", rediscluster="shop"}', value: 1}
          - {labels: '{alertname="RedisSentinelQuorumLost", namespace="bad", rediscluster="shop"}', value: 1}
          - {labels: '{alertname="RedisSlotsUncovered", namespace="bad", rediscluster="shop"}', value: 1}
          - {labels: '{alertname="RedtierLimitsFailingOpen", namespace="bad"}', value: 1}
          - {labels: '{alertname="RedtierPolicyNotEnforced", namespace="bad", rediscluster="shop"}', value: 1}
          - {labels: '{alertname="RedtierSidecarMissing", namespace="bad", rediscluster="shop"}', value: 1}

  - name: a standby falls behind, and the source of a promoted RedisCluster is written
    interval: 1m
    input_series:
      - {series: 'redtier_operator_acting', values: '1x60'}
      - {series: 'redtier_rediscluster_source_lag_seconds{namespace="bad", name="standby"}', values: '0x10 60+60x49'}
      # A full resynchronization of three minutes.
      - {series: 'redtier_rediscluster_source_lag_seconds{namespace="good", name="standby"}', values: '1x16 60+60x3 1x39'}
      - {series: 'redtier_rediscluster_source_diverged{namespace="bad", name="standby"}', values: '0x19 1x40'}
      - {series: 'redtier_rediscluster_source_diverged{namespace="good", name="standby"}', values: '0x60'}
      - {series: 'redtier_rediscluster_source_writable{namespace="bad", name="shop"}', values: '0x19 1x40'}
      - {series: 'redtier_rediscluster_source_unchecked{namespace="bad", name="shop"}', values: '0x3 1x56'}
      - {series: 'redtier_rediscluster_source_unchecked{namespace="good", name="shop"}', values: '0x15 1x5 0x39'}
      - {series: 'redtier_rediscluster_source_writable{namespace="good", name="shop"}', values: '0x60'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertstate="firing"})', eval_time: 16m, exp_samples: []}
      - expr: count by (alertname, namespace, rediscluster) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="RedisCopyDiverged", namespace="bad", rediscluster="standby"}', value: 1}
          - {labels: '{alertname="RedisSourceLagHigh", namespace="bad", rediscluster="standby"}', value: 1}
          - {labels: '{alertname="RedisSourceUnchecked", namespace="bad", rediscluster="shop"}', value: 1}
          - {labels: '{alertname="RedisSourceWritable", namespace="bad", rediscluster="shop"}', value: 1}

  - name: a namespace exceeds its budget twice
    interval: 1m
    input_series:
      - {series: 'redtier_operator_acting', values: '1x60'}
      - {series: 'redtier_namespace_over_budget{namespace="bad", rediscluster_namespace="platform", rediscluster="shared", pod="a"}', values: '0x9 1x4 0x4 1x4 0x35'}
      - {series: 'redtier_namespace_over_budget{namespace="good", rediscluster_namespace="platform", rediscluster="shared", pod="a"}', values: '0x60'}
    promql_expr_test:
      - {expr: 'count(ALERTS)', eval_time: 9m, exp_samples: []}
      - expr: count by (alertname, alertstate, namespace, rediscluster) (ALERTS)
        eval_time: 18m
        exp_samples:
          - {labels: '{alertname="RedtierNamespaceOverBudget", alertstate="firing", namespace="bad", rediscluster="shared"}', value: 1}
      - {expr: 'count(ALERTS)', eval_time: 40m, exp_samples: []}

  - name: queues and write-behind caches
    interval: 1m
    input_series:
      - {series: 'redtier_operator_acting', values: '1x90'}
      - {series: 'redtier_policy_queue_age_seconds{namespace="bad", name="mail", queue="mails"}', values: '0+60x30 0x59'}
      - {series: 'redtier_policy_queue_paused{namespace="bad", name="mail", queue="mails"}', values: '0x90'}
      - {series: 'redtier_policy_queue_age_seconds{namespace="paused", name="mail", queue="mails"}', values: '0+60x90'}
      - {series: 'redtier_policy_queue_paused{namespace="paused", name="mail", queue="mails"}', values: '1x90'}
      - {series: 'redtier_policy_queue_jobs{namespace="bad", name="mail", queue="mails", state="dead"}', values: '5x15 9x74'}
      - {series: 'redtier_policy_queue_jobs{namespace="good", name="mail", queue="mails", state="dead"}', values: '9x15 5x74'}
      - {series: 'redtier_policy_queue_deleted_dead_letters_total{namespace="bad", name="mail", queue="mails"}', values: '0x15 3x74'}
      - {series: 'redtier_policy_queue_deleted_dead_letters_total{namespace="good", name="mail", queue="mails"}', values: '3x90'}
      - {series: 'redtier_policy_write_behind_age_seconds{namespace="bad", name="mail", cache="views"}', values: '0+60x30 0x59'}
      - {series: 'redtier_policy_write_behind_changes{namespace="bad", name="mail", cache="views", state="dead"}', values: '0x15 1x74'}
    promql_expr_test:
      - {expr: 'count(ALERTS)', eval_time: 9m, exp_samples: []}
      - expr: count by (alertname, namespace) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="RedtierQueueStalled", namespace="bad"}', value: 1}
          - {labels: '{alertname="RedtierQueueDeadLetters", namespace="bad"}', value: 1}
          - {labels: '{alertname="RedtierQueueDeadLettersDeleted", namespace="bad"}', value: 1}
          - {labels: '{alertname="RedtierWriteBehindStalled", namespace="bad"}', value: 1}
          - {labels: '{alertname="RedtierWriteBehindDeadLetters", namespace="bad"}', value: 1}
      - {expr: 'count(ALERTS)', eval_time: 60m, exp_samples: []}

  - name: dead letters that count toward maxPending
    interval: 1m
    input_series:
      - {series: 'redtier_operator_acting', values: '1x60'}
      - {series: 'redtier_policy_write_behind_changes{namespace="bad", name="mail", cache="views", state="dead"}', values: '110000x60'}
      - {series: 'redtier_policy_write_behind_changes{namespace="good", name="mail", cache="views", state="dead"}', values: '10000x60'}
    promql_expr_test:
      - expr: count by (alertname, namespace) (ALERTS{alertstate="firing"})
        eval_time: 60m
        exp_samples:
          - {labels: '{alertname="RedtierWriteBehindDeadLetters", namespace="bad"}', value: 1}

  - name: caches that drop invalidations
    interval: 1m
    input_series:
      - {series: 'redtier_operator_acting', values: '1x60'}
      - {series: 'redtier_cache_invalidations_dropped_total{namespace="bad", cache="products"}', values: '0x4 70x55'}
      - {series: 'redtier_cache_invalidations_dropped_total{namespace="good", cache="products"}', values: '0x60'}
    promql_expr_test:
      - expr: count by (alertname, namespace) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="RedtierCacheInvalidationsDropped", namespace="bad"}', value: 1}
      - {expr: 'count(ALERTS)', eval_time: 40m, exp_samples: []}

  - name: caches that reject loads
    interval: 1m
    input_series:
      - {series: 'redtier_operator_acting', values: '1x60'}
      - {series: 'redtier_policy_cache_rejected_loads{namespace="bad", name="catalog", cache="products"}', values: '300x20 stale'}
      - {series: 'redtier_policy_cache_rejected_loads{namespace="purged", name="catalog", cache="products"}', values: '900x2 stale'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertstate="firing"})', eval_time: 4m, exp_samples: []}
      - expr: count by (alertname, namespace) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="RedtierCacheLoadsRejected", namespace="bad"}', value: 1}
      - {expr: 'count(ALERTS)', eval_time: 30m, exp_samples: []}

  - name: failovers that nobody has planned
    interval: 1m
    input_series:
      - {series: 'redtier_operator_acting', values: '1x120'}
      - {series: 'redtier_rediscluster_unplanned_failovers_total{namespace="counted", name="shop", pod="a"}', values: '2x30 3x90'}
      # The operator that takes over counts from 0, and sees the failover first.
      - {series: 'redtier_rediscluster_unplanned_failovers_total{namespace="taken-over", name="shop", pod="a"}', values: '2x30'}
      - {series: 'redtier_rediscluster_unplanned_failovers_total{namespace="taken-over", name="shop", pod="b"}', values: '_x31 1x90'}
      - {series: 'redtier_rediscluster_unplanned_failovers_total{namespace="good", name="shop", pod="a"}', values: '2x30'}
      - {series: 'redtier_rediscluster_unplanned_failovers_total{namespace="good", name="shop", pod="b"}', values: '_x31 0x90'}
    promql_expr_test:
      - {expr: 'count(ALERTS)', eval_time: 29m, exp_samples: []}
      - expr: count by (alertname, namespace, rediscluster) (ALERTS)
        eval_time: 35m
        exp_samples:
          - {labels: '{alertname="RedisFailover", namespace="counted", rediscluster="shop"}', value: 1}
          - {labels: '{alertname="RedisFailover", namespace="taken-over", rediscluster="shop"}', value: 1}
      - {expr: 'count(ALERTS)', eval_time: 50m, exp_samples: []}

  - name: Prometheus returns long after a failover
    interval: 1m
    input_series:
      - {series: 'redtier_operator_acting', values: '1 _x59 1x60'}
      - {series: 'redtier_rediscluster_unplanned_failovers_total{namespace="good", name="shop", pod="a"}', values: '0 _x59 1x60'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="RedisFailover"})', eval_time: 62m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="RedisFailover"})', eval_time: 80m, exp_samples: []}

  - name: writes are discarded, also before the first sample of a new leader
    interval: 1m
    input_series:
      - {series: 'redtier_operator_acting', values: '1x60'}
      - {series: 'redtier_rediscluster_discarded_histories_total{namespace="counted", name="shop", pod="a"}', values: '0x30 1x30'}
      - {series: 'redtier_rediscluster_discarded_histories_total{namespace="taken-over", name="shop", pod="b"}', values: '_x31 1x30'}
      # A discard from before Prometheus started, and then a new leader.
      - {series: 'redtier_rediscluster_discarded_histories_total{namespace="good", name="shop", pod="a"}', values: '1x30'}
      - {series: 'redtier_rediscluster_discarded_histories_total{namespace="good", name="shop", pod="b"}', values: '_x31 0x30'}
    promql_expr_test:
      - {expr: 'count(count_over_time(ALERTS[30m]))', eval_time: 29m, exp_samples: []}
      - expr: count by (alertname, namespace, rediscluster) (ALERTS{alertstate="firing"})
        eval_time: 32m
        exp_samples:
          - {labels: '{alertname="RedisWritesDiscarded", namespace="counted", rediscluster="shop"}', value: 1}
          - {labels: '{alertname="RedisWritesDiscarded", namespace="taken-over", rediscluster="shop"}', value: 1}
      - {expr: 'count(ALERTS)', eval_time: 50m, exp_samples: []}

  - name: an approval waits through a change of the leader, and another is given in time
    interval: 1m
    input_series:
      - {series: 'redtier_operator_acting', values: '1x30'}
      - {series: 'redtier_rediscluster_action_required{namespace="bad", name="shop", reason="ApprovalPending", pod="a"}', values: '1x3 stale'}
      - {series: 'redtier_rediscluster_action_required{namespace="bad", name="shop", reason="ApprovalPending", pod="b"}', values: '_x4 1x10 0x15'}
      - {series: 'redtier_rediscluster_action_required{namespace="bad", name="shop", reason="RolloutFailed", pod="b"}', values: '0x30'}
      - {series: 'redtier_rediscluster_action_required{namespace="good", name="shop", reason="ApprovalPending", pod="b"}', values: '0x3 1x3 0x20'}
    promql_expr_test:
      - expr: count by (alertname, namespace, rediscluster, reason) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="RedisActionRequired", namespace="bad", rediscluster="shop", reason="ApprovalPending"}', value: 1}
      - {expr: 'count(ALERTS)', eval_time: 16m, exp_samples: []}
