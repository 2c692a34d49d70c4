package io.redtier.operator.rediscluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.migration.follow.MigrationApprovalCases;
import io.redtier.operator.rediscluster.eviction.MemoryApprovalCases;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.sentinel.SentinelApprovalCases;
import io.redtier.operator.rediscluster.sentinel.Views;
import io.redtier.operator.rediscluster.sharding.ShardApprovalCases;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Passes each kind of approval from the operator's code through the plugin. The kinds that a pod asks for need a real
 * Redis: see {@code ResyncApprovalIT}, {@code DamagedAofIT} and {@code IncompletePrimaryIT}.
 */
class ApprovalsIT {

    private static PluginApprovals plugin;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        plugin = new PluginApprovals(directory);
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(plugin).ifPresent(PluginApprovals::close);
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"ReplaceCopy", "RepairFiles", "StartWithIncompleteFiles"})
    void anApprovalFromThePluginTakesEffect(ApprovalKind kind) throws IOException {
        assertThat(plugin.approve(kind, situation(kind)))
                .as("the step is taken")
                .isTrue();
    }

    @Test
    void thePluginFailsIfTheRequestDisappearsBeforeTheOperatorSeesTheApproval() throws IOException {
        ApprovalCase rivals = SentinelApprovalCases.rivalPrimaries();
        RedisCluster cluster = rivals.cluster();
        plugin.reconcile(rivals);

        PluginApprovals.Result result = plugin.run(
                cluster.getStatus().getPendingApprovals().get(0).getId(),
                ApprovalCase.ofPlan(
                        cluster,
                        () -> ClusterObservation.of(cluster, Views.healthy().view(), 3),
                        ""));

        assertThat(result.output()).startsWith("error: the operator has not accepted the approval");
        assertThat(result.exitCode()).isEqualTo(4);
    }

    private static ApprovalCase situation(ApprovalKind kind) {
        return switch (kind) {
            case ElectPrimary -> SentinelApprovalCases.rivalPrimaries();
            case ConfirmPrimary -> SentinelApprovalCases.cutOffSentinels();
            case MonitorPrimary -> SentinelApprovalCases.disagreeingSentinels();
            case DemotePrimary -> SentinelApprovalCases.secondPrimary();
            case ReplicateEmptyPrimary -> SentinelApprovalCases.emptyPrimary();
            case FollowSource -> SentinelApprovalCases.writableCopy();
            case TakeOverSlots -> ShardApprovalCases.missingPrimaries();
            case AssignEmptySlots -> ShardApprovalCases.missingShard();
            case AssignSlotsWithKeys -> ShardApprovalCases.keysOfUnassignedSlots();
            case EraseNode -> ShardApprovalCases.keysWithoutAShard();
            case ForgetNode -> ShardApprovalCases.foreignNode();
            case RemoveUnreachablePods -> ShardApprovalCases.missingExcessPod();
            case RestartWithoutCopy -> RolloutApprovalCases.onlyCopyInMemory();
            case RestartWithEmptyVolume -> RolloutApprovalCases.deletedClaim();
            case RetryRollout -> RolloutApprovalCases.rolledBack();
            case LowerMaxMemory -> MemoryApprovalCases.lowerMaxMemory();
            case StartEviction -> MemoryApprovalCases.startEviction();
            case EndEviction -> MemoryApprovalCases.endEviction();
            case ForkWithoutRoom -> MemoryApprovalCases.firstReplicas();
            case PersistWithoutRoom -> MemoryApprovalCases.disabledFile();
            case RestoreWithEviction -> MemoryApprovalCases.largeBackup();
            case OverwriteTarget -> MigrationApprovalCases.targetWithKeys();
            case AcceptWeakerSettings -> MigrationApprovalCases.weakerSettings();
            case ReplaceCopy, RepairFiles, StartWithIncompleteFiles -> throw new IllegalArgumentException(kind.name());
        };
    }
}
