package io.redtier.operator.usage;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.redtier.crds.usage.ClusterUsageStatus;
import io.redtier.crds.usage.NamespaceUsage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** The gauges for the usage of one Redis. Their labels are names of resources, and never keys. Thread-safe. */
public final class UsageMetrics {

    private final MeterRegistry registry;
    private final Tags asSubject;
    private final Tags asLocation;
    private final Map<Series, Shown> shown = new HashMap<>();

    private record Series(String name, Tags tags) {}

    private record Shown(Gauge gauge, AtomicLong value) {}

    /** @param name of the RedisCluster, or {@code externalredis.<name>} */
    public UsageMetrics(MeterRegistry registry, String namespace, String name) {
        this.registry = registry;
        this.asSubject = Tags.of("namespace", namespace, "name", name);
        this.asLocation = Tags.of("rediscluster_namespace", namespace, "rediscluster", name);
    }

    /**
     * Replaces all series.
     *
     * @param status has the decisions about budgets; may be null
     */
    public synchronized void update(Optional<ClusterUsage> usage, ClusterUsageStatus status) {
        Map<Series, Long> values = new HashMap<>();
        usage.filter(known -> known.detail() != ClusterUsage.Detail.NOTHING).ifPresent(known -> {
            addTotals(known, values);
            addPolicies(known, values);
        });
        Optional.ofNullable(status).map(ClusterUsageStatus::getNamespaces).orElse(List.of()).stream()
                .filter(namespace -> namespace.getBudgetBytes() != null)
                .forEach(namespace -> addBudget(namespace, values));
        shown.entrySet().removeIf(series -> {
            boolean gone = !values.containsKey(series.getKey());
            if (gone) {
                registry.remove(series.getValue().gauge());
            }
            return gone;
        });
        values.forEach((series, value) ->
                shown.computeIfAbsent(series, this::register).value().set(value));
    }

    /** Removes all series. */
    public void clear() {
        update(Optional.empty(), null);
    }

    private void addTotals(ClusterUsage usage, Map<Series, Long> values) {
        Amount unowned = usage.of(Owner.NOBODY);
        Amount total = usage.total();
        values.put(
                new Series("redtier.rediscluster.last.sample.seconds", asSubject),
                usage.sampledAt().getEpochSecond());
        values.put(new Series("redtier.rediscluster.unowned.keys", asSubject), unowned.keys());
        values.put(new Series("redtier.rediscluster.without.ttl.keys", asSubject), total.keysWithoutTtl());
        if (usage.isSized()) {
            values.put(new Series("redtier.rediscluster.unowned.bytes", asSubject), unowned.bytes());
            values.put(new Series("redtier.rediscluster.without.ttl.bytes", asSubject), total.bytesWithoutTtl());
        }
    }

    private void addPolicies(ClusterUsage usage, Map<Series, Long> values) {
        usage.owners().forEach((owner, amount) -> {
            if (owner.policy() == null) {
                return;
            }
            Tags tags = asLocation.and(
                    "namespace", owner.policy().namespace(),
                    "kind", owner.policy().kind(),
                    "name", owner.policy().name(),
                    "part", owner.part().name(),
                    "entry", owner.name());
            values.put(new Series("redtier.policy.keys", tags), amount.keys());
            values.put(new Series("redtier.policy.without.ttl.keys", tags), amount.keysWithoutTtl());
            if (usage.isSized()) {
                values.put(new Series("redtier.policy.memory.bytes", tags), amount.bytes());
            }
        });
    }

    private void addBudget(NamespaceUsage namespace, Map<Series, Long> values) {
        Tags tags = asLocation.and("namespace", namespace.getName());
        values.put(new Series("redtier.namespace.budget.bytes", tags), namespace.getBudgetBytes());
        values.put(new Series("redtier.namespace.over.budget", tags), namespace.getOverBudgetSince() == null ? 0L : 1L);
    }

    private Shown register(Series series) {
        AtomicLong value = new AtomicLong();
        return new Shown(
                Gauge.builder(series.name(), value, AtomicLong::get)
                        .tags(series.tags())
                        .register(registry),
                value);
    }
}
