package io.redtier.operator.rediscluster.status;

import static io.redtier.operator.rediscluster.ObservedNodes.node;
import static io.redtier.operator.rediscluster.ObservedNodes.primary;
import static io.redtier.operator.rediscluster.ObservedNodes.replica;
import static io.redtier.operator.rediscluster.ObservedNodes.silent;
import static io.redtier.operator.rediscluster.ObservedNodes.stopped;
import static io.redtier.operator.rediscluster.ObservedNodes.view;
import static io.redtier.operator.rediscluster.ObservedNodes.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Quantity;
import io.redtier.compiler.requests.FailoverRequest;
import io.redtier.crds.conditions.EventReasons.ClusterEvent;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.Phase;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.ClientAccess;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.KubernetesFaults;
import io.redtier.operator.rediscluster.observation.SwitchoverRequests;
import io.redtier.operator.rediscluster.plan.NodeIssue;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.RollingUpdate;
import io.redtier.operator.rediscluster.rollout.Rollout;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import io.redtier.operator.rediscluster.status.ClusterEvents.NewEvent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The life of one RedisCluster as its status and its Events tell it. */
class StatusBuilderTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Set<String> ALL = Set.of("shop-0", "shop-1", "shop-2");

    private final RedisCluster cluster = Specs.sentinel();
    private Optional<BlockingError> barrier = Optional.empty();

    @Test
    void tellsTheLifeOfACluster() {
        assertThat(look(List.of(stopped(0), stopped(1), stopped(2)), "", Set.of()))
                .extracting(RedisClusterStatus::getPhase, StatusBuilderTest::ready)
                .containsExactly(Phase.Pending, "False Forming");

        RedisClusterStatus formed = look(List.of(primary(0), replica(1, 0, 100), replica(2, 0, 100)), "10.0.0.0", ALL);
        assertThat(formed)
                .extracting(
                        RedisClusterStatus::getPhase,
                        StatusBuilderTest::ready,
                        RedisClusterStatus::getCurrentPrimary,
                        RedisClusterStatus::getReadyReplicas,
                        RedisClusterStatus::getSelector)
                .containsExactly(
                        Phase.Ready,
                        "True Serving",
                        "shop-0",
                        2,
                        "redtier.io/cluster=shop,redtier.io/component=redis,redtier.io/role=replica");

        RedisClusterStatus down = look(List.of(silent(0), replica(1, 0, 100), replica(2, 0, 100)), "10.0.0.0", ALL);
        assertThat(down)
                .extracting(
                        RedisClusterStatus::getPhase,
                        StatusBuilderTest::ready,
                        RedisClusterStatus::getCurrentPrimary,
                        RedisClusterStatus::getLastPrimary)
                .containsExactly(Phase.Unavailable, "False NoPrimary", null, "shop-0");

        RedisClusterStatus switched =
                look(List.of(stopped(0), primary(1), replica(2, 1, 100)), "10.0.0.1", Set.of("shop-1", "shop-2"));
        assertThat(switched)
                .extracting(
                        RedisClusterStatus::getPhase, StatusBuilderTest::ready, RedisClusterStatus::getCurrentPrimary)
                .containsExactly(Phase.Degraded, "True Serving", "shop-1");
    }

    @Test
    void aPlannedStepAloneIsNoLossOfRedundancy() {
        StatusCase shop = new StatusCase(cluster);
        shop.observed = seen -> seen.with(Optional.of(new FailoverRequest("shop-0", 1)));

        assertThat(shop.status().getPlan()).isNotEmpty();
        assertThat(shop.condition(Degraded.TYPE)).startsWith("False AsExpected");
        assertThat(shop.status().getPhase()).isEqualTo(Phase.Progressing);
    }

    @Test
    void theServerStaysKnownWithoutAPrimary() {
        RedisClusterStatus formed = look(List.of(primary(0), replica(1, 0, 100), replica(2, 0, 100)), "10.0.0.0", ALL);

        RedisClusterStatus down = look(List.of(stopped(0), stopped(1), stopped(2)), "10.0.0.0", Set.of());

        assertThat(down.getServer()).isNotNull().isEqualTo(formed.getServer());
        assertThat(down.getVersion()).startsWith("7.0");
    }

    @Test
    void aVersionPastItsEndOfSupportIsOnlyAWarning() {
        RedisClusterStatus status = look(List.of(primary(0), replica(1, 0, 100), replica(2, 0, 100)), "10.0.0.0", ALL);

        assertThat(message(status, "EndOfSupport")).contains("Redis 7.0", "Redis 8.8");
        assertThat(status.getPhase()).isEqualTo(Phase.Ready);
        assertThat(ready(status)).isEqualTo("True Serving");
    }

    @Test
    void aPrimaryThatClientsDoNotReachIsNotReady() {
        List<NodeView> nodes = List.of(primary(0), replica(1, 0, 100), replica(2, 0, 100));
        barrier = ClientAccess.missing(
                cluster,
                List.of(),
                true,
                Optional.of(new BlockingError(ConfigurationApplied.NAME_TAKEN, "Service shop is another's")));

        assertThat(look(nodes, "10.0.0.0", ALL))
                .extracting(RedisClusterStatus::getPhase, StatusBuilderTest::ready)
                .containsExactly(Phase.Unavailable, "False NameTaken");
        assertThat(message(cluster.getStatus(), "Ready")).isEqualTo("Service shop is another's");

        barrier = Optional.empty();
        assertThat(look(nodes, "10.0.0.0", ALL))
                .extracting(RedisClusterStatus::getPhase, StatusBuilderTest::ready)
                .containsExactly(Phase.Ready, "True Serving");
    }

    @Test
    void silenceIsToldBeforeAllElse() {
        ClusterView view = view(cluster, List.of(silent(0), silent(1), silent(2)), "10.0.0.0");
        look(List.of(primary(0), replica(1, 0, 100), replica(2, 0, 100)), "10.0.0.0", ALL);
        assertThat(StatusBuilder.unavailable(
                        cluster,
                        found(
                                view(cluster, List.of(primary(0), stopped(1), stopped(2)), "10.0.0.0"),
                                ALL,
                                Optional.empty()),
                        NOW))
                .as("the primary answers")
                .isEmpty();

        RedisClusterStatus silent = StatusBuilder.unavailable(cluster, found(view, ALL, Optional.empty()), NOW)
                .orElseThrow();

        assertThat(silent)
                .extracting(
                        RedisClusterStatus::getPhase, StatusBuilderTest::ready, RedisClusterStatus::getCurrentPrimary)
                .containsExactly(Phase.Unavailable, "False NoPrimary", "shop-0");
        cluster.setStatus(silent);
        assertThat(StatusBuilder.unavailable(cluster, found(view, ALL, Optional.empty()), NOW))
                .as("it is no news")
                .isEmpty();
    }

    @Test
    void eventsTellWhatHappenedBetweenTwoLooks() {
        RedisClusterStatus formed = look(List.of(primary(0), replica(1, 0, 100), replica(2, 0, 100)), "10.0.0.0", ALL);
        assertThat(ClusterEvents.between(null, formed, List.of()))
                .contains(new NewEvent(ClusterEvent.FORMED_CLUSTER, "shop-0 is the first primary"))
                .noneMatch(event -> event.reason().equals(ClusterEvent.REPLICA_ATTACHED));

        assertThat(ClusterEvents.between(formed, formed, List.of())).isEmpty();

        RedisClusterStatus down = look(List.of(silent(0), replica(1, 0, 100), replica(2, 0, 100)), "10.0.0.0", ALL);
        assertThat(ClusterEvents.between(formed, down, List.of()))
                .extracting(one -> one.reason().name())
                .containsExactly("WaitingForFailover");

        RedisClusterStatus switched = look(List.of(stopped(0), primary(1), replica(2, 1, 100)), "10.0.0.1", ALL);
        assertThat(ClusterEvents.between(down, switched, List.of()))
                .contains(new NewEvent(ClusterEvent.PRIMARY_CHANGED, "the primary changed from shop-0 to shop-1"));
        assertThat(ClusterEvents.between(down, formed, List.of()))
                .contains(new NewEvent(ClusterEvent.REPLICA_ATTACHED, "shop-1, shop-2 are in sync with shop-0"));
    }

    @Test
    void lagIsToldInWholeMebibytes() {
        RedisClusterStatus status = look(
                List.of(primary(0), replica(1, 0, 100 - 5), replica(2, 0, 100 - 3 * (1 << 20) / 2)), "10.0.0.0", ALL);

        assertThat(status.getNodes()).extracting(NodeStatus::getLagBytes).containsExactly(0L, 0L, 1L << 20);
        assertThat(status.getNodes())
                .extracting(NodeStatus::getRole)
                .containsExactly(NodeRole.Primary, NodeRole.Replica, NodeRole.Replica);
    }

    @Test
    void aValueThatWasTakenEarlierAndIsHardlyMeantIsToldWhileTheClusterGoesOn() {
        cluster.getSpec().getMemory().setMaxMemory(new Quantity("512m"));

        RedisClusterStatus status = look(List.of(primary(0), replica(1, 0, 100), replica(2, 0, 100)), "10.0.0.0", ALL);

        assertThat(status.getPhase()).isEqualTo(Phase.Ready);
        assertThat(condition(status, "DoubtfulValues")).isEqualTo("True CorrectTheSpec");
        assertThat(ClusterEvents.between(null, status, List.of())).anySatisfy(newEvent -> assertThat(newEvent.message())
                .startsWith("spec.memory.maxMemory: use a size of at least 1Mi, such as 512Mi"));
    }

    @Test
    void aBlockingErrorIsNamedAndNothingElseIsHidden() {
        ClusterView view = view(cluster, List.of(primary(0), replica(1, 0, 100), replica(2, 0, 100)), "10.0.0.0");
        ClusterState found = found(
                view, ALL, Optional.of(new BlockingError(ConfigurationApplied.REFUSED, "spec.config.save is refused")));

        RedisClusterStatus status = StatusBuilder.assemble(cluster, found, List.of(), List.of(), NOW);

        assertThat(condition(status, "ConfigurationApplied")).isEqualTo("False Refused");
        assertThat(status.getPhase()).isEqualTo(Phase.Ready);
    }

    @Test
    void volumesOfAnotherClassHideNothing() {
        Optional<BlockingError> other =
                Optional.of(new BlockingError(ConfigurationApplied.VOLUMES_OF_ANOTHER_CLASS, "used as they are"));
        NodeView absent = new NodeView("shop-2", "", "", State.STOPPED, false, "", Data.NONE);

        assertThat(configuration(List.of(primary(0), replica(1, 0, 100), replica(2, 0, 100)), other))
                .isEqualTo("False VolumesOfAnotherClass");
        assertThat(configuration(List.of(primary(0), replica(1, 0, 100), absent), other))
                .isEqualTo("False PodsMissing");
    }

    private String configuration(List<NodeView> nodes, Optional<BlockingError> error) {
        ClusterState found = found(view(cluster, nodes, "10.0.0.0"), ALL, error);
        return condition(StatusBuilder.assemble(cluster, found, List.of(), List.of(), NOW), "ConfigurationApplied");
    }

    @Test
    void podsThatDoNotExistRunNothingAndSayWhereToLook() {
        NodeView absent = new NodeView("shop-1", "", "", State.STOPPED, false, "", Data.NONE);

        RedisClusterStatus status = look(List.of(stopped(0), absent, stopped(2)), "", Set.of());

        assertThat(condition(status, "ConfigurationApplied")).isEqualTo("False PodsMissing");
        assertThat(message(status, "Ready"))
                .endsWith("pods not created yet: shop-1; if this persists, run: kubectl describe statefulset shop -n "
                        + cluster.getMetadata().getNamespace());
        assertThat(condition(look(List.of(stopped(0), stopped(1), stopped(2)), "", Set.of()), "ConfigurationApplied"))
                .isEqualTo("True Applied");
    }

    @Test
    void whatWaitsForApprovalIsNamedWithTheCommandThatApprovesIt() {
        List<NodeView> rivals = List.of(
                node(0, State.UP, "", new Data(Role.PRIMARY, "one", "", 100, 1, "", false, "7.0.15")),
                node(1, State.UP, "", new Data(Role.PRIMARY, "other", "", 100, 1, "", false, "7.0.15")),
                node(2, State.UP, "", new Data(Role.PARKED, "none", "", 0, 0, "", false, "7.0.15")));

        RedisClusterStatus held = look(rivals, "", ALL);

        assertThat(condition(held, "Degraded")).isEqualTo("True AmbiguousPrimary");
        Matcher command = Pattern.compile("To make shop-1 .*: (kubectl annotate rdc shop -n shop --overwrite"
                        + " redtier.io/approve=([0-9a-f]{10}))")
                .matcher(message(held, "Degraded"));
        assertThat(command.find()).as(message(held, "Degraded")).isTrue();

        cluster.getMetadata().setAnnotations(Map.of("redtier.io/approve", command.group(2)));
        RedisClusterStatus allowed = look(rivals, "", ALL);
        assertThat(condition(allowed, "Degraded")).doesNotContain("AmbiguousPrimary");
        assertThat(allowed.getCurrentPrimary()).isEqualTo("shop-1");
        assertThat(allowed.getPlan()).isNotEmpty();
    }

    @Test
    void whatKeepsNodesFromServingIsNamed() {
        NodeIssue full = new NodeIssue(Degraded.MAX_CLIENTS_REACHED, "refuses new connections");
        NodeView limited = with(full, primary(0));
        look(List.of(primary(0), replica(1, 0, 100), replica(2, 0, 100)), "10.0.0.0", ALL);

        RedisClusterStatus status = look(List.of(limited, replica(1, 0, 100), replica(2, 0, 100)), "10.0.0.0", ALL);

        assertThat(status.getPhase()).isEqualTo(Phase.Degraded);
        assertThat(condition(status, "Degraded")).isEqualTo("True MaxClientsReached");
        assertThat(message(status, "Degraded")).isEqualTo("shop-0 refuses new connections");
        assertThat(condition(status, "Ready")).isEqualTo("True Serving");
        assertThat(message(status, "Ready")).contains("shop-0 refuses new connections");

        NodeIssue script = new NodeIssue(Degraded.SCRIPT_RUNNING, "is blocked by a script");
        RedisClusterStatus silent = look(List.of(with(script, silent(0)), stopped(1), stopped(2)), "", Set.of());
        assertThat(message(silent, "Ready")).contains("shop-0 is blocked by a script");
    }

    @ParameterizedTest
    @ValueSource(strings = {"DiskWritesFailing", "MemoryFull", "TooFewReplicas"})
    void aPrimaryThatRejectsWritesIsNotReadyWhileItsPodStillIs(String reason) {
        NodeIssue issue = new NodeIssue(Degraded.TYPE.reason(reason).orElseThrow(), "rejects writes");
        look(List.of(primary(0), replica(1, 0, 100), replica(2, 0, 100)), "10.0.0.0", ALL);
        assertThat(ready(look(
                        List.of(primary(0), with(issue, replica(1, 0, 100)), replica(2, 0, 100)), "10.0.0.0", ALL)))
                .isEqualTo("True Serving");

        RedisClusterStatus status =
                look(List.of(with(issue, primary(0)), replica(1, 0, 100), replica(2, 0, 100)), "10.0.0.0", ALL);

        assertThat(ready(status)).isEqualTo("False WritesRejected");
        assertThat(message(status, "Ready")).isEqualTo("shop-0 rejects writes");
        assertThat(status.getPhase()).isEqualTo(Phase.Unavailable);
    }

    @Test
    void aFulfilledSwitchoverRequestDoesNotFireAgain() {
        List<NodeView> first = List.of(primary(0), replica(1, 0, 100), replica(2, 0, 100));
        cluster.getMetadata().setAnnotations(Map.of("redtier.io/failover", "shop-0/" + NOW.getEpochSecond()));
        look(first, "10.0.0.0", ALL);
        look(List.of(silent(0), replica(1, 0, 100), replica(2, 0, 100)), "10.0.0.0", ALL);
        assertThat(SwitchoverRequests.pending(cluster, NOW)).isPresent();

        look(List.of(replica(0, 1, 100), primary(1), replica(2, 1, 100)), "10.0.0.1", ALL);
        look(first, "10.0.0.0", ALL);
        assertThat(SwitchoverRequests.pending(cluster, NOW)).isEmpty();

        cluster.getMetadata().setAnnotations(Map.of("redtier.io/failover", "shop-0/" + (NOW.getEpochSecond() + 1)));
        assertThat(SwitchoverRequests.pending(cluster, NOW)).isPresent();
    }

    /** Looks, and keeps the status for the next look. */
    private RedisClusterStatus look(List<NodeView> nodes, String watched, Set<String> ready) {
        RedisClusterStatus status = StatusBuilder.assemble(
                cluster,
                found(view(cluster, nodes, watched), ready, Optional.empty()),
                List.of(),
                new SpecWarnings(cluster.getSpec()).compute(),
                NOW);
        cluster.setStatus(status);
        return status;
    }

    private ClusterState found(ClusterView view, Set<String> ready, Optional<BlockingError> error) {
        return new ClusterState(
                error,
                new Rollout(new RollingUpdate(RollingSet.none(), RollingSet.none()), false, Optional.empty(), false),
                ClusterObservation.of(cluster, view, 3),
                ready,
                Optional.empty(),
                barrier,
                KubernetesFaults.NONE);
    }

    private static String ready(RedisClusterStatus status) {
        return condition(status, "Ready");
    }

    private static String condition(RedisClusterStatus status, String type) {
        Condition condition = find(status, type);
        return condition.getStatus() + " " + condition.getReason();
    }

    private static String message(RedisClusterStatus status, String type) {
        return find(status, type).getMessage();
    }

    private static Condition find(RedisClusterStatus status, String type) {
        return status.getConditions().stream()
                .filter(c -> c.getType().equals(type))
                .findFirst()
                .orElseThrow();
    }
}
