package io.redtier.operator.rediscluster.drain;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.devcluster.apiserver.ApiServer;
import io.redtier.devcluster.apiserver.ApiServerConfig;
import io.redtier.devcluster.apiserver.select.SelectorObject;
import io.redtier.operator.Labels;
import io.redtier.operator.ManualClock;
import io.redtier.operator.rediscluster.ObservedNodes;
import io.redtier.operator.rediscluster.ReconciliationContext;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.resources.DisruptionBudgets.RedisDisruptionBudget;
import io.redtier.operator.rediscluster.resources.OwnedMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A primary, a replica and a third pod that is down. After every reconciliation, each pod must be in exactly one budget. */
class DrainStepMockTest {

    private static final AtomicInteger NAMESPACES = new AtomicInteger();
    private static final String UNSCHEDULABLE = "{phase: Pending, conditions: [{type: PodScheduled, status: 'False'}]}";
    private static final String UNREADY = "{phase: Running, conditions: [{type: Ready, status: 'False'}]}";
    private static final String READY = "{phase: Running, conditions: [{type: Ready, status: 'True'}]}";

    private static ApiServer server;
    private static KubernetesClient client;

    private final String namespace = "drain-" + NAMESPACES.incrementAndGet();
    private final RedisCluster cluster = Specs.persistent();
    private final ManualClock clock = new ManualClock(Instant.EPOCH);
    private final DrainStep step = new DrainStep(new ClusterMemory(), clock);

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        server = ApiServer.start(ApiServerConfig.in(directory));
        client = server.client();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void create() {
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(namespace)
                        .endMetadata()
                        .build())
                .create();
        cluster.getMetadata().setNamespace(namespace);
        // The garbage collector deletes the budgets unless an object has their owner's UID.
        HasMetadata owner = client.resource(new ConfigMapBuilder()
                        .withMetadata(OwnedMetadata.of(cluster, "shop", Labels.REDIS))
                        .build())
                .create();
        cluster.getMetadata().setUid(owner.getMetadata().getUid());
        PodDisruptionBudget permanent = RedisDisruptionBudget.desired(cluster);
        permanent.setMetadata(OwnedMetadata.withOwner(cluster, "shop", Labels.REDIS));
        client.resource(permanent).create();
        for (int i = 0; i < 3; i++) {
            client.resource(new PodBuilder()
                            .withMetadata(OwnedMetadata.of(cluster, "shop-" + i, Labels.REDIS))
                            .withNewSpec()
                            .addNewContainer()
                            .withName("redis")
                            .withImage("redis")
                            .endContainer()
                            .endSpec()
                            .build())
                    .create();
            setStatus(i, i == 2 ? UNSCHEDULABLE : READY);
        }
        assertThat(after(Duration.ZERO)).containsOnly("shop");
    }

    @Test
    void oneOfTwoCopiesMayGoAndTheBudgetOutlastsItsLabels() {
        assertThat(after(DownPods.SCHEDULING_TIME)).containsExactly("shop.in-sync", "shop.in-sync", "shop");
        assertThat(budget("shop.in-sync").get().getSpec().getMinAvailable().getIntVal())
                .isEqualTo(1);

        setStatus(1, UNSCHEDULABLE);
        assertThat(after(Duration.ZERO)).containsOnly("shop");
        assertThat(budget("shop.in-sync").get()).isNotNull();
        assertThat(after(Duration.ofHours(1))).containsOnly("shop");
        assertThat(budget("shop.in-sync").get()).isNull();
    }

    @Test
    void aScheduledPodGetsTimeToStartAndIsThenEvictableOnlyWhileUnready() {
        setStatus(2, UNREADY);
        assertThat(after(Duration.ofHours(1))).containsOnly("shop");
        assertThat(after(DownPods.START_TIME.minusSeconds(1))).containsOnly("shop");

        assertThat(after(Duration.ofSeconds(1))).containsExactly("shop.in-sync", "shop.in-sync", "shop.unready");
        PodDisruptionBudget unready = budget("shop.unready").get();
        assertThat(unready.getSpec().getMinAvailable().getIntVal()).isEqualTo(1);
        assertThat(unready.getSpec().getUnhealthyPodEvictionPolicy()).isEqualTo("AlwaysAllow");

        setStatus(2, READY);
        assertThat(after(Duration.ZERO)).containsOnly("shop");
    }

    @Test
    void aDeletedBudgetIsRestored() {
        after(DownPods.SCHEDULING_TIME);
        budget("shop.in-sync").delete();

        assertThat(after(Duration.ZERO)).containsExactly("shop.in-sync", "shop.in-sync", "shop");
    }

    @Test
    void noPodMovesWhileThePermanentBudgetHasTheSelectorOfAnOlderOperator() {
        budget("shop")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\": {\"selector\": {\"matchExpressions\": null}}}");

        assertThat(after(DownPods.SCHEDULING_TIME)).containsOnly("shop");
    }

    /** Reconciles a few times, and returns the budget of each pod. */
    private List<String> after(Duration time) {
        clock.advance(time);
        List<String> names = List.of();
        for (int i = 0; i < 3; i++) {
            reconcile();
            names = pods().stream().map(this::onlyBudget).toList();
        }
        return names;
    }

    private void reconcile() {
        List<Pod> pods = pods();
        List<NodeView> nodes = Stream.of(
                        ObservedNodes.primary(0), ObservedNodes.replica(1, 0, 100), ObservedNodes.stopped(2))
                .map(node -> new NodeView(
                        node.pod(),
                        pods.get(node.ordinal()).getMetadata().getUid(),
                        node.ip(),
                        node.state(),
                        false,
                        node.roleLabel(),
                        node.data()))
                .toList();
        step.update(
                cluster,
                ClusterObservation.of(
                        cluster, ObservedNodes.view(cluster, nodes, nodes.get(0).ip()), 3),
                ReconciliationContext.with(
                        Optional.of(client),
                        cluster,
                        Stream.concat(pods.stream(), budgets().stream()).toArray(HasMetadata[]::new)));
    }

    private String onlyBudget(Pod pod) {
        List<String> names = budgets().stream()
                .filter(budget -> SelectorObject.matches(
                        json(budget.getSpec().getSelector()),
                        json(pod.getMetadata().getLabels())))
                .map(budget -> budget.getMetadata().getName())
                .toList();
        assertThat(names).as("budgets of %s", pod.getMetadata().getName()).hasSize(1);
        return names.get(0);
    }

    private static JsonNode json(Object value) {
        return client.getKubernetesSerialization().convertValue(value, JsonNode.class);
    }

    private void setStatus(int ordinal, String status) {
        Pod pod = pods().get(ordinal);
        pod.setStatus(Serialization.unmarshal("status: " + status, Pod.class).getStatus());
        client.resource(pod).updateStatus();
    }

    private List<Pod> pods() {
        return client.pods().inNamespace(namespace).list().getItems();
    }

    private List<PodDisruptionBudget> budgets() {
        return client.resources(PodDisruptionBudget.class)
                .inNamespace(namespace)
                .list()
                .getItems();
    }

    private Resource<PodDisruptionBudget> budget(String name) {
        return client.resources(PodDisruptionBudget.class)
                .inNamespace(namespace)
                .withName(name);
    }
}
