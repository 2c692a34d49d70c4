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
import io.redtier.runtime.document.values.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The passwords that the operator makes for one RedisCluster. What was made once is kept here, too: whoever deletes a
 * Secret gets it back as it was. Not thread-safe.
 *
 * <p>A rotation first stores {@link PendingPasswords} in the users' Secret, then sends them to the nodes, and then publishes
 * them in the Secrets that apps read. The previous passwords stay valid throughout.
 */
final class GeneratedPasswords {

    private final ReplacedPasswords replaced = new ReplacedPasswords();
    private InternalPasswords internal;
    private String client;
    private PasswordRotation rotation;
    private PendingPasswords pending = PendingPasswords.NONE;
    private PendingPasswords stored = PendingPasswords.NONE;
    private PendingPasswords sent = PendingPasswords.NONE;

    InternalPasswords internal() {
        return internal;
    }

    /** Returns the password of the user for apps that the Secrets are to have. */
    String client() {
        return mayPublish() ? clientOnNodes() : client;
    }

    /** Returns the password of the user for apps that the nodes are to accept, in addition to the previous one. */
    String clientOnNodes() {
        return pending.client()
                .filter(any -> isPrevious(ClientUser.NAME, client))
                .orElse(client);
    }

    /** Returns the same for the administrator, whose Secret has {@code current}. */
    String administratorOnNodes(RedisCluster cluster, String current) {
        return pending.administrator()
                .filter(any ->
                        ClusterSpec.generatesPassword(cluster) && isPrevious(Passwords.administrator(cluster), current))
                .orElse(current);
    }

    /** Returns the password that must now replace {@code current} in the administrator's Secret. */
    Optional<String> administratorToPublish(RedisCluster cluster, String current) {
        return Optional.of(administratorOnNodes(cluster, current))
                .filter(next -> mayPublish() && !next.equals(current));
    }

    /** Records that the passwords were sent to all reachable nodes. */
    void markSent() {
        sent = pending;
    }

    /** Returns whether a rotation has begun whose passwords are not in all Secrets yet. */
    boolean isRotating() {
        return !pending.isEmpty();
    }

    private boolean mayPublish() {
        return pending.equals(stored) && pending.equals(sent);
    }

    private boolean isPrevious(String user, String password) {
        return AclUser.hash(password).equals(rotation.previous().get(user));
    }

    /** The last one. */
    PasswordRotation rotation() {
        return rotation;
    }

    /** Returns the hashes of the rotated or lost passwords that are still valid, by user. */
    Map<String, String> previous() {
        Map<String, String> all = new TreeMap<>(rotation.previous());
        all.putAll(replaced.hashes());
        return all;
    }

    /** Returns the entries of the users' Secret for pending and lost passwords. */
    Map<String, String> temporaryEntries() {
        Map<String, String> entries = new TreeMap<>(pending.entries());
        replaced.text().ifPresent(text -> entries.put(ReplacedPasswords.KEY, text));
        return entries;
    }

    /** Reads them from their Secrets, and makes those that are missing. */
    void read(RedisCluster cluster, Context<RedisCluster> context) {
        Secret users =
                Passwords.owned(ClusterNames.usersSecret(cluster), context).orElse(null);
        for (Owner owner : Owner.values()) {
            if (internal == null && PasswordEntry.read(users, owner.key()).isEmpty()) {
                replaced.markGenerated(owner.user());
            }
        }
        internal = InternalPasswords.completed(users, internal);
        client = Passwords.owned(ClusterNames.clientSecret(cluster), context)
                .flatMap(secret -> PasswordEntry.read(secret, ClusterNames.PASSWORD_KEY))
                .filter(PasswordEntry::isUsable)
                .or(() -> Optional.ofNullable(client).filter(any -> !replaced.isGenerated(ClientUser.NAME)))
                .or(() -> Passwords.inBindings(cluster, ClientUser.NAME, context))
                .orElse(client);
        if (client == null) {
            client = RandomPassword.next();
            replaced.markGenerated(ClientUser.NAME);
        }
        stored = PendingPasswords.read(users);
        if (users != null) {
            if (isRotating() && stored.isEmpty()) {
                rotation = null; // if it was never stored, it starts again
            }
            pending = stored;
        }
        rotation = PasswordEntry.read(users, PasswordRotation.KEY)
                .map(PasswordRotation::parse)
                .or(() -> Optional.ofNullable(rotation))
                // What is written on a new RedisCluster asks for nothing.
                .orElseGet(() -> PasswordRotation.none(users == null ? PasswordRotation.asked(cluster) : ""));
        replaced.read(users, rotation);
    }

