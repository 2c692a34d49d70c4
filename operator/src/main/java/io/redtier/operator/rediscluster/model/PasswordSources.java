package io.redtier.operator.rediscluster.model;

import java.util.Optional;

/**
 * The passwords that a reconciliation knows from outside the RedisCluster's own Secrets. Immutable.
 *
 * @param given the valid password in {@code spec.auth.passwordSecretRef}
 * @param remembered the generated password with which the pods run, in case its Secret is deleted
 */
public record PasswordSources(Optional<String> given, Optional<String> remembered) {
    public static final PasswordSources NONE = new PasswordSources(Optional.empty(), Optional.empty());

    @Override
    public String toString() {
        return "PasswordSources"; // never the passwords
    }
}
