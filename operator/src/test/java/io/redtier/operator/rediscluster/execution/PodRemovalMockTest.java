package io.redtier.operator.rediscluster.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetListBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.ObservedNodes;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.plan.Plan;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Switchover;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.resources.DisruptionBudgets.RedisDisruptionBudget;
import io.redtier.operator.rediscluster.resources.OwnedMetadata;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The answers of the API server to a restart. The case {@code drain-during-update} gets them from the real server. */
@EnableKubernetesMockClient(https = false)
class PodRemovalMockTest {

    private static final String POD = "/api/v1/namespaces/shop/pods/shop-1";
    private static final String BUDGETS = "/apis/policy/v1/namespaces/shop/poddisruptionbudgets";
    private static final Status BUDGET_USED_UP = new StatusBuilder()
            .withCode(429)
            .withNewDetails()
            .addNewCause()
            .withReason("DisruptionBudget")
            .endCause()
            .endDetails()
            .build();

    KubernetesMockServer server;
    KubernetesClient client;

    private final RedisCluster cluster = Specs.sentinel();
    private final Pod pod = new PodBuilder()
            .withMetadata(OwnedMetadata.of(cluster, "shop-1", Labels.REDIS))
            .editMetadata()
            .withUid("u1")
            .withResourceVersion("7")
            .endMetadata()
            .build();
    private final List<PodDisruptionBudget> budgets = new ArrayList<>();
    private PlanExecution execution;

    @BeforeEach
    void create() {
        execution = new PlanExecution(new ClusterMemory(), client, null, null, Clock.systemUTC());
        PodDisruptionBudget own = RedisDisruptionBudget.desired(cluster);
        own.setMetadata(OwnedMetadata.withOwner(cluster, "shop", Labels.REDIS));
        budgets.addAll(List.of(own, foreignBudget("other-app")));
        server.expect().get().withPath(POD).andReturn(200, pod).always();
    }

    private void answerList() {
        server.expect()
                .get()
                .withPath(BUDGETS)
                .andReply(200, request -> new PodDisruptionBudgetListBuilder()
                        .withItems(budgets)
                        .build())
                .always();
    }

    private static PodDisruptionBudget foreignBudget(String selected) {
        return new PodDisruptionBudgetBuilder()
                .withNewMetadata()
                .withName("foreign")
                .endMetadata()
                .withNewSpec()
                .withNewSelector()
                .addToMatchLabels(Labels.CLUSTER, selected)
                .endSelector()
                .endSpec()
                .build();
    }

    private static Status status(int code, String message) {
        return new StatusBuilder().withCode(code).withMessage(message).build();
    }

    private void answerEviction(Status status) {
        answerList();
        server.expect()
                .post()
                .withPath(POD + "/eviction")
                .andReturn(status.getCode(), status)
                .once();
    }

    private void answerDeletion(int code) {
        server.expect()
                .delete()
                .withPath(POD)
                .andReturn(
                        code,
                        code == 200 ? pod : new StatusBuilder().withCode(code).build())
                .once();
    }

    private PlanExecution.Outcome restart(String version, boolean evicts) {
        RollingPod seen = new RollingPod("shop-1", version, false, true, false, Instant.EPOCH, Optional.empty(), false);
        return execute(new Restart(seen, false, "the pod has an outdated template", evicts, Optional.empty()));
    }

    private PlanExecution.Outcome execute(Step step) {
        return execution.execute(
                new Plan(Optional.empty(), List.of(step), List.of()),
                "shop",
                new ClusterCredentials("shop", "c1", null, Optional.empty(), Optional.empty(), null, "", ""),
                List.of());
    }

    private List<String> writes() throws InterruptedException {
        List<String> methods = new ArrayList<>();
        for (int i = server.getRequestCount(); i > 0; i--) {
            methods.add(server.takeRequest().getMethod());
        }
        methods.removeIf("GET"::equals);
        return methods;
    }

