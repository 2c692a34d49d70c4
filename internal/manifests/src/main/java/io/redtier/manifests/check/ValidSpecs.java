package io.redtier.manifests.check;

import io.redtier.manifests.read.Finding;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A valid spec of each kind, for a user who has guessed its structure. The content of an unknown field cannot be checked,
 * so errors alone would reveal the structure one level at a time. Pure.
 */
public final class ValidSpecs {

    private static final Set<String> GUESSES = Set.of("UnknownField", "FieldValueTypeInvalid", "FieldValueRequired");

    private ValidSpecs() {}

    /** Returns the lines to print after the findings: one spec for each kind whose structure is wrong. */
    public static List<String> after(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> finding.isError() && GUESSES.contains(finding.reason()) && finding.object() != null)
                .flatMap(finding -> ResourceKind.named(finding.object().split(" ", 2)[0]).stream())
                .distinct()
                .flatMap(kind -> Stream.concat(
                        Stream.of("A valid " + kind + ", to copy the fields that you need:"),
                        ("spec:\n" + of(kind).indent(2)).indent(2).lines()))
                .toList();
    }

    static String of(ResourceKind kind) {
        return switch (kind) {
            case RedisCluster -> """
                    mode: Sentinel               # or Standalone without replicas, or Cluster with shards: 3
                    server: Valkey               # or Redis, with version: "8.8"
                    version: "9.1"
                    replicas: 2                  # of each primary
                    memory:
                      maxMemory: 256Mi           # at most 40% of a memory limit
                      policy: noeviction         # Redis keeps locks, jobs, sessions and quotas
                      evictCachedValues: true    # the operator makes room for new cached values
                    resources: {requests: {cpu: 500m}, limits: {memory: 640Mi}}
                    persistence: {mode: AppendOnly, size: 1Gi, storageClassName: fast}   # for queues and quotas
                    tls: {enabled: true}
                    auth: {passwordSecretRef: {name: redis-login}}   # without it, the password is generated
                    exporter: {enabled: true}
                    scheduling: {node: {spread: Required}, zone: {spread: Preferred}}
                    maintenanceWindow: {start: "0 5 * * 0", duration: 4h}
                    backup:
                      schedule: "0 3 * * *"
                      retention: {count: 7}
                      destination: {s3: {bucket: backups, prefix: shop, region: eu-central-1, secretRef: {name: s3}}}
                    config: {timeout: "300"}     # directives of redis.conf, except those of the fields above
                    """;
            case CachePolicy -> """
                    clusterRef: {name: shop}
                    targetRefs: [{kind: Deployment, name: web}]
                    keyPrefix: "shop:"
                    caches:                      # durations have the unit ms, s, m, h or d
                      products: {ttl: 1h, negativeTtl: 30s, nearCache: {maxEntries: 1000, ttl: 30s}}
                      prices: {ttl: 10m, strategy: RefreshAhead, refreshAhead: {threshold: 1m}}
                      stock: {ttl: 1h, staleIfError: {freshFor: 5m}, storage: {compressAbove: 4Ki}}
                      views: {strategy: WriteBehind, writeBehind: {flushInterval: 5s, batchSize: 100}}
                      # Responses to requests with cookies are cached only if the app marks them as public.
                      pages: {ttl: 5m, http: {paths: ["/products/**"], vary: [Accept-Language]}}
                      # Sessions, locks, queues and write-behind need a Redis with memory: {policy: noeviction}.
                      # Queues and write-behind also need persistence: {mode: AppendOnly, size: 1Gi}.
                      sessions: {ttl: 1d, onlyCopy: true}
                    locks:
                      checkout: {lease: 10s, maxWait: 2s, fencing: true}
                    queues:
                      mails: {workers: 5, maxAttempts: 3, backoff: {initial: 2s, factor: 2, max: 1m}}
                      reports: {visibilityTimeout: 30s, rate: {limit: 10, window: 1s}}
                    """;
            case RateLimitPolicy -> """
                    clusterRef: {name: shop}
                    targetRefs: [{kind: Deployment, name: web}]
                    mode: Enforce                        # or Shadow, which only counts
                    defaults: {onRedisFailure: Allow}    # or Deny, or LocalShare
                    limits:
                      login:
                        rate: {limit: 5, window: 15m}
                        key: [{from: ClientIp}]
                        when: {paths: [/login, "/account/**"], methods: [POST], notClientCidrs: [10.0.0.0/8]}
                      total:                             # one counter for all requests
                        rate: {limit: 1000, window: 1s}
                        key: [{from: Constant, name: all}]
                      partners:
                        algorithm: TokenBucket           # burst is the size of the bucket
                        rate: {limit: 100, window: 1s, burst: 200}
                        key: [{from: Header, name: X-Api-Key, secret: true}]
                      exports:
                        algorithm: Concurrency
                        rate: {limit: 2}
                        key: [{from: Query, name: account}]
                      quota:                             # needs a Redis with AppendOnly and noeviction
                        algorithm: CalendarWindow
                        rate: {limit: 10000}
                        calendar: {period: Month, timeZone: Europe/Berlin}
                        key: [{from: Header, name: X-User-Id}]
                        overrides: [{subjects: [acme], limit: 50000}]
                    """;
            case ExternalRedis -> """
                    mode: Standalone                         # or Cluster, or Sentinel with sentinel: {primaryName: main}
                    endpoints: [{host: redis.example.com, port: 6379}]
                    auth: {secretRef: {name: redis-login}}   # with the keys username and password
                    tls: {enabled: true}
                    """;
            case RedisBackup -> """
                    clusterRef: {name: shop}
                    destination: {pvc: {claimName: backups}}   # or s3; without it, that of the RedisCluster
                    """;
        };
    }
}
