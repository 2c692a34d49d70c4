package io.redtier.operator.rediscluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.redtier.compiler.requests.FailoverRequest;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.ManualClock;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.placement.SpreadStep.Subject;
import io.redtier.operator.rediscluster.plan.PodPlacement;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import io.redtier.operator.rediscluster.sharding.ModelCluster;
import io.redtier.operator.rediscluster.sharding.ModelServer;
import io.redtier.operator.rediscluster.sharding.ModelSteps;
import io.redtier.operator.rediscluster.sharding.ShardsPlanner;
import io.redtier.operator.rediscluster.sharding.ShardsSpec;
import io.redtier.operator.rediscluster.sharding.SlotOwnership;
import io.redtier.testredis.Slow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnableKubernetesMockClient(crud = true, https = false)
class SpreadStepMockTest {

    private static final String HOSTNAME = "kubernetes.io/hostname";

    KubernetesMockServer server;
    KubernetesClient client;

    private final ManualClock clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
    private final SpreadStep step = new SpreadStep(new ClusterMemory(), clock);
    private final RedisCluster sharded = Specs.sharded();
    private final List<PersistentVolumeClaim> claims = new ArrayList<>();
    private ModelCluster model;

    @Test
    void allRedisClustersShareOneListOfKubernetesNodes() {
        List<RedisCluster> clusters = Stream.of("shop", "cart", "mail")
                .map(SpreadStepMockTest::cluster)
                .toList();

        clusters.forEach(this::nextForTwoPodsOnOneNode);
        assertThat(server.getRequestCount()).isEqualTo(1);

        clock.advance(Duration.ofSeconds(61));
        clusters.forEach(this::nextForTwoPodsOnOneNode);
        assertThat(server.getRequestCount()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "kubernetes.io/hostname, machine-0, ",
        "topology.kubernetes.io/zone, x, Restart shop-1",
        "topology.kubernetes.io/zone, y, "
    })
    void movesAPodOnlyWhereItsVolumeCanFollow(String label, String value, String expected) {
        createNodes(2);
        claimVolume();
        client.resource(new PersistentVolumeBuilder()
                        .withNewMetadata()
                        .withName("volume")
                        .endMetadata()
                        .withNewSpec()
                        .withNewNodeAffinity()
                        .withNewRequired()
                        .addNewNodeSelectorTerm()
                        .addNewMatchExpression()
                        .withKey(label)
                        .withOperator("In")
                        .withValues(value)
                        .endMatchExpression()
                        .endNodeSelectorTerm()
                        .endRequired()
                        .endNodeAffinity()
                        .endSpec()
                        .build())
                .create();

        assertThat(nextForTwoPodsOnOneNode(cluster("shop"))).isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void keepsAPodWhoseVolumeCannotBeRead() {
        createNodes(2);
        claimVolume();

        assertThat(nextForTwoPodsOnOneNode(cluster("shop"))).isEmpty();
    }

    @Test
    void doesNotMoveAPodToANodeThatWasJustCordoned() {
        createNodes(2);
        assertThat(nextForTwoPodsOnOneNode(cluster("shop"))).contains("Restart shop-1");
        assertThat(nextForTwoPodsOnOneNode(cluster("shop")))
                .as("after a refusal")
                .contains("Restart shop-1");
        RollingPod moved = new RollingPod("shop-1", "1", true, true, false, Instant.EPOCH, Optional.empty(), false);
        step.done(cluster("shop"), new Restart(moved, "another Kubernetes node can run the pod"));
        assertThat(nextForTwoPodsOnOneNode(cluster("shop"))).as("once a day").isEmpty();

        cordon(1);
        clock.advance(Duration.ofSeconds(5));

        assertThat(nextForTwoPodsOnOneNode(cluster("cart"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        // Kubernetes nodes, those of the primaries and of their replicas, switchovers, restarts, reason
        "3, 012, 120, 0, 0, SeveralNodes",
        "3, 000, 121, 2, 0, SeveralNodes",
        "3, 001, 112, 2, 0, SeveralNodes",
        "3, 000, 111, 2, 1, SeveralNodes",
        "3, 00011, 12122, 1, 0, SeveralNodes",
        "4, 0011, 1100, 3, 2, SeveralNodes",
        "2, 000, 111, 0, 0, MajorityOnOneNode",
        "2, 001, 110, 0, 0, MajorityOnOneNode",
        "3, 0012, 1220, 0, 0, MajorityOnOneNode"
    })
    @Slow
    void spreadsThePrimariesOnlyIfEveryNodeCanFailAfterwards(
            int nodes, String primaries, String replicas, int switchovers, int restarts, String reason) {
        createNodes(nodes);
        place(primaries, replicas);

        List<Step> steps = runFor(Duration.ofHours(3), nodes);

        assertThat(steps).filteredOn(Restart.class::isInstance).hasSize(restarts);
        assertThat(steps).hasSize(switchovers + restarts);
        assertThat(NodeSpread.condition(sharded, pods(shardPods())).map(StatusCondition::reason))
                .contains(reason);
    }

    @Test
    void waitsAfterAFailoverAndAfterARequestedSwitchover() {
        createNodes(3);
        place("001", "120");
        assertThat(runFor(Duration.ofMinutes(2), 3)).isEmpty();

        sharded.getMetadata()
                .setAnnotations(Map.of(
                        FailoverRequest.ANNOTATION, "shop-1/" + clock.instant().getEpochSecond()));

        assertThat(runFor(Duration.ofMinutes(59), 3)).isEmpty();
        assertThat(runFor(Duration.ofMinutes(5), 3)).hasSize(1);
    }

    @Test
    void promotesNoReplicaOnACordonedNode() {
        createNodes(3);
        cordon(2);
        place("001", "120");

        assertThat(runFor(Duration.ofMinutes(10), 3)).isEmpty();
    }

    private void place(String primaries, String replicas) {
        model = new ModelCluster(new ShardsSpec(primaries.length(), 1, 5000, true, false, ""), 2 * primaries.length());
        for (int round = 0; round < 10; round++) {
            ShardsPlanner.plan(model.view(), model.spec).steps().forEach(this::execute);
            model.settle();
        }
        SlotOwnership.of(model.view()).shards().forEach(shard -> {
            model.servers.get(shard.primary().node().ordinal()).machine = primaries.charAt(shard.number()) - '0';
            model.servers.get(shard.replicas().get(0).node().ordinal()).machine = replicas.charAt(shard.number()) - '0';
        });
    }

    /** Reconciles once a minute. A restarted pod goes to the Kubernetes node with the fewest pods. */
    private List<Step> runFor(Duration duration, int nodes) {
        List<Step> steps = new ArrayList<>();
        for (long minute = 0; minute < duration.toMinutes(); minute++) {
            next(sharded, shardPods(), Optional.of(SlotOwnership.of(model.view())))
                    .ifPresent(next -> {
                        steps.add(next);
                        step.done(sharded, next);
                        if (next instanceof Restart restart) {
                            ModelServer moved = model.servers.get(restart.pod().ordinal());
                            moved.machine = IntStream.range(0, nodes)
                                    .boxed()
                                    .min(Comparator.comparingLong(node -> model.servers.stream()
                                            .filter(other -> other != moved && other.machine == node)
                                            .count()))
                                    .orElseThrow();
                        } else {
                            execute(next);
                        }
                        model.settle();
                    });
            clock.advance(Duration.ofMinutes(1));
        }
        return steps;
    }

    private void execute(Step next) {
        new ModelSteps(model, ModelSteps.NEVER_KILLED).execute(next);
    }

    private List<PodRef> shardPods() {
        SlotOwnership ownership = SlotOwnership.of(model.view());
        return model.view().nodes().stream()
                .map(node -> pod(
                        node.node().ordinal(),
                        ownership.isPrimary(node),
                        String.valueOf(ownership.shardOf(node).orElseThrow().number()),
                        node.placement().machine()))
                .toList();
    }

    private Optional<String> nextForTwoPodsOnOneNode(RedisCluster cluster) {
        return next(cluster, List.of(pod(0, true, "", "machine-0"), pod(1, false, "", "machine-0")), Optional.empty())
                .map(Step::describe);
    }

    private Optional<Step> next(RedisCluster cluster, List<PodRef> data, Optional<SlotOwnership> ownership) {
        List<RollingPod> rolling = data.stream()
                .map(pod -> new RollingPod(pod.name(), "1", true, true, false, Instant.EPOCH, Optional.empty(), false))
                .toList();
        RollingSet set = new RollingSet("shop", data.size(), true, data.size(), "", false, rolling);
        List<Pod> objects = data.stream().map(this::object).toList();
        return step.next(new Subject(
                cluster, pods(data), ownership, new RollingUpdate(RollingSet.none(), set), objects, claims, client));
    }

    private Pod object(PodRef pod) {
        PodBuilder object = new PodBuilder()
                .withNewMetadata()
                .withName(pod.name())
                .endMetadata()
                .withNewSpec()
                .endSpec();
        claims.forEach(claim -> object.editSpec()
                .addNewVolume()
                .withNewPersistentVolumeClaim(claim.getMetadata().getName(), false)
                .endVolume()
                .endSpec());
        return object.build();
    }

    private void claimVolume() {
        claims.add(new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName("data-shop-1")
                .endMetadata()
                .withNewSpec()
                .withVolumeName("volume")
                .endSpec()
                .build());
    }

    private void createNodes(int count) {
        for (int i = 0; i < count; i++) {
            client.resource(new NodeBuilder()
                            .withNewMetadata()
                            .withName("machine-" + i)
                            .withLabels(Map.of(HOSTNAME, "machine-" + i, Labels.ZONE, "x"))
                            .endMetadata()
                            .withNewSpec()
                            .withUnschedulable(false)
                            .endSpec()
                            .build())
                    .create();
        }
    }

    private void cordon(int node) {
        client.nodes().withName("machine-" + node).edit(found -> found.edit()
                .editSpec()
                .withUnschedulable(true)
                .endSpec()
                .build());
    }

    private static ClusterPods pods(List<PodRef> data) {
        return new ClusterPods(
                data, data.size(), List.of(), data.stream().map(PodRef::name).collect(Collectors.toSet()));
    }

    private static RedisCluster cluster(String name) {
        RedisCluster cluster = Specs.sentinel();
        cluster.getMetadata().setName(name);
        cluster.getMetadata().setUid("uid-of-" + name);
        return cluster;
    }

    private static PodRef pod(int ordinal, boolean primary, String shard, String node) {
        String role = primary ? Labels.PRIMARY : Labels.REPLICA;
        return new PodRef(
                "shop-" + ordinal,
                "uid-" + ordinal,
                "10.0.0.1",
                true,
                PodRef.Storage.VOLUME,
                false,
                role,
                new PodPlacement(node, "x", shard));
    }
}
