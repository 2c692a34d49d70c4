package io.redtier.operator.migration.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.redtier.crds.conditions.MigrationConditions.CopyIntact;
import io.redtier.crds.conditions.MigrationConditions.SourceFenced;
import io.redtier.crds.rediscluster.Promotion;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.SourceStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** The metrics of one RedisCluster about its source. Each series exists only while it has a value. Thread-safe. */
public final class SourceMeters {

    private final MeterRegistry registry;
    private final Tags tags;
    private final Series lagSeconds =
            new Series("redtier.rediscluster.source.lag", "seconds", "Time by which the copy is behind its source");
    private final Series lagBytes = new Series(
            "redtier.rediscluster.source.unapplied",
            "bytes",
            "Bytes of the source's replication stream that the copy has not applied");
    private final Series diverged = new Series(
            "redtier.rediscluster.source.diverged",
            null,
            "1 if the copy lacks writes that it could not apply or keys that it evicted, otherwise 0");
    private final Series writable = new Series(
            "redtier.rediscluster.source.writable",
            null,
            "1 if the source unexpectedly accepts or has received writes after the promotion, otherwise 0");
    private final Series unchecked = new Series(
            "redtier.rediscluster.source.unchecked",
            null,
            "1 if the operator cannot check the source for writes after the promotion, otherwise 0");

    public SourceMeters(MeterRegistry registry, Tags tags) {
        this.registry = registry;
        this.tags = tags;
    }

    public synchronized void update(RedisClusterStatus status) {
        Optional<SourceStatus> following =
                Optional.ofNullable(status.getSource()).filter(source -> source.getPromotedAt() == null);
        lagSeconds.set(following.map(SourceStatus::getLagSeconds));
        lagBytes.set(following.map(SourceStatus::getLagBytes));
        diverged.set(CopyIntact.TYPE
                .findIn(status.getConditions())
                .map(intact -> "False".equals(intact.getStatus()) ? 1L : 0L));
        Optional<Condition> fenced = SourceFenced.TYPE.findIn(status.getConditions());
        // After WritesStopped, the user has vouched for a source without a fence. After Force, it was thought gone.
        boolean forced = status.getSource() != null && status.getSource().getPromotion() == Promotion.Force;
        writable.set(fenced.map(condition -> SourceFenced.SOURCE_WRITTEN.matches(condition)
                        || SourceFenced.FENCE_LIFTED.matches(condition)
                        || (forced && "False".equals(condition.getStatus()))
                ? 1L
                : 0L));
        unchecked.set(fenced.map(condition -> "Unknown".equals(condition.getStatus()) ? 1L : 0L));
    }

    public synchronized void remove() {
        List.of(lagSeconds, lagBytes, diverged, writable, unchecked).forEach(series -> series.set(Optional.empty()));
    }

    private final class Series {
        private final AtomicLong value = new AtomicLong();
        private final Gauge.Builder<AtomicLong> builder;
        private Gauge gauge;

        Series(String name, String unit, String description) {
            builder = Gauge.builder(name, value, AtomicLong::get).baseUnit(unit).description(description);
        }

        void set(Optional<Long> current) {
            current.ifPresent(value::set);
            if (current.isPresent() && gauge == null) {
                gauge = builder.tags(tags).register(registry);
            } else if (current.isEmpty() && gauge != null) {
                registry.remove(gauge);
                gauge = null;
            }
        }
    }
}