    @ParameterizedTest
    @CsvSource({
        "201, evicted, POST, 1, false",
        "409, another UID, POST, 0, false",
        "404, no such pod, POST, 0, false",
        "429, too many requests, POST, 0, true",
        "429, admission webhook \"guard\" denied the request: later, POST, 0, true",
        "401, Unauthorized, POST, 0, true",
        "400, malformed body, POST, 0, true",
        "408, request timeout, POST, 0, true",
        "500, admission webhook \"guard\" denied the request: broken, POST, 0, true",
        "403, cannot create resource pods/eviction, POST DELETE, 1, false",
        "400, admission webhook \"guard\" denied the request: never, POST DELETE, 1, false",
        "422, ValidatingAdmissionPolicy 'a' with binding 'b' denied request: never, POST DELETE, 1, false"
    })
    void onlyAForbiddenEvictionIsFollowedByADeletion(int code, String message, String requests, int done, boolean fails)
            throws InterruptedException {
        answerEviction(status(code, message));
        answerDeletion(200);

        PlanExecution.Outcome outcome = restart("7", true);

        assertThat(String.join(" ", writes())).isEqualTo(requests);
        assertThat(outcome.done()).hasSize(done);
        assertThat(outcome.failure().isPresent()).isEqualTo(fails);
        outcome.failure().ifPresent(failure -> assertThat(failure).contains(message));
        assertThat(execution.refusingBudget("c1", "shop-1")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 401, 403, 404, 429})
    void aPodStaysWhileItsBudgetsAreUnknown(int code) throws InterruptedException {
        client.getConfiguration().setRequestRetryBackoffLimit(0);
        server.expect()
                .get()
                .withPath(BUDGETS)
                .andReturn(code, status(code, "no list"))
                .always();
        answerDeletion(200);

        PlanExecution.Outcome outcome = restart("7", true);

        assertThat(writes()).isEmpty();
        assertThat(outcome.failure()).get().asString().contains("no list");
    }

    @Test
    void aBudgetThatForbidsTheEvictionIsNotBypassed() throws InterruptedException {
        answerEviction(new StatusBuilder(status(403, "too many unconfirmed evictions"))
                .withNewDetails()
                .withKind("poddisruptionbudget")
                .endDetails()
                .build());
        answerDeletion(200);

        restart("7", true);

        assertThat(writes()).containsExactly("POST");
        assertThat(execution.refusingBudget("c1", "shop-1")).contains("shop");
    }

    @ParameterizedTest
    @ValueSource(ints = {201, 429})
    void aRefusalIsRememberedUntilAnEvictionHasAnotherResult(int code) {
        answerEviction(BUDGET_USED_UP);
        assertThat(restart("7", true)).isEqualTo(PlanExecution.Outcome.nothing());
        assertThat(execution.refusingBudget("c1", "shop-1")).contains("shop");
        assertThat(execution.refusingBudget("c1", "shop-0")).isEmpty();

        answerEviction(status(code, "another result"));
        restart("7", true);
        assertThat(execution.refusingBudget("c1", "shop-1")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPodInAForeignBudgetIsDeleted(boolean alsoInOwnBudget) throws InterruptedException {
        if (!alsoInOwnBudget) {
            budgets.clear();
        }
        budgets.add(foreignBudget("shop"));
        answerList();
        answerDeletion(200);

        assertThat(restart("7", true).done()).hasSize(1);
        assertThat(writes()).containsExactly("DELETE");
    }

    @Test
    void aSwitchoverToAReplicaThatWasEvictedSinceTheObservationIsSkipped() {
        server.expect()
                .get()
                .withPath("/api/v1/namespaces/shop/pods/shop-2")
                .andReturn(
                        200,
                        new PodBuilder(pod)
                                .editMetadata()
                                .withUid("u2")
                                .withDeletionTimestamp("2027-01-01T00:00:00Z")
                                .endMetadata()
                                .build())
                .once();

        PlanExecution.Outcome outcome = execute(
                new Switchover(ObservedNodes.primary(0), List.of(ObservedNodes.replica(2, 0, 100)), null, "requested"));

        assertThat(outcome).isEqualTo(PlanExecution.Outcome.nothing());
    }

    @Test
    void aPodThatHasChangedIsNotEvicted() throws InterruptedException {
        assertThat(restart("6", true).done()).isEmpty();
        assertThat(writes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"200, 1", "409, 0", "404, 0"})
    void onlyAnAcceptedDeletionIsAFinishedStep(int code, int done) {
        answerDeletion(code);

        PlanExecution.Outcome outcome = restart("7", false);

        assertThat(outcome.done()).hasSize(done);
        assertThat(outcome.failure()).isEmpty();
    }
}
