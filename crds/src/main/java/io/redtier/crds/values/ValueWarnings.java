package io.redtier.crds.values;

import static io.redtier.crds.values.Values.all;
import static io.redtier.crds.values.Values.allKeys;
import static io.redtier.crds.values.Values.amount;
import static io.redtier.crds.values.Values.atLeast;
import static io.redtier.crds.values.Values.entry;
import static io.redtier.crds.values.Values.has;
import static io.redtier.crds.values.Values.hasAny;
import static io.redtier.crds.values.Values.lasts;
import static io.redtier.crds.values.Values.matches;

import io.redtier.crds.Durations;
import io.redtier.crds.Names;
import io.redtier.crds.Sizes;
import io.redtier.crds.policy.CacheStorage;
import io.redtier.crds.policy.HeaderMatch;
import io.redtier.crds.policy.KeyPart;
import io.redtier.crds.rediscluster.AllowedNamespaces;
import io.redtier.crds.rediscluster.ConfigRules;
import io.redtier.crds.rediscluster.PersistenceSpec;
import io.redtier.crds.rediscluster.RedisClusterSpec;
import io.redtier.crds.rediscluster.ResourceAmounts;
import io.redtier.crds.rediscluster.SchedulingSpec;
import io.redtier.crds.rediscluster.SentinelSpec;
import io.redtier.crds.rediscluster.UserSpec;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Values that the schema refuses today and took earlier. An API server lets stored objects keep them, so that somebody has to say
 * that they do not mean what was meant. Each rule here stands in the schema as well. Pure.
 */
public final class ValueWarnings {

    private static final long MI = 1 << 20;
    private static final Duration EVER = Duration.ofDays(Integer.MAX_VALUE);
    private static final Predicate<Object> NAME = matches(Names.PATTERN);
    private static final Predicate<Object> NOT_TINY = lasts(Duration.ofMillis(100), EVER);

    private static final List<ValueRule> OF_CLUSTERS = Stream.of(
                    Stream.of(
                            new ValueRule("memory.maxMemory", atLeast(MI), Sizes.AT_LEAST_1MI_MESSAGE),
                            new ValueRule(
                                    "persistence",
                                    ".mode",
                                    has("mode", "None")
                                            .and(hasAny("size").or(hasAny("storageClassName")))
                                            .negate(),
                                    PersistenceSpec.WITHOUT_MODE),
                            new ValueRule("persistence.size", atLeast(MI), Sizes.AT_LEAST_1MI_MESSAGE),
                            name("persistence.storageClassName"),
                            new ValueRule("image", matches("^(?!.*://)\\S+$"), RedisClusterSpec.IMAGE),
                            new ValueRule(
                                    "",
                                    ".sentinel",
                                    has("mode", "Standalone")
                                            .and(hasAny("sentinel"))
                                            .negate(),
                                    RedisClusterSpec.SENTINEL_WITHOUT_EFFECT),
                            new ValueRule(
                                    "sentinel.downAfter",
                                    lasts(Duration.ofMillis(100), Duration.ofMinutes(5)),
                                    SentinelSpec.DOWN_AFTER),
                            new ValueRule(
                                    "sentinel.failoverTimeout",
                                    lasts(Duration.ofSeconds(1), Duration.ofHours(1)),
                                    SentinelSpec.FAILOVER_TIMEOUT),
                            new ValueRule(
                                    "config",
                                    allKeys(matches("^(?!primary(auth|user)$)")),
                                    ConfigRules.PRIMARY_AUTH_MESSAGE),
                            new ValueRule(
                                    "",
                                    ".config",
                                    ValueWarnings::hasReplicasToWrite,
                                    ConfigRules.REPLICAS_TO_WRITE_MESSAGE),
                            name("auth.passwordSecretRef.name"),
                            name("auth.users.*.passwordSecretRef.name"),
                            new ValueRule("auth.users.*.keys", all(matches("^[^~].*[^:]$|^[^~:]$")), UserSpec.KEYS),
                            new ValueRule(
                                    "auth.users.*.channels", all(matches("^[^&].*[^:]$|^[^&:]$")), UserSpec.CHANNELS),
                            name("scheduling.priorityClassName"),
                            new ValueRule(
                                    "scheduling.tolerations",
                                    all(entry("operator", matches("^(|Exists|Equal|Lt|Gt)$"))
                                            .and(entry(
                                                    "effect", matches("^(|NoSchedule|PreferNoSchedule|NoExecute)$")))),
                                    SchedulingSpec.TOLERATION_WORDS),
                            new ValueRule(
                                    "access.allowedNamespaces.selector",
                                    hasAny("matchLabels").or(hasAny("matchExpressions")),
                                    AllowedNamespaces.EMPTY_SELECTOR)),
                    amounts("resources.limits"),
                    amounts("resources.requests"))
            .flatMap(rules -> rules)
            .toList();

