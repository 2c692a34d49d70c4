# spec.config: Invalid value: the names ["Loglevel"] are invalid; use lower-case names as in redis.conf, for example tcp-keepalive
# spec.config: Invalid value: remove ["maxmemory", "maxmemory-policy"] from config; use spec.memory.maxMemory (100Mi, not 100mb) and spec.memory.policy instead
# spec.config: Invalid value: remove ["appendonly", "save", "dir"] from config; to keep the data, set spec.persistence: {mode: AppendOnly, size: 1Gi}
# spec.config: Invalid value: remove ["requirepass", "masterauth"] from config; use spec.auth instead, which generates a password by default
# spec.config: Invalid value: cluster-enabled is set by spec.mode; remove it from config
# spec.config: Invalid value: use spec.cluster.nodeTimeout instead of cluster-node-timeout
# spec.config: Invalid value: use spec.cluster.requireFullCoverage instead of cluster-require-full-coverage
# spec.config: Invalid value: remove ["bind", "port", "protected-mode", "daemonize", "tls-port"] from config; the operator manages such directives
# spec.config: Invalid value: remove ["include", "rename-command"] from config; such directives could run code or bypass security controls
# spec.config: Invalid value: the names ["slave-serve-stale-data"] are deprecated; replace slave with replica, but remove slave-priority and slave-read-only
apiVersion: redtier.io/v1alpha1
kind: RedisCluster
metadata:
  name: shop
  namespace: shop
spec:
  mode: Standalone
  version: '8.8'
  memory:
    maxMemory: 256Mi
  config:
    bind: '1'
    port: '1'
    protected-mode: '1'
    daemonize: '1'
    maxmemory: '1'
    maxmemory-policy: '1'
    appendonly: '1'
    save: '1'
    dir: '1'
    requirepass: '1'
    masterauth: '1'
    tls-port: '1'
    cluster-enabled: '1'
    cluster-node-timeout: '1'
    cluster-require-full-coverage: '1'
    include: '1'
    rename-command: '1'
    slave-serve-stale-data: '1'
    Loglevel: '1'
    tcp-backlog: '1'
    timeout: '1'
    tcp-keepalive: '1'
    loglevel: '1'
    databases: '1'
    always-show-logo: '1'
    locale-collate: '1'
    stop-writes-on-bgsave-error: '1'
    rdbcompression: '1'
    rdbchecksum: '1'
    repl-diskless-sync: '1'
    repl-diskless-sync-delay: '1'
    repl-diskless-sync-max-replicas: '1'
    repl-diskless-load: '1'
    repl-disable-tcp-nodelay: '1'
    acllog-max-len: '1'
    lazyfree-lazy-eviction: '1'
    lazyfree-lazy-expire: '1'
    lazyfree-lazy-server-del: '1'
    replica-lazy-flush: '1'
    lazyfree-lazy-user-del: '1'
    lazyfree-lazy-user-flush: '1'
    oom-score-adj: '1'
    disable-thp: '1'
    appendfsync: '1'
    no-appendfsync-on-rewrite: '1'
    auto-aof-rewrite-percentage: '1'
    auto-aof-rewrite-min-size: '1'
    aof-load-truncated: '1'
    aof-use-rdb-preamble: '1'
    aof-timestamp-enabled: '1'
    slowlog-log-slower-than: '1'
    slowlog-max-len: '1'
    latency-monitor-threshold: '1'
    hash-max-listpack-entries: '1'
    hash-max-listpack-value: '1'
    list-max-listpack-size: '1'
    list-compress-depth: '1'
    set-max-intset-entries: '1'
    zset-max-listpack-entries: '1'
    activerehashing: '1'
    hz: '1'
    dynamic-hz: '1'
    min-slaves-max-lag: '1'
    io-threads: '1'
    maxclients: '1'