    /**
     * Keeps the lost passwords that Redis still accepts valid for the overlap.
     *
     * @param acl the lines of ACL LIST of all Redis nodes that have answered
     * @return the message of the Event; empty if no password was lost
     */
    Optional<String> keepLost(RedisCluster cluster, List<String> acl, Instant time) {
        if (replaced.isSettled()) {
            return Optional.empty();
        }
        Instant now = time.truncatedTo(ChronoUnit.SECONDS);
        Map<String, String> current = hashes();
        if (ClusterSpec.isSharded(cluster)) {
            current.remove(Owner.REPLICATION.user()); // each shard has its own key
        }
        Set<String> users = replaced.compare(acl, current, now);
        if (users.isEmpty()) {
            return Optional.empty();
        }
        boolean ofApps = users.contains(ClientUser.NAME);
        String secrets = users.stream()
                .map(user -> user.equals(ClientUser.NAME)
                        ? ClusterNames.clientSecret(cluster)
                        : ClusterNames.usersSecret(cluster))
                .distinct()
                .collect(Collectors.joining(" and the Secret "));
        return Optional.of("the passwords in the Secret " + secrets
                + " were lost and have been replaced; the previous passwords work for new connections until "
                + now.plus(overlap(cluster))
                + (ofApps ? ". Before then, restart the apps that read their binding Secret only at startup" : ""));
    }

    private Map<String, String> hashes() {
        Map<String, String> hashes = new TreeMap<>();
        for (Owner owner : Owner.values()) {
            hashes.put(owner.user(), AclUser.hash(internal.of(owner)));
        }
        hashes.put(ClientUser.NAME, AclUser.hash(client));
        return hashes;
    }

    private static Duration overlap(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getSpec().getAuth().getRotation())
                .map(RotationSpec::getOverlap)
                .map(Durations::parse)
                .orElse(PasswordRotation.USUAL_OVERLAP);
    }

    /** Records in the last rotation that its connections were closed. */
    void note(OldConnections connections) {
        if (connections.areClosedAfter(rotation)) {
            rotation = rotation.withConnectionsClosed();
        }
    }

    /**
     * Starts a rotation when one is due, or continues one; the previous passwords work for a while.
     *
     * @param defaultPassword of the default user; another one is seen in the next reconciliation
     * @param blocked whether new passwords cannot be stored; previous passwords still expire
     * @return the message of the Event, when a rotation has just finished
     */
    Optional<String> rotate(
            RedisCluster cluster,
            String defaultPassword,
            boolean blocked,
            Instant time,
            Context<RedisCluster> context) {
        Instant now = time.truncatedTo(ChronoUnit.SECONDS);
        Duration overlap = overlap(cluster);
        if (isRotating()) {
            return blocked ? Optional.empty() : advance(cluster, defaultPassword, now, context);
        }
        if (!blocked) { // otherwise, the new passwords may not be in any Secret yet
            replaced.expire(overlap, now);
        }
        // A rotation ends the overlap of lost passwords, so a scheduled rotation waits.
        Optional<Duration> every = Optional.ofNullable(
                        cluster.getSpec().getAuth().getRotation())
                .filter(any -> replaced.isSettled())
                .map(RotationSpec::getEvery)
                .map(Durations::parse);
        rotation = rotation.after(overlap, now);
        if (rotation.previous().isEmpty()) {
            internal = internal.withoutFormer();
        }
        String asked = PasswordRotation.asked(cluster);
        Instant created = Instant.parse(cluster.getMetadata().getCreationTimestamp());
        if (blocked || !rotation.isDue(asked, every, created, now)) {
            return Optional.empty();
        }
        Map<String, String> previous = hashes();
        previous.put(Passwords.administrator(cluster), AclUser.hash(defaultPassword));
        replaced.clear();
        internal = internal.rotated();
        rotation = new PasswordRotation(Optional.of(now), asked, previous);
        pending = new PendingPasswords(
                Optional.of(RandomPassword.next()),
                Optional.of(RandomPassword.next()).filter(any -> ClusterSpec.generatesPassword(cluster)));
        return Optional.empty();
    }

    private Optional<String> advance(
            RedisCluster cluster, String defaultPassword, Instant now, Context<RedisCluster> context) {
        Duration overlap = overlap(cluster);
        if (rotation.at().orElse(Instant.EPOCH).plus(overlap.dividedBy(2)).isBefore(now)) {
            // After an interruption, apps still need time to receive the new passwords.
            rotation = new PasswordRotation(Optional.of(now), rotation.asked(), rotation.previous());
        }
        if (isPublished(ClientUser.NAME, client, cluster, context)
                && (pending.administrator().isEmpty()
                        || !ClusterSpec.generatesPassword(cluster)
                        || isPublished(Passwords.administrator(cluster), defaultPassword, cluster, context))) {
            pending = PendingPasswords.NONE;
            return Optional.of(
                    "all generated passwords were rotated; the previous passwords work for new connections until "
                            + rotation.at().orElseThrow().plus(overlap));
        }
        return Optional.empty();
    }

    /** Returns whether neither the user's own Secret, which has {@code current}, nor the binding has the previous password. */
    private boolean isPublished(String user, String current, RedisCluster cluster, Context<RedisCluster> context) {
        return !isPrevious(user, current)
                && Passwords.inBindings(cluster, user, context)
                        .filter(bound -> isPrevious(user, bound))
                        .isEmpty();
    }
}
