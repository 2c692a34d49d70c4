package io.redtier.operator.rediscluster.recovery;

import io.redtier.operator.rediscluster.sharding.Slots;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Since when slots have accepted no writes. Slots that failed together share their times, so a sequence of approvals
 * waits only once. Immutable.
 */
record Outages(List<Outage> all, Instant observed) {

    static final Outages NONE = new Outages(List.of(), Instant.EPOCH);

    /** After a longer time without an observation, such as under another leader, the outage may be a new one. */
    private static final Duration LONGEST_GAP = Duration.ofMinutes(2);

    /**
     * Slots that became unwritable at the same time.
     *
     * @param firstRequest when an approval could first have restored some of them
     */
    record Outage(Slots slots, Instant since, Optional<Instant> firstRequest) {}

    /**
     * Returns the outages after another observation.
     *
     * @param requested the slots that an approval could restore now
     * @param anyNodeUp if false, the pods will return one by one, and get their time to start again
     */
    Outages next(Slots unwritable, Slots requested, boolean anyNodeUp, Instant now) {
        List<Outage> earlier = new ArrayList<>(now.isAfter(observed.plus(LONGEST_GAP)) ? List.of() : all);
        earlier.add(new Outage(Slots.ALL, now, Optional.empty()));
        List<Outage> next = new ArrayList<>();
        Slots rest = unwritable;
        for (Outage outage : earlier) {
            Slots others = rest.without(outage.slots());
            Slots slots = rest.without(others);
            rest = others;
            if (!slots.isEmpty()) {
                Optional<Instant> firstRequest = outage.firstRequest()
                        .filter(any -> anyNodeUp)
                        .or(() -> Optional.of(now).filter(any -> slots.intersects(requested)));
                next.add(new Outage(slots, outage.since(), firstRequest));
            }
        }
        return new Outages(List.copyOf(next), now);
    }

    /** Returns since when all these slots have been unwritable; empty if some of them may accept writes. */
    Optional<Instant> since(Slots slots) {
        Slots unwritable = all.stream().map(Outage::slots).reduce(Slots.NONE, Slots::and);
        return of(slots).map(Outage::since).max(Comparator.naturalOrder()).filter(any -> slots.without(unwritable)
                .isEmpty());
    }

    /** Returns when the outage has lasted for {@code after}, and its first request for {@code grace}. */
    Optional<Instant> due(Slots slots, Duration after, Duration grace) {
        return since(slots).flatMap(since -> Stream.concat(
                        Stream.of(since.plus(after)), of(slots).map(outage -> outage.firstRequest()
                                .orElse(observed)
                                .plus(grace)))
                .max(Comparator.naturalOrder()));
    }

    private Stream<Outage> of(Slots slots) {
        return all.stream().filter(outage -> outage.slots().intersects(slots));
    }
}
