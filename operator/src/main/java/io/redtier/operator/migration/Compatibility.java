package io.redtier.operator.migration;

import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.MigrationConditions.SourceCompatible;
import io.redtier.crds.conditions.MigrationConditions.SourceFollowing;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.runtime.protocol.InfoReply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Decides whether a RedisCluster can copy a source, and says what to do if it cannot. Pure. */
final class Compatibility {

    /** The ACL rules that the comparison and the count of writes need. */
    static final String CUT_OVER_RULES = "~* +@read +@transaction +select +command";

    private static final long MEBIBYTE = 1 << 20;
    private static final int SLOTS = 16_384;

    /**
     * A Redis node of the RedisCluster.
     *
     * @param databases the number of databases that clients can select
     */
    record Target(Mode mode, InfoReply info, long databases) {

        long maxMemory() {
            return info.number("maxmemory");
        }
    }

    private final Target target;

    /** The first message for each reason. */
    private final Map<Reason, String> problems = new LinkedHashMap<>();

    private Compatibility(Target target) {
        this.target = target;
    }

    /** Returns the condition {@code SourceCompatible}. It has the reason of the first problem, and lists all problems. */
    static StatusCondition of(Mode sourceMode, List<SourceFacts> primaries, Target target) {
        Compatibility check = new Compatibility(target);
        check.mode(sourceMode);
        for (SourceFacts primary : primaries) {
            check.replication(primary);
            check.version(ServerVersion.of(primary.info()));
            check.modules(primary.info().modules());
            check.memory(primary);
            check.databases(primary);
            check.slots(primary);
        }
        check.coverage(primaries);
        if (check.problems.isEmpty()) {
            return SourceCompatible.CHECKS_PASSED.with(check.summary(primaries));
        }
        return SourceCompatible.TYPE.because(
                check.problems.keySet().iterator().next(), String.join(". Also, ", check.problems.values()));
    }

    private void mode(Mode source) {
        if (source == Mode.Cluster && target.mode() != Mode.Cluster) {
            problems.put(
                    SourceCompatible.MODE_MISMATCH,
                    "the source is a Redis Cluster; recreate the RedisCluster with mode: Cluster");
        } else if (source != Mode.Cluster && target.mode() == Mode.Cluster) {
            problems.put(
                    SourceCompatible.MODE_MISMATCH,
                    "the source is not a Redis Cluster, so its writes can span hash slots; recreate the RedisCluster"
                            + " with mode: Sentinel or Standalone");
        }
    }

    private void replication(SourceFacts primary) {
        primary.replicationError()
                .ifPresent(error -> problems.putIfAbsent(
                        error.startsWith("NOPERM")
                                ? SourceFollowing.REPLICATION_DENIED
                                : SourceCompatible.REPLICATION_DISABLED,
                        error.startsWith("NOPERM")
                                ? primary.address() + " does not allow the user of the ExternalRedis to replicate;"
                                        + " grant it +psync +replconf on every node of the source"
                                : primary.address() + " has PSYNC or REPLCONF disabled, as managed services do; enable"
                                        + " both, or export RDB files and use spec.restoreFrom"));
    }

    private void version(ServerVersion source) {
        ServerVersion own = ServerVersion.of(target.info());
        if (!source.isAtLeast(5, 0)) {
            problems.putIfAbsent(
                    SourceCompatible.VERSION_TOO_OLD,
                    "the source runs " + source + "; upgrade it to Redis 5.0 or later, or export RDB files and use"
                            + " spec.restoreFrom");
        } else if (!own.canReplicate(source)) {
            problems.putIfAbsent(
                    SourceCompatible.VERSION_INCOMPATIBLE,
                    "the source runs " + source + ", whose RDB format or commands " + own + " does not support; set"
                            + " spec.version or spec.image to " + source + " or later");
        }
    }

    private void modules(Set<String> loaded) {
        Set<String> missing = new TreeSet<>(loaded);
        missing.removeAll(target.info().modules());
        if (!missing.isEmpty()) {
            problems.putIfAbsent(
                    SourceCompatible.MODULES_MISSING,
                    "the source has loaded modules that the RedisCluster lacks: " + Listing.names(missing)
                            + "; set spec.image to an image with these modules, or unload them from the source");
        }
    }

    private void memory(SourceFacts primary) {
        long size = primary.dataBytes();
        if (target.maxMemory() > 0 && size > target.maxMemory()) {
            problems.putIfAbsent(
                    SourceCompatible.SOURCE_TOO_LARGE,
                    primary.address() + " holds " + mebibytes(size) + ", but maxmemory of the RedisCluster is "
                            + target.maxMemory() / MEBIBYTE + "Mi; raise the memory in spec.resources");
        }
    }

    private void databases(SourceFacts primary) {
        primary.info().databases().keySet().stream()
                .filter(index -> index >= target.databases())
                .reduce(Math::max)
                .ifPresent(index -> problems.putIfAbsent(
                        SourceCompatible.TOO_MANY_DATABASES,
                        "the source has keys in database " + index + ", but the last database of the RedisCluster is "
                                + (target.databases() - 1) + "; "
                                + (target.mode() == Mode.Cluster
                                        ? "move these keys to database 0"
                                        : "set databases in spec.config to " + (index + 1) + " or more")));
    }

    private void slots(SourceFacts primary) {
        if (primary.slots().moving()) {
            problems.putIfAbsent(
                    SourceCompatible.SLOTS_MOVING,
                    "a slot migration is open on " + primary.address() + "; wait for the resharding to finish, or run"
                            + " redis-cli --cluster fix " + primary.address());
        }
    }

    /** With {@code cluster-require-full-coverage no}, a Redis Cluster that has lost a shard reports itself as healthy. */
    private void coverage(List<SourceFacts> primaries) {
        int served =
                primaries.stream().mapToInt(primary -> primary.slots().count()).sum();
        if (served > 0 && served < SLOTS) {
            problems.put(
                    SourceCompatible.CLUSTER_DOWN,
                    (SLOTS - served) + " slots of the source have no running primary, so a copy would lack their keys;"
                            + " run redis-cli --cluster check "
                            + primaries.get(0).address() + " for details");
        }
    }

    private String summary(List<SourceFacts> primaries) {
        List<String> parts = new ArrayList<>();
        parts.add("the source can be copied: "
                + ServerVersion.of(primaries.get(0).info()) + ", "
                + primaries.stream().mapToLong(primary -> primary.info().keys()).sum() + " keys, "
                + mebibytes(dataBytes(primaries)));
        if (!primaries.stream().allMatch(SourceFacts::mayCompare)) {
            parts.add("before a cut-over, grant its user " + CUT_OVER_RULES);
        }
        if (!primaries.stream().allMatch(SourceFacts::mayFence)) {
            parts.add("without CONFIG SET, you must stop the writers yourself");
        } else if (!primaries.stream().map(SourceFacts::info).allMatch(SourceFence::stopsScripts)) {
            parts.add("before Redis 6.2.7, you must stop the writers yourself");
        }
        if (target.mode() != Mode.Cluster && primaries.get(0).databases().orElse(0L) > target.databases()) {
            parts.add("do not use its databases above " + (target.databases() - 1));
        }
        return String.join("; ", parts);
    }

    static long dataBytes(List<SourceFacts> primaries) {
        return primaries.stream().mapToLong(SourceFacts::dataBytes).sum();
    }

    private static String mebibytes(long bytes) {
        return (bytes + MEBIBYTE - 1) / MEBIBYTE + "Mi";
    }
}
