package io.redtier.operator.migration;

import io.redtier.crds.conditions.ExternalRedisConditions.ExternalReady;
import io.redtier.crds.conditions.MigrationConditions.SourceCompatible;
import io.redtier.operator.externalredis.Obstacle;
import io.redtier.operator.status.Brief;

/** Turns a failed command into a reason and a remedy. Pure. */
final class SourceErrors {

    private static final String DISCOVERY_RULES =
            "+ping +info, and in a Redis Cluster +cluster|info +cluster|nodes +cluster|shards +cluster|slots";

    private SourceErrors() {}

    static Obstacle of(Exception failure) {
        if (failure instanceof Obstacle obstacle) {
            // Discovery reports a denied INFO or CLUSTER without a remedy.
            return obstacle.getMessage().contains("NOPERM") && obstacle.reason() == ExternalReady.REFUSED
                    ? new Obstacle(
                            SourceCompatible.PERMISSION_DENIED,
                            obstacle.getMessage() + "; grant the user " + DISCOVERY_RULES)
                    : obstacle;
        }
        String error = Brief.quote(failure.getMessage());
        if (error.startsWith("NOPERM")) {
            return new Obstacle(
                    SourceCompatible.PERMISSION_DENIED,
                    "the source replied " + error + "; grant its user "
                            + (error.contains("cluster") || error.contains("'info")
                                    ? DISCOVERY_RULES
                                    : Compatibility.CUT_OVER_RULES));
        }
        return new Obstacle(
                SourceCompatible.COMMAND_FAILED, "a Redis command failed: " + error + "; the operator retries");
    }
}
