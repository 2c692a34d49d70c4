package io.redtier.operator.rediscluster.chaos;

/** What happens to a RedisCluster while clients write to it; the order is that of the table in dev/test-results.md. */
enum Fault {
    RollingRestart(true, "rolling restart of all pods"),
    RollingRestartWithSlowReplica(true, "rolling restart with a slow replica"),
    UpgradedToValkey(true, "rolling upgrade to Valkey 8.0"),
    UpgradedFromTheLineBefore(true, "rolling upgrade from the previous release series"),
    ReplicasScaled(true, "one replica added, then removed"),
    ShardsScaled(true, "scaled from 3 shards to 6 and back"),
    OperatorKilledInRollingRestart(true, "operator killed during a rolling restart"),
    OperatorKilledInPlannedFailover(true, "operator killed during a switchover, with writes paused"),
    OperatorKilledInScaleOut(true, "operator killed while a replica is added"),
    OperatorKilledInScaleIn(true, "operator killed while a replica is removed"),
    OperatorKilledWhileAShardIsAdded(true, "operator killed while slots move to a new shard"),
    OperatorKilledWhileAShardIsGivenUp(true, "operator killed while a shard is drained for removal"),
    OperatorKilledInEachStepOfAChange(true, "operator killed after each type of step in a change"),
    ImageMissing(true, "image that cannot be pulled, then reverted"),
    DirectiveRefused(true, "directive that prevents startup, then removed"),
    PrimaryKilled(false, "primary killed (`kill -9`), data on disk"),
    PrimaryKilledWithoutOperator(false, "primary killed while the operator is down"),
    OperatorKilledWithLoweredDownAfter(false, "primary killed; operator killed after it has lowered `downAfter`"),
    PodDeletedWithoutOperator(false, "the only pod deleted while the operator is down"),
    OperatorAndPrimaryKilled(false, "operator leader and then primary killed; clients use the Service"),
    EmptyPrimaryReturns(false, "primary killed, restarts immediately without data"),
    PrimaryFrozen(false, "primary frozen, replaced, and resumed"),
    StalePrimaryReturns(false, "primary frozen, replaced, killed, and restarted with stale data"),
    AllPodsReplaced(false, "all pods deleted together, re-created with new addresses"),
    AllProcessesKilled(false, "all processes killed together (`kill -9`), data on disk"),
    NodeLost(false, "Kubernetes node of the primary lost, then restored"),
    AddressesExchanged(false, "two RedisClusters swap all pod addresses"),
    OpenAddressesExchanged(false, "two RedisClusters without passwords swap all pod addresses"),
    SentinelMajorityFrozen(false, "two of three sentinels frozen, primary killed, sentinels resumed"),
    SentinelsReplaced(false, "all sentinels deleted together, then the primary killed"),
    OperatorKilledInEachStepOfARepair(
            false, "most primaries or all pods lost; operator killed after each type of step in the repair"),
    DiskFull(false, "disk of the primary filled, then freed");

    private final boolean planned;
    private final String words;

    Fault(boolean planned, String words) {
        this.planned = planned;
        this.words = words;
    }

    /** Whether somebody asked for it, so that nothing that was acknowledged may be lost. */
    boolean isPlanned() {
        return planned;
    }

    /**
     * Whether a client that tries again may see errors all the same. In a planned failover writes wait; when the operator is killed
     * then, they wait for the next one, which has to be started first.
     */
    boolean mayFailWrites() {
        return !planned || this == OperatorKilledInPlannedFailover || this == OperatorKilledInEachStepOfAChange;
    }

    String words() {
        return words;
    }
}
