package io.redtier.operator.migration.follow;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.conditions.MigrationConditions.SourceFollowing;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SourcePhase;
import io.redtier.crds.rediscluster.SourceStatus;
import io.redtier.operator.rediscluster.model.ApprovalOffers;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.relay.api.RelayStatus;
import io.redtier.relay.api.RelayStatus.LinkStatus;
import io.redtier.relay.api.RelayStatus.Problem;
import io.redtier.relay.api.RelayStatus.ShardStatus;
import io.redtier.relay.api.RelayStatus.State;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The phase, the figures and the condition {@code Following}, derived from the relay's status. Built by pure functions.
 */
record CopyProgress(SourceStatus status, StatusCondition condition) {

    /** A copy that keeps up would otherwise change the status in every reconciliation. */
    private static final Duration REFRESH = Duration.ofSeconds(10);

    /** Returns the progress while the relay cannot be queried, so that the copy falls behind. */
    static CopyProgress unknown(SourceStatus before, FollowException cause, Instant now) {
        SourceStatus status = Serialization.clone(before);
        status.setEstimatedSecondsRemaining(null);
        status.setLagBytes(null);
        setLagSeconds(status, now);
        if (before.getBytesCopied() == null && cause.reason() == SourceFollowing.RELAY_UNAVAILABLE) {
            status.setPhase(SourcePhase.Copying);
            return new CopyProgress(status, SourceFollowing.RELAY_STARTING.with(cause.getMessage()));
        }
        status.setPhase(SourcePhase.Interrupted);
        return new CopyProgress(status, cause.reason().with(cause.getMessage()));
    }

    /** @param followers see {@link io.redtier.operator.rediscluster.plan.SourceCopy#followers} */
    static CopyProgress of(
            RedisCluster cluster, SourceStatus before, RelayStatus relay, List<NodeView> followers, Instant now) {
        SourceStatus status = Serialization.clone(before);
        List<ShardStatus> shards = relay.shards();
        List<LinkStatus> links =
                shards.stream().flatMap(shard -> furthest(shard).stream()).toList();
        boolean streaming =
                links.size() == shards.size() && links.stream().allMatch(link -> link.state() == State.Streaming);
        long received = links.stream().mapToLong(LinkStatus::copiedBytes).sum();
        boolean transferring = links.stream().anyMatch(link -> link.state() != State.Streaming);
        // A link that resumes has received no snapshot.
        status.setBytesCopied(
                before.getCopiedAt() == null || before.getBytesCopied() == null || received > 0 && transferring
                        ? received
                        : Math.max(received, before.getBytesCopied()));
        status.setEstimatedSecondsRemaining(null);
        status.setLagBytes(
                streaming && links.stream().allMatch(link -> link.lagBytes() >= 0)
                        ? links.stream().mapToLong(LinkStatus::lagBytes).sum()
                        : null);
        if (shards.stream().allMatch(shard -> shard.lagMillis() >= 0)) {
            long lag = shards.stream().mapToLong(ShardStatus::lagMillis).max().orElse(0);
            status.setLastInSyncAt(seconds(now.minusMillis(lag)));
            status.setLagSeconds(lag / 1000);
        } else {
            setLagSeconds(status, now);
        }

        Optional<Problem> problem = shards.stream()
                .map(ShardStatus::problem)
                .filter(Objects::nonNull)
                .min(Comparator.comparing(found -> found.approval() == null));
        if (problem.isPresent()) {
            status.setPhase(SourcePhase.Interrupted);
            return new CopyProgress(status, condition(problem.get(), cluster));
        }
        if (streaming
                && followers.size() == shards.size()
                && followers.stream().allMatch(node -> node.data().linkUp())) {
            status.setPhase(SourcePhase.Following);
            status.setCopiedAt(Objects.requireNonNullElse(before.getCopiedAt(), seconds(now)));
            return new CopyProgress(
                    isFresh(before, status, now) ? before : status,
                    SourceFollowing.REPLICATING.with("the copy is complete and receives every write of the source"));
        }
        if (transferring || streaming || before.getCopiedAt() == null) {
            status.setPhase(SourcePhase.Copying);
            status.setEstimatedSecondsRemaining(links.size() == shards.size() ? estimate(links) : null);
            return new CopyProgress(
                    status, SourceFollowing.COPYING.with("the Redis nodes are copying the source; see status.source"));
        }
        status.setPhase(SourcePhase.Interrupted);
        return new CopyProgress(
                status,
                SourceFollowing.NODES_DISCONNECTED.with(
                        "no Redis node is connected to the relay; if this persists, see the condition TopologyHealthy"
                                + " and the logs of the Redis pods"));
    }

    private static Optional<LinkStatus> furthest(ShardStatus shard) {
        return shard.links().stream()
                .max(Comparator.comparing(LinkStatus::state).thenComparingLong(LinkStatus::copiedBytes));
    }

    /** Returns null while a transfer has no rate yet. The shards are copied in parallel. */
    private static Long estimate(List<LinkStatus> links) {
        if (links.stream()
                .anyMatch(link ->
                        link.state() == State.Waiting || link.state() == State.Copying && link.bytesPerSecond() <= 0)) {
            return null;
        }
        return links.stream()
                .filter(link -> link.state() == State.Copying)
                .mapToLong(link -> Math.max(0, link.totalBytes() - link.copiedBytes()) / link.bytesPerSecond() + 1)
                .max()
                .orElse(0);
    }

    private static boolean isFresh(SourceStatus before, SourceStatus current, Instant now) {
        return before.getPhase() == SourcePhase.Following
                && Stream.of(before, current).allMatch(one -> Objects.equals(one.getLagSeconds(), 0L))
                && Instant.parse(before.getLastInSyncAt()).plus(REFRESH).isAfter(now);
    }

    private static void setLagSeconds(SourceStatus status, Instant now) {
        Optional.ofNullable(status.getLastInSyncAt())
                .ifPresent(at -> status.setLagSeconds(
                        Math.max(0, Duration.between(Instant.parse(at), now).toSeconds())));
    }

    private static StatusCondition condition(Problem problem, RedisCluster cluster) {
        StatusCondition finding = SourceFollowing.TYPE
                .reason(problem.reason().name())
                .orElseThrow()
                .with(problem.message());
        if (problem.approval() == null) {
            return finding;
        }
        ApprovalRequest request = new ApprovalRequest(
                ApprovalKind.ReplaceCopy,
                problem.approval(),
                "replace the copy",
                "any data that the copy has and the source lacks");
        return ApprovalOffers.condition(finding, cluster, request);
    }

    static String seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
