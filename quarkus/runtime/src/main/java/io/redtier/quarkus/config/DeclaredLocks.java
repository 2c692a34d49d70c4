package io.redtier.quarkus.config;

import io.quarkus.runtime.annotations.ConfigGroup;
import io.quarkus.runtime.annotations.ConfigPhase;
import io.quarkus.runtime.annotations.ConfigRoot;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithParentName;
import java.util.Map;
import java.util.Optional;

/** Locks that apply while no policy document is mounted. */
@ConfigMapping(prefix = "redtier.locks")
@ConfigRoot(phase = ConfigPhase.RUN_TIME)
public interface DeclaredLocks {
    /** Locks by name. */
    @WithParentName
    Map<String, Entry> byName();

    /** A lock that the application's properties declare. */
    @ConfigGroup
    interface Entry {
        /** Prefix of the lock's keys in Redis; by default derived from redtier.redis.key-prefix. */
        Optional<String> keyPrefix();

        /** Lease duration: how long the lock stays held after its owner crashes, such as 10s. Required. */
        Optional<String> lease();

        /** How long a caller waits for the lock. */
        Optional<String> maxWait();

        /** Whether the lease is renewed while the lock is held. */
        Optional<Boolean> renew();

        /** Whether each owner gets a fencing token. */
        Optional<Boolean> fencing();

        /** How many replicas must confirm the lock. */
        Optional<Integer> minReplicasAcked();
    }
}
