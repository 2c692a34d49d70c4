package io.redtier.operator.rediscluster.users;

import io.fabric8.kubernetes.api.model.Secret;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RotationSpec;
import io.redtier.operator.PasswordEntry;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.ClientUser;
import io.redtier.operator.acl.PasswordRotation;
import io.redtier.operator.acl.RandomPassword;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.InternalPasswords;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import io.redtier.operator.rediscluster.model.Passwords;
import io.redtier.runtime.document.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The passwords that the operator makes for one RedisCluster. What was made once is kept here, too: whoever deletes a
 * Secret gets it back as it was. Not thread-safe.
 */
final class GeneratedPasswords {

    private InternalPasswords internal;
    private String client;
    private PasswordRotation rotation;

    InternalPasswords internal() {
        return internal;
    }

    /** Of the user for apps. */
    String client() {
        return client;
    }

    /** The last one. */
    PasswordRotation rotation() {
        return rotation;
    }

    /** Reads them from their Secrets, and makes those that are missing. */
    void read(RedisCluster cluster, Context<RedisCluster> context) {
        Secret users =
                Passwords.owned(ClusterNames.usersSecret(cluster), context).orElse(null);
        internal = InternalPasswords.completed(users, internal);
        client = Passwords.owned(ClusterNames.clientSecret(cluster), context)
                .flatMap(secret -> PasswordEntry.read(secret, ClusterNames.PASSWORD_KEY))
                .filter(PasswordEntry::isUsable)
                .or(() -> Optional.ofNullable(client))
                .orElseGet(RandomPassword::next);
        rotation = PasswordEntry.read(users, PasswordRotation.KEY)
                .map(PasswordRotation::parse)
                .or(() -> Optional.ofNullable(rotation))
                // What is written on a new RedisCluster asks for nothing.
                .orElseGet(() -> PasswordRotation.none(users == null ? PasswordRotation.asked(cluster) : ""));
    }

    /** Records in the last rotation that its connections were closed. */
    void note(OldConnections connections) {
        if (connections.areClosedAfter(rotation)) {
            rotation = rotation.withConnectionsClosed();
        }
    }

    /**
     * Replaces them when that is due; the previous ones work for a while.
     *
     * @param defaultPassword of the default user; another one is seen in the next reconciliation
     * @param blocked whether new passwords cannot be stored; previous passwords still expire
     * @return what people are told; empty when it was not due
     */
    Optional<String> rotate(
            RedisCluster cluster,
            String defaultPassword,
            boolean blocked,
            Instant time,
            Context<RedisCluster> context) {
        Instant now = time.truncatedTo(ChronoUnit.SECONDS);
        Optional<RotationSpec> spec =
                Optional.ofNullable(cluster.getSpec().getAuth().getRotation());
        Duration overlap =
                spec.map(RotationSpec::getOverlap).map(Durations::parse).orElse(PasswordRotation.USUAL_OVERLAP);
        rotation = rotation.after(overlap, now);
        if (rotation.previous().isEmpty()) {
            internal = internal.withoutFormer();
        }
        String asked = PasswordRotation.asked(cluster);
        Instant created = Instant.parse(cluster.getMetadata().getCreationTimestamp());
        if (blocked || !rotation.isDue(asked, spec.map(RotationSpec::getEvery).map(Durations::parse), created, now)) {
            return Optional.empty();
        }
        Map<String, String> previous = new TreeMap<>();
        for (Owner owner : Owner.values()) {
            previous.put(owner.user(), AclUser.hash(internal.of(owner)));
        }
        previous.put(ClientUser.NAME, AclUser.hash(client));
        previous.put(Passwords.administrator(cluster), AclUser.hash(defaultPassword));
        internal = internal.rotated();
        client = RandomPassword.next();
        rotation = new PasswordRotation(Optional.of(now), asked, previous);
        if (ClusterSpec.generatesPassword(cluster)) {
            Passwords.replace(cluster, RandomPassword.next(), context);
        }
        return Optional.of(
                "all generated passwords were rotated; the previous passwords work for new connections until "
                        + now.plus(overlap));
    }
}
