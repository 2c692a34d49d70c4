package io.redtier.operator.policy.publish;

import io.redtier.compiler.moves.MoveSchedule;
import io.redtier.compiler.moves.MovedEntries;
import io.redtier.compiler.rules.ClusterFacts;
import io.redtier.compiler.rules.KeyClaim;
import io.redtier.compiler.rules.WorkloadInputs;
import io.redtier.operator.policy.model.PolicySettings;
import io.redtier.operator.policy.redis.EndpointBackoff;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.policy.status.PolicyReporter;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocument.PreviousLocation;
import io.redtier.runtime.document.PolicyDocuments;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps the previous locations of a workload's entries in its document until their work is finished. The reservation of a key
 * prefix, its permission and the credentials all follow from the document. Thread-safe, if the caller has the workload's lock.
 */
final class PreviousLocations {
    /** A ConfigMap holds 1 MiB. */
    private static final int MAX_DOCUMENT_BYTES = 1000 * 1024;

    private final PolicyWatch watch;
    private final ClusterEndpoints endpoints;
    private final RedisDocuments redis;
    private final EndpointBackoff backoff;
    private final PolicyReporter reporter;
    private final PolicySettings settings;
    private final MoveSchedule schedule;
    private final Clock clock;

    /** @param failingSince the first of the consecutive checks that could not read the location; null if the last could */
    record Check(Instant at, Instant failingSince) {}

    PreviousLocations(
            PolicyWatch watch,
            ClusterEndpoints endpoints,
            RedisDocuments redis,
            PolicyReporter reporter,
            PolicySettings settings,
            Clock clock) {
        this.watch = watch;
        this.endpoints = endpoints;
        this.redis = redis;
        this.backoff = new EndpointBackoff(clock, settings.retryFirst(), settings.backlogEvery());
        this.reporter = reporter;
        this.settings = settings;
        this.schedule = new MoveSchedule(settings.moveGrace(), settings.moveGraceMax(), settings.verifyEvery());
        this.clock = clock;
    }

    /** Returns the next document with its previous locations. */
    PolicyDocument addTo(PolicyDocument next, WorkloadInputs inputs, PublishedState state) {
        PolicyDocument before = state.document();
        if (before == null) {
            return next;
        }
        Instant now = clock.instant();
        List<PreviousLocation> added = MovedEntries.between(before, next, inputs, now);
        List<PreviousLocation> candidates = Stream.concat(before.previousLocations().stream(), added.stream())
                .filter(location -> MovedEntries.target(location, next).isPresent())
                .toList();
        state.locationChecks().keySet().retainAll(candidates);
        if (candidates.isEmpty()) {
            return next;
        }
        LocationProbe probe = new LocationProbe(endpoints, redis, backoff, next, now);
        Set<KeyClaim> granted = watch.keyOwnership().grantedTo(inputs.workload());
        List<PreviousLocation> kept = new ArrayList<>();
        for (PreviousLocation location : candidates) {
            Optional<ClusterFacts> cluster = MovedEntries.accessible(location, next, inputs, granted);
            PreviousLocation.Move move = MoveSchedule.startedBy(location.move(), now);
            if (cluster.isEmpty()) {
                reporter.locationLeft(location, "the workload can no longer use that Redis");
            } else if (schedule.isReleased(move, now)) {
                reporter.locationLeft(location, expired(location, probe));
            } else if (!added.contains(location) || !probe.isCopied(location, inputs)) {
                if (location.open() && shouldClose(location, next, probe, state.locationChecks())) {
                    move = new PreviousLocation.Move(move.lastGeneration(), move.startedAt(), now.toEpochMilli());
                }
                kept.add(location.with(cluster.get().entry(), move));
            }
        }
        return fit(next, kept);
    }

    private boolean shouldClose(
            PreviousLocation location, PolicyDocument next, LocationProbe probe, Map<PreviousLocation, Check> checks) {
        Instant now = clock.instant();
        if (schedule.mustClose(location.move(), now)) {
            reporter.locationLeft(location, expired(location, probe));
            return true;
        }
        Check last = checks.computeIfAbsent(location, first -> new Check(now, null));
        if (now.isBefore(last.at().plus(settings.backlogEvery()))) {
            return false;
        }
        // The instances first: the backlog can grow until the last instance has left.
        boolean due = schedule.mayClose(location.move(), now);
        boolean unused = due && last.failingSince() == null && probe.isUnused(location);
        Backlogs backlog = probe.backlog(location);
        if (!backlog.isComplete()) {
            Instant since = Objects.requireNonNullElse(last.failingSince(), now);
            checks.put(location, new Check(now, since));
            boolean abandoned = blocksNewChanges(location, next) && !now.isBefore(since.plus(settings.giveUpAfter()));
            if (abandoned) {
                reporter.locationLeft(location, "that Redis is unreachable");
            }
            return abandoned;
        }
        checks.put(location, new Check(now, null));
        boolean finished = unused && backlog.pending() == 0;
        if (finished && backlog.dead() > 0) {
            reporter.locationLeft(location, "it has " + backlog.dead() + " dead letters");
        } else if (due && !finished) {
            reporter.locationInUse(location, settings.moveGraceMax());
        }
        return finished;
    }

    private static String expired(PreviousLocation location, LocationProbe probe) {
        return "its reservation expired"
                + Optional.of(location)
                        .filter(PreviousLocation::open)
                        .map(probe::backlog)
                        .filter(Backlogs::isComplete)
                        .map(backlog -> " with " + backlog.described())
                        .orElse("");
    }

    /** Instances write older changes first, so a lost Redis would stop the changes in the new Redis too. */
    private static boolean blocksNewChanges(PreviousLocation location, PolicyDocument next) {
        return location.kind() == PreviousLocation.Kind.WriteBehind
                && !next.caches().get(location.name()).cluster().equals(location.cluster());
    }

    private PolicyDocument fit(PolicyDocument next, List<PreviousLocation> locations) {
        PolicyDocument document = next.withPreviousLocations(locations);
        if (locations.isEmpty() || PolicyDocuments.write(document).length <= MAX_DOCUMENT_BYTES) {
            return document;
        }
        int half = locations.size() / 2;
        locations
                .subList(half, locations.size())
                .forEach(location -> reporter.locationLeft(location, "the policy document is too large"));
        return fit(next, locations.subList(0, half));
    }
}
