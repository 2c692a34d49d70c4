package io.redtier.operator.acl;

import io.redtier.runtime.contract.InstanceReport;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Pending removal of a workload's ACL user: its instances may still run by a document that needs it, or have something
 * to finish there. Immutable.
 *
 * @param since when the user was no longer needed
 * @param generation of the first policy document that does not need it
 * @param moved policies that have their data elsewhere now, as {@code namespace/name}: their locks, jobs and changes
 *     end here. Empty if they are gone, which is to end their access soon
 */
public record UserRemoval(Instant since, long generation, Set<String> moved) {

    public UserRemoval {
        moved = Set.copyOf(moved);
    }

    /**
     * Reads what {@link #text()} and {@link #movedText()} wrote; empty if the first is something else.
     *
     * @param moved null: earlier operators wrote nothing of it
     */
    static Optional<UserRemoval> parse(String text, String moved) {
        String[] parts = text == null ? new String[0] : text.split(" ");
        try {
            return parts.length == 2
                    ? Optional.of(new UserRemoval(
                            Instant.parse(parts[0]),
                            Long.parseLong(parts[1]),
                            moved == null || moved.isBlank() ? Set.of() : new TreeSet<>(List.of(moved.split(" ")))))
                    : Optional.empty();
        } catch (DateTimeException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** As it is noted at the user. */
    String text() {
        return since + " " + generation;
    }

    /** The policies as they are noted at the user. */
    String movedText() {
        return String.join(" ", new TreeSet<>(moved));
    }

    /** Whether data has moved, and the policies have been deleted since. */
    public boolean isMoveOfDeleted(Set<String> policies) {
        return !moved.isEmpty() && Collections.disjoint(moved, policies);
    }

    /** Whether the user goes whatever instances say. */
    public boolean isOverdue(Instant now, Duration most) {
        return !now.isBefore(since.plus(most));
    }

    /**
     * Whether nobody uses the user any more.
     *
     * @param least how long it stays in any case, for instances that are about to report
     * @param reports of the live instances
     */
    public boolean isOver(Instant now, Duration least, Collection<InstanceReport> reports) {
        return !now.isBefore(since.plus(least))
                && reports.stream()
                        .allMatch(report -> report.generation() >= generation
                                && report.unfinished().isEmpty());
    }
}
