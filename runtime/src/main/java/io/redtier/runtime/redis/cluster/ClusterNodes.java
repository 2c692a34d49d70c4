package io.redtier.runtime.redis.cluster;

import io.redtier.runtime.redis.health.Failure;
import io.redtier.runtime.redis.health.NodeHealth;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.HostAndPort;

/**
 * Tracks the primaries of a Redis Cluster, each with its own {@link NodeHealth}: a node that is down must not suspend
 * calls to the others. Nodes are named {@code host:port}. Thread-safe.
 */
public final class ClusterNodes {
    private final StoreAllowance commonAllowance = new StoreAllowance();
    private final Map<HostAndPort, StoreAllowance> allowances = new ConcurrentHashMap<>();

    private final Map<String, NodeHealth> healths = new ConcurrentHashMap<>();

    private volatile List<HostAndPort> primaries = List.of();

    /** The owner of each slot, or null. Empty before the first client. Never modified. */
    private volatile HostAndPort[] owners = {};

    private volatile Runnable refreshSoon = () -> {};

    public NodeHealth health(String node) {
        NodeHealth known = healths.get(node);
        return known != null ? known : healths.computeIfAbsent(node, NodeHealth::new);
    }

    /** Sets what refreshes the slot map and probes the failed nodes. */
    void monitorWith(Runnable refresh) {
        refreshSoon = refresh;
    }

    /** Sets the owner of each slot, and forgets the other nodes. Returns the names of the owners. */
    Set<String> setOwners(HostAndPort[] bySlot) {
        List<HostAndPort> current =
                Arrays.stream(bySlot).filter(Objects::nonNull).distinct().toList();
        owners = bySlot;
        primaries = current;
        Set<String> names = current.stream().map(HostAndPort::toString).collect(Collectors.toSet());
        healths.keySet().retainAll(names);
        allowances.keySet().retainAll(current);
        return names;
    }

    public List<HostAndPort> primaries() {
        return primaries;
    }

    /** Returns the owner of a slot, or null. */
    public @Nullable HostAndPort owner(int slot) {
        HostAndPort[] bySlot = owners;
        return slot < bySlot.length ? bySlot[slot] : null;
    }

    /** Slots without a known owner share one allowance, as do all keys of a Redis with a single primary. */
    public StoreAllowance allowance(int slot) {
        HostAndPort owner = owner(slot);
        return owner == null ? commonAllowance : allowances.computeIfAbsent(owner, node -> new StoreAllowance());
    }

    /** Returns the owner of a slot, or null if there is none that {@link NodeHealth#isTrusted}. */
    public @Nullable HostAndPort trustedOwner(int slot, boolean read) {
        HostAndPort owner = owner(slot);
        return owner != null && health(owner.toString()).isTrusted(read) ? owner : null;
    }

    public boolean isUsablePrimary(HostAndPort node) {
        return primaries.contains(node) && health(node.toString()).whyUnusable() == null;
    }

    public boolean mayBePaused(HostAndPort node) {
        return primaries.contains(node) && health(node.toString()).mayBePaused();
    }

    /** Returns the preferred node if it is a usable primary or if there is none, and otherwise any usable primary. */
    public HostAndPort usablePrimary(HostAndPort preferred) {
        List<HostAndPort> usable =
                primaries.stream().filter(this::isUsablePrimary).toList();
        return usable.isEmpty() || usable.contains(preferred)
                ? preferred
                : usable.get(ThreadLocalRandom.current().nextInt(usable.size()));
    }

    /** Records the failure of a call that has not used the {@link ClusterExecutor}, and has the node probed. */
    public void externalCallFailed(String node, Failure failure, long started, boolean read) {
        if (health(node).failed(failure, started, read)) {
            refreshSoon.run();
        }
    }

    /** Returns the nodes that need a probe, because a call has failed or calls are suspended. */
    List<String> toProbe() {
        return healths.entrySet().stream()
                .filter(node -> !node.getValue().isTrusted(false))
                .map(Map.Entry::getKey)
                .toList();
    }

    public boolean allHealthy() {
        return unusable().isEmpty();
    }

    /** Returns {@link NodeHealth#whyUnusable} for each unusable node. */
    public Map<String, String> unusable() {
        Map<String, String> reasons = new TreeMap<>();
        healths.forEach((node, health) -> reasons.compute(node, (name, none) -> health.whyUnusable()));
        return reasons;
    }
}
