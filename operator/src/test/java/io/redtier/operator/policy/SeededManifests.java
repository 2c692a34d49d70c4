package io.redtier.operator.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Writes a random set of policies as YAML. Some have a mistake, conflict with another, or do not suit their Redis. */
final class SeededManifests {

    /** The namespace of the Redis servers that all sets share. */
    static final String REDIS_NAMESPACE = "seeded-redis";

    static final String REDIS =
            redis("durable", "Sentinel, replicas: 1, persistence: {mode: AppendOnly, size: 1Gi}", "noeviction", "All")
                    + redis("volatile", "Standalone", "noeviction", "All")
                    + redis("evicting", "Standalone", "allkeys-lru", "All")
                    + redis("private", "Standalone", "noeviction", "Selector, selector: {matchLabels: {tier: gold}}");

    private static final Pattern SCALAR = Pattern.compile("(?<=\\w: )[^{\\[\\s,}\\]][^,}\\]\\n]*");
    private static final Pattern KEY = Pattern.compile("\\b[a-zA-Z]+(?=:\\s)");
    private static final List<String> ODD_VALUES = List.of(
            "0",
            "-1",
            "1",
            "1.0",
            "1.5",
            "1e3",
            "010",
            "0x10",
            "1_000",
            "2000000000",
            "99999999999",
            "off",
            "y",
            "true",
            "null",
            "\"\"",
            "\"1\"",
            "0s",
            "1ms",
            "99ms",
            "1d",
            "1h30m",
            "1.5h",
            "5 m",
            "9000h",
            "12:30",
            "2026-01-01",
            "1Ki",
            "1KB",
            "Other",
            "a b",
            "ü",
            "[]",
            "{}",
            "[a]");

    private final Random random;
    private final String namespace;

    SeededManifests(int seed) {
        // The first values of consecutive seeds are similar otherwise.
        this.random = new Random(new Random(seed).nextLong());
        this.namespace = "seed-" + seed;
    }

    String namespace() {
        return namespace;
    }

    private static String redis(String name, String mode, String eviction, String from) {
        return """
                apiVersion: redtier.io/v1
                kind: RedisCluster
                metadata: {name: %s, namespace: %s}
                spec: {version: "7.0", mode: %s, memory: {maxMemory: 64Mi, policy: %s}, access: {allowedNamespaces: {from: %s}}}
                ---
                """.formatted(name, REDIS_NAMESPACE, mode, eviction, from);
    }

    /** Returns the namespace, and the workloads and routes that the policies may target. */
    String surroundings() {
        return """
                apiVersion: v1
                kind: Namespace
                metadata: {name: %1$s, labels: {tier: %2$s}}
                ---
                apiVersion: networking.k8s.io/v1
                kind: Ingress
                metadata: {name: edge, namespace: %1$s}
                spec:
                  rules:
                    - host: shop.example.com
                      http: {paths: [{path: /api, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
                ---
                """.formatted(namespace, pick("gold", "iron")) + deployment("web") + deployment("worker");
    }

    private String deployment(String name) {
        return """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: %s, namespace: %s}
                spec:
                  selector: {matchLabels: {app: x}}
                  template: {metadata: {labels: {app: x}}, spec: {containers: [{name: app, image: none}]}}
                ---
                """.formatted(name, namespace);
    }

    /** Returns one to four policies. Their names ascend, which decides between policies of the same second. */
    List<String> policies() {
        List<String> policies = new ArrayList<>();
        for (int i = 0, count = 1 + random.nextInt(4); i < count; i++) {
            boolean caches = random.nextBoolean();
            String policy = """
                    apiVersion: redtier.io/%s
                    kind: %s
                    metadata: {name: p%s, namespace: %s}
                    spec:
                      clusterRef: %s
                    """.formatted(
                            pick("v1", "v1alpha1"), caches ? "CachePolicy" : "RateLimitPolicy", i, namespace, cluster())
                    + (caches ? caches() : limits()).indent(2)
                    + rarely("  suspend: true\n");
            policies.add(random.nextInt(3) == 0 ? withMistake(policy) : policy);
        }
        return policies;
    }

    /** Replaces one value of a manifest's spec, or misspells one key. */
    String withMistake(String manifest) {
        int spec = manifest.indexOf("\nspec:") + "\nspec:".length();
        String body = manifest.substring(spec).replaceAll("(?m) *#.*", "");
        boolean key = random.nextInt(5) == 0;
        List<MatchResult> places = (key ? KEY : SCALAR).matcher(body).results().toList();
        MatchResult place = places.get(random.nextInt(places.size()));
        return manifest.substring(0, spec)
                + body.substring(0, place.start())
                + (key ? place.group() + "s" : ODD_VALUES.get(random.nextInt(ODD_VALUES.size())))
                + body.substring(place.end());
    }