    private static final List<ValueRule> OF_POLICIES = List.of(
            name("clusterRef.name"),
            name("clusterRef.namespace"),
            name("caches.*.clusterRef.name"),
            name("caches.*.clusterRef.namespace"),
            name("locks.*.clusterRef.name"),
            name("locks.*.clusterRef.namespace"),
            name("queues.*.clusterRef.name"),
            name("queues.*.clusterRef.namespace"),
            name("targetRefs.*.name"),
            new ValueRule("targetRefs.*.group", NAME, Names.GROUP_MESSAGE),
            notTiny("caches.*.ttl"),
            notTiny("caches.*.negativeTtl"),
            notTiny("caches.*.onRedisFailure.staleFor"),
            notTiny("caches.*.stampedeProtection.lease"),
            new ValueRule("caches.*.storage.maxValueSize", atLeast(64), CacheStorage.MAX_VALUE_SIZE),
            notTiny("limits.*.rate.window"),
            new ValueRule(
                    "limits.*.key.*",
                    ".name",
                    has("from", "Header").negate().or(entry("name", matches("^[A-Za-z0-9!#$%&*+.^_|~-]+$"))),
                    KeyPart.HEADER),
            new ValueRule(
                    "limits.*.key.*",
                    ".name",
                    has("from", "Query").negate().or(entry("name", matches("^[^?&=\\s]+$"))),
                    KeyPart.QUERY),
            new ValueRule(
                    "limits.*.plans",
                    ".name",
                    has("from", "Header").negate().or(entry("name", matches("^[A-Za-z0-9!#$%&*+.^_|~-]+\\z"))),
                    KeyPart.HEADER),
            new ValueRule("limits.*.when.headers.*.value", matches("^\\S(.*\\S)?$"), HeaderMatch.VALUE));

    private ValueWarnings() {}

    /**
     * What to write for which field, such as {@code spec.memory.maxMemory: write a size of at least 1Mi}; empty when all is well.
     *
     * @param spec of a RedisCluster, as JSON has it
     */
    public static List<String> ofCluster(Map<String, Object> spec) {
        return violations(OF_CLUSTERS, spec);
    }

    /** The same for the spec of a CachePolicy or a RateLimitPolicy. */
    public static List<String> ofPolicy(Map<String, Object> spec) {
        return violations(OF_POLICIES, spec);
    }

    private static List<String> violations(List<ValueRule> rules, Map<String, Object> spec) {
        return rules.stream().flatMap(rule -> rule.violations(spec).stream()).toList();
    }

    /** All that can be told. */
    public static Set<String> messages() {
        return Stream.concat(OF_CLUSTERS.stream(), OF_POLICIES.stream())
                .map(ValueRule::message)
                .collect(Collectors.toSet());
    }

    private static boolean hasReplicasToWrite(Object value) {
        if (!(value instanceof Map<?, ?> spec
                && spec.get("config") instanceof Map<?, ?> config
                && config.get("min-replicas-to-write") instanceof String required
                && required.matches("[0-9]{1,10}"))) {
            return true;
        }
        long fewest = spec.get("replicas") instanceof Number replicas ? replicas.longValue() : 0;
        if (spec.get("autoscaling") instanceof Map<?, ?> scaling
                && scaling.get("maxReplicas") != null
                && !Boolean.TRUE.equals(scaling.get("dryRun"))) {
            fewest = scaling.get("minReplicas") instanceof Number min ? min.longValue() : 1;
        }
        return Long.parseLong(required) <= fewest;
    }

    private static ValueRule name(String path) {
        return new ValueRule(path, NAME, Names.ALONE_MESSAGE);
    }

    private static ValueRule notTiny(String path) {
        return new ValueRule(path, NOT_TINY, Durations.AT_LEAST_100MS_MESSAGE);
    }

    private static Stream<ValueRule> amounts(String path) {
        return Stream.of(
                new ValueRule(
                        path,
                        allKeys(matches("^(cpu|memory|ephemeral-storage|hugepages-.*|.*/.*)$")),
                        ResourceAmounts.NAMES),
                new ValueRule(
                        path,
                        entry(
                                "memory",
                                amount(size -> size.signum() == 0 || size.compareTo(BigDecimal.valueOf(MI)) >= 0)),
                        ResourceAmounts.MEMORY),
                new ValueRule(
                        path,
                        entry(
                                "cpu",
                                amount(cores -> cores.signum() >= 0 && cores.compareTo(BigDecimal.valueOf(100)) < 0)),
                        ResourceAmounts.CPU));
    }
}
