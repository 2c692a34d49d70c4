package io.redtier.kubectl.status;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * Decides from two readings of a Lease whether an operator holds it. The local clock may differ from the operator's, so
 * an old {@code renewTime} alone proves nothing: the Lease must also stay unchanged while it is watched. Pure.
 */
public final class LeaseWatch {

    /** The leader renews every 2 s, and a standby takes a released Lease within 1 s. */
    private static final Duration THREE_RENEWALS = Duration.ofSeconds(6);

    private static final Duration RECENT = Duration.ofSeconds(4);
    private static final long DEFAULT_SECONDS = 15;

    private LeaseWatch() {}

    /** What the readings show. */
    public enum Verdict {
        HELD,
        ABANDONED,
        UNDECIDED
    }

    /**
     * @param first the first reading; a missing node if there was no Lease
     * @param watched the time between the readings, by a monotonic clock
     */
    public static Verdict of(JsonNode first, JsonNode latest, Duration watched, Instant now) {
        boolean hasHolder = !latest.at("/spec/holderIdentity").asText("").isEmpty();
        Optional<Duration> age = renewed(latest).map(time -> Duration.between(time, now));
        boolean isRecent = age.filter(one -> one.abs().compareTo(RECENT) <= 0).isPresent();
        // An unchanged Lease also looks recent when a clock that is behind catches up with it.
        if (hasHolder && (watched.isZero() ? isRecent : !renewed(first).equals(renewed(latest)))) {
            return Verdict.HELD;
        }
        Duration lasts =
                Duration.ofSeconds(latest.at("/spec/leaseDurationSeconds").asLong(DEFAULT_SECONDS));
        boolean looksExpired =
                !hasHolder || age.filter(one -> one.compareTo(lasts) <= 0).isEmpty();
        return watched.compareTo(looksExpired ? THREE_RENEWALS : lasts) >= 0 ? Verdict.ABANDONED : Verdict.UNDECIDED;
    }

    /** Returns the time of the last renewal, by the operator's clock. */
    public static Optional<Instant> renewed(JsonNode lease) {
        try {
            return Optional.of(Instant.parse(lease.at("/spec/renewTime").asText()));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
