package io.redtier.operator.usage;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.usage.ClusterUsageStatus;
import io.redtier.crds.usage.NamespaceUsage;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * How old the samples of one Redis are. Marks the budget decisions that no current sample supports, and lifts them
 * when they expire. Immutable.
 *
 * @param sampledAt the time of the last sample. Before the first sample, when this operator began to wait for one
 * @param conclusiveAt the same for samples that can show a recovery
 * @param failure why the last round failed; null if it did not
 */
record SampleAge(Instant sampledAt, Instant conclusiveAt, String failure) {

    /** How long a decision lasts after it was marked. */
    private static final Duration GRACE = Duration.ofMinutes(7);

    static SampleAge startingAt(Instant now) {
        return new SampleAge(now, now, null);
    }

    SampleAge after(ClusterUsage usage) {
        return new SampleAge(usage.sampledAt(), isConclusive(usage) ? usage.sampledAt() : conclusiveAt, null);
    }

    SampleAge failed(String cause) {
        return new SampleAge(sampledAt, conclusiveAt, cause);
    }

    private static boolean isConclusive(ClusterUsage usage) {
        return usage.isSized() && usage.representative();
    }

    /**
     * Returns the status with the consequences of old samples.
     *
     * @param status may be null; is not changed
     * @param before the stored status, which has the expiry times of earlier calls; may be null
     * @param current the estimates, unless they are old
     * @param oldBefore samples from before this time are old
     */
    ClusterUsageStatus applyTo(
            ClusterUsageStatus status,
            ClusterUsageStatus before,
            Optional<ClusterUsage> current,
            Instant oldBefore,
            Instant now) {
        boolean stalled = current.isEmpty() && sampledAt.isBefore(oldBefore);
        if (status == null && (!stalled || failure == null)) {
            return null;
        }
        if (!stalled && Budgets.exceeded(status).isEmpty()) {
            return status;
        }
        ClusterUsageStatus marked = status == null ? new ClusterUsageStatus() : Serialization.clone(status);
        if (stalled) {
            marked.setProblem("the estimates are outdated, because sampling "
                    + (failure == null ? "makes no progress; see the operator's log" : "fails: " + failure));
        }
        Map<String, Amount> used = current.map(ClusterUsage::namespaces).orElse(Map.of());
        for (NamespaceUsage namespace : Budgets.exceeded(marked)) {
            boolean supported = current.filter(SampleAge::isConclusive).isPresent()
                    || used.getOrDefault(namespace.getName(), Amount.ZERO).minBytes() > namespace.getBudgetBytes();
            Optional<Instant> expiry = supported
                    ? Optional.empty()
                    : expiry(namespace.getName(), Budgets.exceeded(before))
                            .or(() -> Optional.of(now.plus(GRACE).truncatedTo(ChronoUnit.SECONDS))
                                    .filter(any -> conclusiveAt.isBefore(oldBefore)));
            boolean expired = expiry.filter(at -> !now.isBefore(at)).isPresent();
            namespace.setOverBudgetUntil(
                    expired ? null : expiry.map(Instant::toString).orElse(null));
            if (expired) {
                namespace.setOverBudgetSince(null);
            }
        }
        return marked.equals(status) ? status : marked;
    }

    private static Optional<Instant> expiry(String namespace, List<NamespaceUsage> exceeded) {
        return exceeded.stream()
                .filter(earlier -> earlier.getName().equals(namespace))
                .map(NamespaceUsage::getOverBudgetUntil)
                .filter(Objects::nonNull)
                .map(Instant::parse)
                .findFirst();
    }
}