    private String cluster() {
        String name = pick("durable", "durable", "durable", "volatile", "evicting", "private");
        return random.nextInt(20) == 0 ? "{name: missing}" : "{name: " + name + ", namespace: " + REDIS_NAMESPACE + "}";
    }

    private String workloads() {
        String web = "{kind: Deployment, name: web}";
        String worker = "{group: apps, kind: Deployment, name: worker}";
        return "targetRefs: [" + pick(web, web, web, worker, web + ", " + worker)
                + rarely(", {kind: StatefulSet, name: gone}") + "]\n";
    }

    private String caches() {
        String cache = pick(
                "ttl: 1h",
                "ttl: 90s, negativeTtl: 30s, ttlJitterPercent: 25",
                "ttl: 1h, strategy: RefreshAhead, refreshAhead: {threshold: 5m}, warmUp: {limit: 100}",
                "ttl: 1h, strategy: WriteBehind, writeBehind: {batchSize: 10}",
                "ttl: 10m, stampedeProtection: {mode: Probabilistic, beta: 1.5}",
                "ttl: 1h, nearCache: {ttl: 30s}, onRedisFailure: {mode: ServeStale, staleFor: 10m}",
                "ttl: 1h, storage: {format: Hash, compressAbove: 4Ki}, readFrom: PreferReplica",
                "ttl: 5m, http: {paths: [\"" + path() + "\"], vary: [Accept-Language]}");
        return workloads()
                + "keyPrefix: \"" + namespace + pick(":a:", ":a:b:", ":c:", ":d:", ":e:", ":f:") + "\"\n"
                + "caches:\n  " + name() + ": {" + cache + "}\n"
                + pick(
                        "",
                        "",
                        "locks:\n  " + name() + ": {lease: 10s"
                                + pick("", ", fencing: true", ", minReplicasAcked: 1", ", minReplicasAcked: 2") + "}\n")
                + pick(
                        "",
                        "",
                        "queues:\n  " + name() + ": {"
                                + pick("", "workers: 3, backoff: {initial: 2s}", "clusterRef: " + cluster()) + "}\n");
    }

    private String limits() {
        String algorithm = pick(
                "FixedWindow\n    rate: {limit: 20, window: 1m}",
                "TokenBucket\n    rate: {limit: 100, window: 1s, burst: 200}\n    cost: 2",
                "SlidingWindowLog\n    rate: {limit: " + pick("5", "50000") + ", window: 15m}",
                "SlidingWindowCounter\n    rate: {limit: 500, window: 1h}\n    mode: Shadow",
                "LeakyBucket\n    rate: {limit: 10, window: 1s, queueSize: 100}",
                "Concurrency\n    rate: {limit: 5}",
                "CalendarWindow\n    rate: {limit: 1000}\n    calendar: {period: Month, timeZone: "
                        + pick("Europe/Berlin", "Europe/Bonn") + "}");
        String key =
                pick("ClientIp", "Header, name: X-User", "Header, name: X-Api-Key", "Principal", "Claim, name: sub");
        String jwt = "jwt: {issuers: [{issuer: \"https://example.com\", audiences: [shop], "
                + pick("jwksUrl: \"https://example.com/keys\"", "jwksSecretRef: {name: keys}") + "}]}\n";
        return (random.nextInt(8) > 0
                        ? workloads()
                        : "targetRefs: [{group: networking.k8s.io, kind: Ingress, name: " + pick("edge", "edge", "gone")
                                + "}]\ngateway: {pods: [{namespace: traefik}]}\n")
                + (key.startsWith("Claim") ? jwt : rarely(jwt))
                + rarely("defaults: {onRedisFailure: LocalShare}\n")
                + "limits:\n  " + name() + ":\n    algorithm: " + algorithm + "\n    key: [{from: " + key + "}]\n"
                + pick("", "    when: {paths: [\"" + path() + "\"], methods: [GET]}\n");
    }

    private String name() {
        return pick("one", "two", "three", "four");
    }

    private String path() {
        return pick("/api/**", "/login", "/api/*/items", "/api/.*", "/users/:id");
    }

    private String rarely(String text) {
        return random.nextInt(12) == 0 ? text : "";
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
