package io.redtier.operator.rediscluster.plan;

import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of steps that need an approval. The names appear in {@code status.pendingApprovals}. */
public enum ApprovalKind {
    ElectPrimary(Scope.TOPOLOGY),
    ConfirmPrimary(Scope.TOPOLOGY),
    MonitorPrimary(Scope.TOPOLOGY),
    DemotePrimary(Scope.TOPOLOGY),
    ReplicateEmptyPrimary(Scope.TOPOLOGY),
    FollowSource(Scope.TOPOLOGY),
    TakeOverSlots(Scope.TOPOLOGY),
    AssignEmptySlots(Scope.TOPOLOGY),
    AssignSlotsWithKeys(Scope.TOPOLOGY),
    EraseNode(Scope.TOPOLOGY),
    ForgetNode(Scope.TOPOLOGY),
    RemoveUnreachablePods(Scope.TOPOLOGY),
    RestartWithoutCopy(Scope.GENERATION),
    LowerMaxMemory(Scope.GENERATION),
    StartEviction(Scope.GENERATION),
    EndEviction(Scope.GENERATION),
    ForkWithoutRoom(Scope.GENERATION),
    PersistWithoutRoom(Scope.OPERATION),
    RetryRollout(Scope.OPERATION),
    RestartWithEmptyVolume(Scope.TOPOLOGY),
    RestoreWithEviction(Scope.OPERATION),
    OverwriteTarget(Scope.OPERATION),
    AcceptWeakerSettings(Scope.OPERATION),
    ReplaceCopy(Scope.POD),
    RepairFiles(Scope.POD),
    StartWithIncompleteFiles(Scope.POD);

    /** What an approval is valid for, and who checks it. */
    public enum Scope {
        /** A planner checks it against the Redis nodes and their data, which can change at any time. */
        TOPOLOGY,
        /** It is valid until the spec changes. */
        GENERATION,
        /** It is valid for one fork, rollout, restore or migration. */
        OPERATION,
        /** The operator passes it to the relay or to a pod's start script, which acts on it later. */
        POD
    }

    private final Scope scope;

    ApprovalKind(Scope scope) {
        this.scope = scope;
    }

    public Scope scope() {
        return scope;
    }

    /** Returns the kind with this name; empty for a kind of a later version. */
    public static Optional<ApprovalKind> named(String name) {
        return Stream.of(values()).filter(kind -> kind.name().equals(name)).findFirst();
    }
}
