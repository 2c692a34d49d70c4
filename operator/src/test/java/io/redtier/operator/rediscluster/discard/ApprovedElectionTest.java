package io.redtier.operator.rediscluster.discard;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.plan.NodeStorage;
import io.redtier.operator.rediscluster.plan.NodeStorage.FileState;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.Link;
import io.redtier.operator.rediscluster.plan.NodeView.Position;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.Transfer;
import io.redtier.operator.rediscluster.plan.WriteProgress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After the deletion of all pods, the former primary may have writes that no observation has shown. */
class ApprovedElectionTest {

    private static final long OFFSET = 1000;
    private static final NodeView PENDING = new NodeView("shop-0", "second", "", State.STOPPED, false, "", Data.NONE);

    private final List<Discard> discards = new ArrayList<>();
    private Histories histories = Histories.NONE;
    private String podGeneration = "first";
    private boolean appendOnly;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reportsAPossibleLossIfAReplicaWasApproved(boolean aof) {
        deleteAllPods(aof);

        histories = histories.afterApproval();
        promoteReplicaAndOverwritePrimary();

        assertThat(discards).singleElement().satisfies(discard -> assertThat(discard.message())
                .contains("shop-0", "An unknown number of writes"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reportsNothingIfTheSuccessorNeededNoApproval(boolean aof) {
        deleteAllPods(aof);

        promoteReplicaAndOverwritePrimary();

        assertThat(discards).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reportsNothingIfTheFormerPrimaryWasApproved(boolean aof) {
        deleteAllPods(aof);

        histories = histories.afterApproval();
        observe(node(0, Role.PRIMARY, "new", aof ? "" : "old"), node(1, Role.REPLICA, "new", ""));

        assertThat(discards).isEmpty();
    }

    private void deleteAllPods(boolean aof) {
        appendOnly = aof;
        observe(node(0, Role.PRIMARY, "old", ""), node(1, Role.REPLICA, "old", ""));
        podGeneration = "second";
        observe(PENDING, node(1, Role.PARKED, aof ? "loaded" : "old", ""));
    }

    private void promoteReplicaAndOverwritePrimary() {
        NodeView successor = node(1, Role.PRIMARY, "new", appendOnly ? "" : "old");
        observe(PENDING, successor);
        observe(node(0, Role.REPLICA, "new", ""), successor);
    }

    private void observe(NodeView... nodes) {
        histories = histories.after(List.of(nodes), Instant.EPOCH);
        discards.addAll(histories.discards());
    }

    private NodeView node(int ordinal, Role role, String id, String previousId) {
        boolean replica = role == Role.REPLICA;
        Data data = new Data(
                role,
                new Position(id, previousId, OFFSET),
                5,
                new Link(replica ? "10.0.0." + (1 - ordinal) : "", replica, false, 0),
                "7.0.15",
                new NodeStorage(appendOnly, false, FileState.CURRENT, Transfer.NONE),
                false,
                new WriteProgress(previousId.isEmpty() ? -1 : OFFSET, 0, podGeneration + ordinal, 0, 1));
        return new NodeView("shop-" + ordinal, podGeneration, "10.0.0." + ordinal, State.UP, false, "", data);
    }
}
