package io.redtier.operator.rediscluster.maintenance;

import io.redtier.crds.rediscluster.MaintenanceWindowSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.schedule.CronSchedule;
import io.redtier.runtime.document.values.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Whether a RedisCluster may be disrupted now. Immutable; built by pure functions.
 *
 * @param open whether it may
 * @param opens when the window opens next; empty if it never does, or there is none
 * @param fault what is wrong with the window; empty when nothing is
 * @param exempt what cannot wait, although the window is closed
 */
public record MaintenanceWindow(boolean open, Optional<Instant> opens, Optional<String> fault, Set<Disruption> exempt) {

    /** On a RedisCluster: the window opens then, in seconds since 1970, for as long as it always does. */
    public static final String ANNOTATION = "redtier.io/maintain";

    /** There is none, and nothing waits. */
    public static final MaintenanceWindow ALWAYS =
            new MaintenanceWindow(true, Optional.empty(), Optional.empty(), Set.of());

    /** A certificate that expires later than this is no reason to act yet. */
    private static final Duration EXPIRY_NOTICE = Duration.ofDays(14);

    /** Time to replace certificates after the window has opened. */
    private static final Duration RENEWAL_TIME = Duration.ofHours(1);

    public static MaintenanceWindow of(RedisCluster cluster, Instant now) {
        MaintenanceWindowSpec spec = cluster.getSpec().getMaintenanceWindow();
        if (spec == null) {
            return ALWAYS;
        }
        Duration length = Durations.parse(spec.getDuration());
        Optional<Instant> asked = asked(cluster);
        try {
            CronSchedule schedule =
                    CronSchedule.of("spec.maintenanceWindow.start", spec.getStart(), spec.getTimeZone(), now);
            return new MaintenanceWindow(
                    Stream.concat(schedule.last(now).stream(), asked.stream())
                            .anyMatch(start -> isWithin(start, length, now)),
                    schedule.next(now),
                    Optional.empty(),
                    Set.of());
        } catch (IllegalArgumentException e) {
            return new MaintenanceWindow(
                    asked.filter(start -> isWithin(start, length, now)).isPresent(),
                    Optional.empty(),
                    Optional.of(e.getMessage()),
                    Set.of());
        }
    }

    private static boolean isWithin(Instant start, Duration length, Instant now) {
        return !start.isAfter(now) && start.plus(length).isAfter(now);
    }

    private static Optional<Instant> asked(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(ANNOTATION))
                .filter(value -> value.matches("[0-9]{1,10}"))
                .map(value -> Instant.ofEpochSecond(Long.parseLong(value)));
    }

    /** Returns whether a change of this kind may start now. */
    public boolean allows(Disruption disruption) {
        return open || exempt.contains(disruption);
    }

    /** Returns whether {@code step} has to wait. */
    public boolean holds(Step step) {
        return Disruption.of(step).filter(disruption -> !allows(disruption)).isPresent();
    }

    /** Returns this window without the wait for changes that replace a certificate, if that expires before the window opens. */
    public MaintenanceWindow withCertificateExpiry(Instant expiry, Instant now) {
        boolean expiresFirst = expiry.isBefore(now.plus(EXPIRY_NOTICE))
                && opens.filter(at -> at.plus(RENEWAL_TIME).isBefore(expiry)).isEmpty();
        return expiresFirst
                ? new MaintenanceWindow(open, opens, fault, Set.of(Disruption.SENTINEL_RESTART, Disruption.TLS_SWITCH))
                : this;
    }
}
