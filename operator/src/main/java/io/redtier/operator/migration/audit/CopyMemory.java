package io.redtier.operator.migration.audit;

import io.redtier.crds.conditions.MigrationConditions.CopyFits;
import io.redtier.crds.conditions.StatusCondition;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Compares the memory that a copy uses with its limits. A replica ignores {@code maxmemory} until its promotion. Pure. */
public final class CopyMemory {

    /** Leaves room for the buffers of the clients that connect after the promotion, which would cause evictions. */
    private static final double OF_MAXMEMORY_WITH_EVICTION = 0.98;

    private static final double OF_CONTAINER_LIMIT = 0.95;
    private static final long MEBIBYTE = 1 << 20;

    /**
     * The Redis container of a pod.
     *
     * @param limit its memory limit; 0 for none
     * @param oomKilled whether its last termination was an OOM kill
     */
    public record Container(String pod, long limit, boolean oomKilled) {}

    private CopyMemory() {}

    /** Returns the condition {@code CopyFits}. Its first sentence states the risk. */
    public static StatusCondition condition(Collection<NodeReading> nodes, List<Container> containers) {
        Optional<String> problem = nodes.stream()
                .filter(CopyMemory::exceedsMaxMemory)
                .max(Comparator.comparingLong(node -> node.memory().countedBytes()))
                .map(CopyMemory::aboveMaxMemory)
                .or(() -> containers.stream()
                        .flatMap(container -> aboveLimit(container, nodes).stream())
                        .findFirst());
        if (problem.isPresent()) {
            return CopyFits.COPY_TOO_LARGE.with(problem.get());
        }
        return nodes.isEmpty()
                ? CopyFits.WAITING_FOR_PODS.with("no Redis node reports the memory of the copy")
                : CopyFits.ENOUGH_MEMORY.with("the copy fits into maxmemory and the memory limit of each Redis node");
    }

    private static boolean exceedsMaxMemory(NodeReading node) {
        long maxMemory = node.settings().number(ServerSettings.MAXMEMORY);
        return maxMemory > 0 && needed(node) > maxMemory;
    }

    private static long needed(NodeReading node) {
        return node.settings().evicts()
                ? (long) (node.memory().countedBytes() / OF_MAXMEMORY_WITH_EVICTION)
                : node.memory().countedBytes();
    }

    private static String aboveMaxMemory(NodeReading node) {
        return "the copy on " + node.pod() + " needs " + roundedUp(needed(node)) + ", but maxmemory is "
                + node.settings().number(ServerSettings.MAXMEMORY) / MEBIBYTE + "Mi, so Redis "
                + (node.settings().evicts() ? "evicts keys" : "rejects writes") + " after the promotion."
                + " Raise spec.memory, and see the condition SettingsMatch";
    }

    /** An earlier OOM kill no longer matters once the node holds the copy again. */
    private static Optional<String> aboveLimit(Container container, Collection<NodeReading> nodes) {
        Optional<NodeReading> node =
                nodes.stream().filter(one -> one.pod().equals(container.pod())).findFirst();
        String remedy = ". Raise spec.resources.limits.memory";
        if (container.oomKilled()
                && node.filter(one -> one.link().everUp() || !one.blank()).isEmpty()) {
            return Optional.of(
                    "Redis in " + container.pod() + " was OOM-killed and has not loaded the copy since" + remedy);
        }
        return node.filter(one ->
                        container.limit() > 0 && one.memory().processBytes() > container.limit() * OF_CONTAINER_LIMIT)
                .map(one -> "Redis in " + one.pod() + " uses "
                        + roundedUp(one.memory().processBytes())
                        + " of its memory limit of " + container.limit() / MEBIBYTE + "Mi, and can be OOM-killed"
                        + remedy);
    }

    private static String roundedUp(long bytes) {
        return (bytes + MEBIBYTE - 1) / MEBIBYTE + "Mi";
    }
}
