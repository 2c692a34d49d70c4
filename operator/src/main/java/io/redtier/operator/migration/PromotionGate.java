package io.redtier.operator.migration;

import io.redtier.crds.conditions.StatusCondition;
import io.redtier.operator.migration.audit.NodeReading;
import io.redtier.operator.migration.audit.ServerSettings;
import java.util.List;
import java.util.Optional;

/** Decides whether a copy is safe to promote. No method does I/O, because a cut-over asks while writes are paused. */
public interface PromotionGate {

    /** Takes the current settings of the source's primaries into account. */
    void observeSource(List<ServerSettings> primaries);

    /** Takes current readings of Redis nodes of the copy into account. */
    void observeCopy(List<NodeReading> nodes);

    /** Returns the conditions that block the promotion, the most serious one first. */
    List<StatusCondition> blockers();

    /** Returns what a forced promotion puts at risk, if anything: the first sentence of each blocker. */
    default Optional<String> risks() {
        return blockers().stream()
                .map(blocker -> blocker.message().split("\\. ", 2)[0])
                .reduce((first, second) -> first + "; " + second);
    }
}
