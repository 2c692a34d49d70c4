package io.redtier.operator.rediscluster.inputs;

import io.redtier.operator.rediscluster.model.PasswordSources;
import io.redtier.operator.rediscluster.tls.PreparedTls;
import io.redtier.operator.rediscluster.users.UserReconciliation;
import io.redtier.operator.rediscluster.users.UserSetup;
import java.util.Optional;

/**
 * The passwords, users, certificates and external host of a RedisCluster in one reconciliation. Immutable.
 *
 * @param users empty if Redis requires no password
 * @param externalHost empty without external access, and until it has an address
 */
public record ClusterAccess(
        PasswordSources passwords, Optional<UserSetup> users, PreparedTls tls, Optional<String> externalHost) {

    /** Returns the content of the users' Secret, for a RedisCluster that requires a password. */
    public UserReconciliation.Files userFiles() {
        return users.orElseThrow().files();
    }

    /** Returns whether the binding Secrets must wait, because the Redis nodes do not have a new password yet. */
    public boolean withholdsBindings() {
        return users.filter(UserSetup::withholdsBindings).isPresent();
    }

    public ClusterAccess with(Optional<UserSetup> other) {
        return new ClusterAccess(passwords, other, tls, externalHost);
    }
}
