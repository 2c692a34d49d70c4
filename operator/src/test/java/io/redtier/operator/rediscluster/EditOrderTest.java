package io.redtier.operator.rediscluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.KubernetesFaults;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.status.ClusterConditions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** In which order one edit of several fields is carried out. */
class EditOrderTest {

    private final RedisCluster cluster = Specs.sharded();
    private final SimulatedOperation operation = new SimulatedOperation(cluster);

    @BeforeEach
    void sixPodsWithData() {
        settle();
        operation.redis.write();
        operation.history.clear();
    }

    @Test
    void replicasGoWhenTheirPrimariesHaveBeenReplaced() {
        cluster.getSpec().setReplicas(0);
        template("128Mi");
        List<String> later = new ArrayList<>();

        ClusterObservation last = operation.settle(look -> {
            assertThat(operation.redis.isKept()).as("%s", operation.history).isTrue();
            look.later().stream().map(Step::describe).forEach(later::add);
        });

        assertThat(operation.isDone(last)).as("%s", operation.history).isTrue();
        assertThat(operation.redis.isComplete()).isTrue();
        assertThat(operation.set.replicas()).isEqualTo(3);
        assertThat(operation.history.stream().filter(step -> step.startsWith("Restart")))
                .as("each pod once")
                .hasSize(6)
                .doesNotHaveDuplicates();
        assertThat(later).as("told while it waits").contains("ScaleIn to 3 data pods");
    }

    @Test
    void replicasStayWhileATemplateIsRefusedAndTakeOverWhenItIsCorrected() {
        cluster.getSpec().setReplicas(0);
        cluster.getSpec().setVersion(SimulatedSet.MISSING);
        operation.edited();

        ClusterObservation refused = settle();
        assertThat(operation.rollout().refusal()).isPresent();
        assertThat(operation.set.replicas()).isEqualTo(6);
        assertThat(condition(refused, "ConfigurationApplied")).startsWith("False RolloutFailed");
        assertThat(condition(refused, "Progressing")).contains("later: ScaleIn to 3 data pods");

        cluster.getSpec().setVersion("7.2");
        operation.edited();
        assertThat(operation.isDone(settle())).as("%s", operation.history).isTrue();
        assertThat(operation.redis.isComplete()).isTrue();
    }

    @Test
    void aPersonMayGoOnWithoutAReplicaWhoseMachineIsLost() {
        operation.set.lose(5);
        cluster.getSpec().setReplicas(0);
        template("128Mi");
        ClusterObservation waits = settle();
        assertThat(operation.set.replicas()).isEqualTo(6);
        String id = waits.approvalNeeded().orElseThrow().approvals().get(0).id();
        assertThat(condition(waits, "ConfigurationApplied"))
                .endsWith("kubectl annotate rdc shop -n shop --overwrite redtier.io/approve=" + id);

        cluster.getMetadata().setAnnotations(Map.of(ClusterSpec.APPROVE, id));
        assertThat(operation.isDone(settle())).as("%s", operation.history).isTrue();
        assertThat(operation.set.replicas()).isEqualTo(3);
    }

    @Test
    void withoutReplicasAPersonIsAskedForEachChangeAnew() {
        cluster.getSpec().setReplicas(0);
        operation.edited();
        settle();
        template("128Mi");
        ClusterObservation waits = settle();
        String id = waits.approvalNeeded().orElseThrow().approvals().get(0).id();
        assertThat(condition(waits, "ConfigurationApplied"))
                .startsWith("False RestartNeedsApproval")
                .contains("shop-0 (", " keys)", "Set replicas: 1")
                .endsWith("kubectl annotate rdc shop -n shop --overwrite redtier.io/approve=" + id);
        BlockingError full =
                new BlockingError(ConfigurationApplied.VOLUMES_NOT_RESIZED, "the volumes stay as they are");
        assertThat(condition(waits, "ConfigurationApplied", Optional.of(full)))
                .startsWith("False VolumesNotResized the volumes stay as they are; ")
                .endsWith("redtier.io/approve=" + id);
        assertThat(condition(waits, "Progressing")).startsWith("False RestartNeedsApproval");
        assertThat(condition(waits, "Degraded")).startsWith("False");

        template("160Mi");
        cluster.getMetadata().setAnnotations(Map.of(ClusterSpec.APPROVE, id));
        assertThat(settle().approvalNeeded()).as("it was for the change before").isPresent();
        assertThat(operation.redis.isComplete()).isTrue();

        cluster.getSpec().setReplicas(1);
        operation.edited();
        assertThat(operation.isDone(settle())).as("%s", operation.history).isTrue();
        assertThat(operation.redis.isComplete()).isTrue();
    }

    private String condition(ClusterObservation observation, String type) {
        return condition(observation, type, Optional.empty());
    }

    private String condition(ClusterObservation observation, String type, Optional<BlockingError> error) {
        Set<String> ready = observation.nodes().stream().map(NodeView::pod).collect(Collectors.toSet());
        ClusterState found = new ClusterState(
                error,
                operation.rollout(),
                observation,
                ready,
                Optional.empty(),
                Optional.empty(),
                KubernetesFaults.NONE);
        RedisClusterStatus before = new RedisClusterStatus();
        before.setConditions(List.of(new ConditionBuilder()
                .withType("Ready")
                .withStatus("True")
                .withReason("Serving")
                .build()));
        return ClusterConditions.of(cluster, found, before).stream()
                .filter(condition -> condition.type().equals(type))
                .map(condition -> condition.truth().text() + " " + condition.reason() + " " + condition.message())
                .findFirst()
                .orElseThrow();
    }

    private ClusterObservation settle() {
        return operation.settle(look -> {});
    }

    private void template(String memory) {
        cluster.getSpec()
                .setResources(new ResourceRequirementsBuilder()
                        .addToLimits("memory", new Quantity(memory))
                        .build());
        operation.edited();
    }
}
