package io.redtier.operator.rediscluster.users;

import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.crds.rediscluster.AuthSpec;
import io.redtier.operator.PasswordEntry;
import java.util.Objects;

/**
 * Decides whether the apps of one RedisCluster may run BF.LOADCHUNK and CF.LOADCHUNK. A RedisCluster from before 1.3.0 keeps
 * these commands by default. Not thread-safe.
 */
public final class DumpCommands {

    /** The entry of the users' Secret that marks a RedisCluster that denies the commands by default. */
    public static final String KEY = "deny-loadchunk";

    private boolean deniedByDefault = true;

    /** Reads the default from the users' Secret, which is null if it was deleted or the RedisCluster is new. */
    void read(Secret users) {
        if (users != null) {
            deniedByDefault = PasswordEntry.read(users, KEY).isPresent();
        }
    }

    boolean areDeniedByDefault() {
        return deniedByDefault;
    }

    boolean areAllowed(AuthSpec auth) {
        return Objects.requireNonNullElse(auth.getAllowRestore(), !deniedByDefault);
    }
}
