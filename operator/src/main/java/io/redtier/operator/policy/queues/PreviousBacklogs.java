package io.redtier.operator.policy.queues;

import io.redtier.compiler.moves.MovedEntries;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.KeyClaim;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.compiler.rules.PolicyPart;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.PreviousLocationStatus;
import io.redtier.operator.policy.model.PublishResult;
import io.redtier.operator.policy.publish.Backlogs;
import io.redtier.operator.policy.publish.QueueRedis;
import io.redtier.runtime.document.PolicyDocument.PreviousLocation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What remains in the previous locations of one policy's queues and write-behind caches. */
record PreviousBacklogs(Map<PreviousLocation, Backlogs> locations) {
    /** Returns the open locations of a policy. A location that several workloads share is returned once. */
    static List<PreviousLocation> listed(PolicyId policy, Collection<PublishResult> targets) {
        Map<List<Object>, PreviousLocation> distinct = new LinkedHashMap<>();
        targets.stream()
                .filter(target -> policy.kind() == PolicyKind.CACHE && QueueMonitor.isInEffect(policy, target))
                .flatMap(target -> target.document().orElseThrow().previousLocations().stream())
                .filter(location -> location.open() && location.policy().equals(policy.source()))
                .forEach(location -> distinct.putIfAbsent(
                        List.of(location.kind(), location.name(), KeyClaim.ofLocation(location)), location));
        return List.copyOf(distinct.values());
    }

    static PreviousBacklogs read(QueueRedis redis, List<PreviousLocation> listed, PolicyPart current, Instant now) {
        Map<PreviousLocation, Backlogs> locations = new LinkedHashMap<>();
        listed.forEach(
                location -> locations.put(location, Backlogs.read(redis, MovedEntries.partAt(location, current), now)));
        return new PreviousBacklogs(locations);
    }

    /** Returns the totals, so that alerts and autoscalers see the whole backlog. */
    Backlogs addTo(Backlogs current) {
        return locations.values().stream().reduce(current, Backlogs::plusUnfinished);
    }

    void showIn(PolicyStatus status, Duration maximum) {
        Stream.ofNullable(status.getQueues())
                .flatMap(List::stream)
                .forEach(queue ->
                        queue.setPreviousLocations(statuses(PreviousLocation.Kind.Queue, queue.getName(), maximum)));
        Stream.ofNullable(status.getWriteBehind())
                .flatMap(List::stream)
                .forEach(cache -> cache.setPreviousLocations(
                        statuses(PreviousLocation.Kind.WriteBehind, cache.getName(), maximum)));
    }

    private List<PreviousLocationStatus> statuses(PreviousLocation.Kind kind, String name, Duration maximum) {
        List<PreviousLocationStatus> all = new ArrayList<>();
        locations.forEach((location, backlog) -> {
            if (location.kind() == kind && location.name().equals(name)) {
                PreviousLocationStatus status = new PreviousLocationStatus();
                status.setCluster(ClusterId.parse(location.cluster()).described());
                status.setKeyPrefix(location.keyPrefix());
                status.setExpirationTime(QueueRedis.time(location.move().startedAt() + maximum.toMillis()));
                if (backlog.isComplete()) {
                    status.setPending(backlog.pending());
                    status.setDead(backlog.dead());
                }
                all.add(status);
            }
        });
        return all.isEmpty() ? null : all;
    }
}
