package io.redtier.operator.rediscluster.sentinel;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.SourcePhase;
import io.redtier.crds.rediscluster.SourceSpec;
import io.redtier.crds.rediscluster.SourceStatus;
import io.redtier.operator.rediscluster.ObservedNodes;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.status.ApprovalCase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Situations in Sentinel mode that need an approval. */
public final class SentinelApprovalCases {

    private SentinelApprovalCases() {}

    public static ApprovalCase rivalPrimaries() {
        return of(rivals(), "Let shop-sentinel-0 watch shop-0");
    }

    public static ApprovalCase disagreeingSentinels() {
        Views views = rivals();
        IntStream.range(0, 3)
                .forEach(i -> views.sentinel(Views.sentinel(i, Views.watch(i, Views.ip(i == 0 ? 1 : 0), 5))));
        return of(views, "Let shop-sentinel-0 watch shop-0");
    }

    public static ApprovalCase emptyPrimary() {
        Views views = Views.healthy()
                .node(primary(0, "new", 0))
                .node(Views.parked(1, "old", 100, 10))
                .node(Views.parked(2, "none", 0, 0));
        return of(views, "Replicate shop-1 from shop-0");
    }

    public static ApprovalCase secondPrimary() {
        NodeView promoted = Views.promoted(2, "later", Views.HISTORY, 1_000_000);
        NodeView moved =
                new NodeView("shop-2", promoted.uid(), "10.0.0.99", NodeView.State.UP, false, "", promoted.data());
        return of(Views.healthy().node(moved), "Replicate shop-2 from shop-0");
    }

    public static ApprovalCase cutOffSentinels() {
        Views views = Views.healthy().node(Views.silent(2, NodeView.State.UNREACHABLE));
        IntStream.of(1, 2)
                .forEach(i -> views.sentinel(new SentinelView(
                        "shop-sentinel-" + i, "s" + i, Views.sentinelIp(i), false, Optional.empty(), false, true)));
        ClusterView view =
                views.view().withMachines(Map.of("shop-2", "b", "shop-sentinel-1", "b", "shop-sentinel-2", "c"));
        RedisCluster cluster = Specs.sentinel();
        return ApprovalCase.ofPlan(
                cluster, () -> ClusterObservation.of(cluster, view, 3), "Confirm shop-0 as the primary");
    }

    public static ApprovalCase writableCopy() {
        RedisCluster cluster = Specs.standalone();
        cluster.getSpec().setSource(new SourceSpec());
        cluster.setStatus(new RedisClusterStatus());
        SourceStatus source = new SourceStatus();
        source.setPhase(SourcePhase.Following);
        source.setStartedAt("2026-01-01T00:00:00Z");
        source.setRelayAddress("10.96.0.9");
        ClusterView view = new ClusterView(List.of(primary(0, "own", 10)), List.of(), "", "");
        return ApprovalCase.ofPlan(
                cluster,
                () -> {
                    cluster.getStatus().setSource(source);
                    return ClusterObservation.of(cluster, view, 1);
                },
                "Replicate shop-0 from the source");
    }

    private static Views rivals() {
        Views views = Views.fresh().node(primary(0, "one", 10)).node(primary(1, "other", 10));
        views.lastPrimary = "shop-2";
        return views;
    }

    private static NodeView primary(int ordinal, String history, long keys) {
        return ObservedNodes.node(
                ordinal,
                NodeView.State.UP,
                "",
                new NodeView.Data(NodeView.Role.PRIMARY, history, "", 10 * keys, keys, "", false, "7.0.15"));
    }

    private static ApprovalCase of(Views views, String step) {
        RedisCluster cluster = Specs.sentinel();
        return ApprovalCase.ofPlan(cluster, () -> ClusterObservation.of(cluster, views.view(), 3), step);
    }
}
