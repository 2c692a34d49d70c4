package io.redtier.operator.migration.audit;

import static io.redtier.operator.migration.audit.ServerSettings.APPEND_ONLY;
import static io.redtier.operator.migration.audit.ServerSettings.COVERAGE;
import static io.redtier.operator.migration.audit.ServerSettings.DATABASES;
import static io.redtier.operator.migration.audit.ServerSettings.EVENTS;
import static io.redtier.operator.migration.audit.ServerSettings.FSYNC;
import static io.redtier.operator.migration.audit.ServerSettings.MAXMEMORY;
import static io.redtier.operator.migration.audit.ServerSettings.MAX_LAG;
import static io.redtier.operator.migration.audit.ServerSettings.MIN_REPLICAS;
import static io.redtier.operator.migration.audit.ServerSettings.POLICY;
import static io.redtier.operator.migration.audit.ServerSettings.SAVE;

import io.redtier.crds.rediscluster.PersistenceMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A directive that differs between a primary of the source and a Redis node of the copy. Immutable.
 *
 * @param specLine the field of the RedisCluster, and the value that matches the source
 */
record SettingDifference(String directive, String source, String copy, Effect effect, String specLine) {

    /** What the difference changes after the promotion. */
    enum Effect {
        WEAKER_EVICTION,
        WEAKER_DURABILITY,
        OTHER
    }

    /** From the least to the most durable. */
    private static final List<String> FSYNC_ORDER = List.of("no", "everysec", "always");

    /** The save points of {@code persistence.mode: Snapshot}. */
    private static final String SNAPSHOT_MODE = "3600 1 300 100 60 10000";

    private static final long MEBIBYTE = 1 << 20;

    /** Returns the differences. Higher limits and stronger durability of the copy do not count. */
    static List<SettingDifference> between(ServerSettings source, ServerSettings copy, boolean sharded) {
        List<SettingDifference> all = new ArrayList<>();
        eviction(source, copy).ifPresent(all::add);
        persistence(source, copy).ifPresent(all::add);
        if (source.hasAppendOnlyFile()
                && FSYNC_ORDER.indexOf(source.text(FSYNC)) > FSYNC_ORDER.indexOf(copy.text(FSYNC))) {
            all.add(inConfig(FSYNC, source, copy, Effect.WEAKER_DURABILITY));
        }
        if (source.requiredReplicas() > copy.requiredReplicas()) {
            String directive = source.number(MIN_REPLICAS) > copy.number(MIN_REPLICAS) ? MIN_REPLICAS : MAX_LAG;
            all.add(inConfig(directive, source, copy, Effect.WEAKER_DURABILITY));
        } else if (source.requiredReplicas() > 0 && differs(MAX_LAG, source, copy)) {
            all.add(inConfig(MAX_LAG, source, copy, Effect.OTHER));
        }
        if (isLower(MAXMEMORY, source, copy)) {
            String size = (source.number(MAXMEMORY) + MEBIBYTE - 1) / MEBIBYTE + "Mi";
            all.add(of(MAXMEMORY, source, copy, Effect.OTHER, "spec.memory.maxMemory: " + size));
        }
        if (sharded && differs(COVERAGE, source, copy)) {
            boolean required = source.text(COVERAGE).equals("yes");
            all.add(of(COVERAGE, source, copy, Effect.OTHER, "spec.cluster.requireFullCoverage: " + required));
        }
        ServerSettings.LIMITS.stream()
                .filter(name -> isLower(name, source, copy) && !(sharded && name.equals(DATABASES)))
                .forEach(name -> all.add(inConfig(name, source, copy, Effect.OTHER)));
        ServerSettings.EXACT.stream()
                .filter(name -> differs(name, source, copy))
                .forEach(name -> all.add(inConfig(name, source, copy, Effect.OTHER)));
        return all;
    }

    private static Optional<SettingDifference> eviction(ServerSettings source, ServerSettings copy) {
        if (source.policy().isEmpty() || source.policy().equals(copy.policy())) {
            return Optional.empty();
        }
        return Optional.of(new SettingDifference(
                POLICY,
                source.policy(),
                copy.policy(),
                reach(copy) > reach(source) ? Effect.WEAKER_EVICTION : Effect.OTHER,
                "spec.memory.policy: " + source.policy()));
    }

    /** Orders servers by the keys that they can evict: none, those that expire, or all. */
    private static int reach(ServerSettings server) {
        return !server.evicts() ? 0 : server.policy().startsWith("volatile") ? 1 : 2;
    }

    private static Optional<SettingDifference> persistence(ServerSettings source, ServerSettings copy) {
        if (copy.hasAppendOnlyFile() || (!source.hasAppendOnlyFile() && covers(copy.text(SAVE), source.text(SAVE)))) {
            return Optional.empty();
        }
        boolean snapshotsSuffice = !source.hasAppendOnlyFile() && covers(SNAPSHOT_MODE, source.text(SAVE));
        PersistenceMode mode = snapshotsSuffice ? PersistenceMode.Snapshot : PersistenceMode.AppendOnly;
        return Optional.of(of(
                source.hasAppendOnlyFile() ? APPEND_ONLY : SAVE,
                source,
                copy,
                Effect.WEAKER_DURABILITY,
                "spec.persistence.mode: " + mode + " (only on a new RedisCluster)"));
    }

    /** Returns whether {@code points} take a snapshot no later than {@code others} do. */
    private static boolean covers(String points, String others) {
        return SavePoint.parse(others).stream().allMatch(other -> SavePoint.parse(points).stream()
                .anyMatch(point -> point.seconds() <= other.seconds() && point.changes() <= other.changes()));
    }

    private record SavePoint(long seconds, long changes) {

        static List<SavePoint> parse(String points) {
            String[] numbers = points.split(" ", -1);
            return IntStream.range(0, numbers.length / 2)
                    .mapToObj(i -> new SavePoint(
                            ServerSettings.toNumber(numbers[2 * i]),
                            Math.max(1, ServerSettings.toNumber(numbers[2 * i + 1]))))
                    .toList();
        }
    }

    private static boolean isLower(String name, ServerSettings source, ServerSettings copy) {
        return copy.number(name) > 0 && copy.number(name) < source.number(name);
    }

    private static boolean differs(String name, ServerSettings source, ServerSettings copy) {
        return source.has(name) && copy.has(name) && !comparable(name, source).equals(comparable(name, copy));
    }

    /** Versions print the classes of keyspace events in different orders. */
    private static Object comparable(String name, ServerSettings server) {
        return name.equals(EVENTS) ? server.text(name).chars().sorted().boxed().toList() : server.text(name);
    }

    private static SettingDifference inConfig(String name, ServerSettings source, ServerSettings copy, Effect effect) {
        return of(name, source, copy, effect, "spec.config." + name + ": \"" + source.text(name) + "\"");
    }

    private static SettingDifference of(
            String name, ServerSettings source, ServerSettings copy, Effect effect, String specLine) {
        return new SettingDifference(name, source.text(name), copy.text(name), effect, specLine);
    }

    boolean needsApproval() {
        return effect != Effect.OTHER;
    }

    /** Returns the directive with both values. An approval is valid for exactly this text. */
    String describe() {
        return directive + " \"" + copy + "\" instead of \"" + source + "\"";
    }
}
