package io.redtier.operator.rediscluster.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.ManualClock;
import io.redtier.operator.rediscluster.ReconciliationContext;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.inputs.DesiredState;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.rollout.RolloutProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** When the workflow of a RedisCluster is skipped. */
class AppliedInputsTest {

    private final ManualClock clock = new ManualClock(Instant.EPOCH);
    private final AtomicLong creations = new AtomicLong();
    private final AppliedInputs applied = new AppliedInputs(new ClusterMemory(), clock, context -> creations.get());

    private int replicas = 2;
    private Optional<BlockingError> error = Optional.empty();
    private Consumer<WorkflowInput> workflow = input -> {};

    @Test
    void unchangedInputsAreAppliedEveryTenMinutes() {
        assertThat(runs(service("1"))).isTrue();
        clock.advance(Duration.ofMinutes(9));
        assertThat(runs(service("1"))).isFalse();
        clock.advance(Duration.ofMinutes(1));
        assertThat(runs(service("1"))).isTrue();
    }

    @Test
    void aChangedOrDeletedObjectIsAppliedImmediately() {
        runs(service("1"));

        assertThat(runs(service("2"))).isTrue();
        assertThat(runs()).isTrue();
    }

    @Test
    void aChangeOfTheEffectiveSpecIsAppliedWithoutANewResourceVersion() {
        runs();
        replicas = 3;

        assertThat(runs()).isTrue();
    }

    @Test
    void aWorkflowThatReadUnwatchedObjectsRunsEveryThirtySeconds() {
        workflow = WorkflowInput::dependOnUnwatched;
        runs();

        clock.advance(Duration.ofSeconds(29));
        assertThat(runs()).isFalse();
        clock.advance(Duration.ofSeconds(1));
        assertThat(runs()).isTrue();
    }

    @Test
    void aTrackedValueIsAppliedAsSoonAsItChanges() {
        AtomicLong limit = new AtomicLong(1);
        workflow = input -> input.track(limit::get);
        runs();

        assertThat(runs()).isFalse();
        limit.set(2);
        assertThat(runs()).isTrue();
        assertThat(runs()).isFalse();
    }

    @Test
    void anObjectThatIsDeletedRightAfterItsCreationIsCreatedAgain() {
        workflow = input -> creations.incrementAndGet();
        runs();

        assertThat(runs()).isTrue();
    }

    @Test
    void aFailedWorkflowIsRepeated() {
        error = Optional.of(new BlockingError(ConfigurationApplied.APPLY_FAILED, "timeout"));
        runs();

        assertThat(runs()).isTrue();
    }

    private boolean runs(HasMetadata... objects) {
        RedisCluster cluster = Specs.sentinel();
        cluster.getSpec().getAuth().setEnabled(false);
        cluster.getSpec().setReplicas(replicas);
        Context<RedisCluster> context = ReconciliationContext.with(cluster, objects);
        AtomicBoolean ran = new AtomicBoolean();
        DesiredState state =
                new DesiredState(3, RolloutProgress.none(), NodeConfig.initial(Specs.sentinel()), true, true, Set.of());
        WorkflowInput input = new WorkflowInput(cluster, state, ReconciliationContext.access(cluster, context));
        assertThat(applied.ifChanged(input, context, () -> {
                    ran.set(true);
                    workflow.accept(input);
                    return error;
                }))
                .isEqualTo(error);
        return ran.get();
    }

    private static Service service(String version) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withName("shop")
                .withUid("uid-of-service")
                .withResourceVersion(version)
                .endMetadata()
                .build();
    }
}
