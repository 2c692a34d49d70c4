package io.redtier.operator.rediscluster.users;

/**
 * The users that a RedisCluster should have in one reconciliation. Immutable.
 *
 * @param files for the pods to start with
 * @param plan for the running Redis nodes
 * @param withholdsBindings whether a lost password was replaced, which the Redis nodes do not have yet
 */
public record UserSetup(UserReconciliation.Files files, UserPlan plan, boolean withholdsBindings) {
    @Override
    public String toString() {
        return "UserSetup"; // never the passwords
    }
}
