package io.redtier.operator.policy.publish;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.KeyClaim;
import io.redtier.compiler.rules.KeyPermissions;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.compiler.rules.WorkloadInputs;
import io.redtier.operator.PasswordEntry;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.PrefixGrants;
import io.redtier.operator.acl.RandomPassword;
import io.redtier.operator.acl.UserRemoval;
import io.redtier.operator.acl.UserSecret;
import io.redtier.operator.acl.WorkloadUser;
import io.redtier.operator.policy.model.ClusterConnection.PasswordChange;
import io.redtier.operator.policy.model.ClusterObject;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.status.ServerRefusal;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * The users of one workload, one on each RedisCluster that its document names and that asks for a password. Not
 * thread-safe: its workload's lock guards it.
 */
public final class WorkloadUsers {

    private static final Logger LOG = Logger.getLogger(WorkloadUsers.class);

    /** Annotation: when the password was replaced last. */
    private static final String ROTATED = "redtier.io/password-rotated-at";

    private final Workload workload;
    private final PolicyWatch watch;
    private final Clock clock;
    private final Duration grace;
    private final Map<ClusterId, String> passwords = new HashMap<>();
    private final Map<ClusterId, Rotation> rotations = new HashMap<>();
    private final Set<ClusterId> present;

    /** @param grace how long rights outlive the document that needed them, for instances that have it still */
    WorkloadUsers(Workload workload, PolicyWatch watch, Clock clock, Duration grace) {
        this.workload = workload;
        this.watch = watch;
        this.clock = clock;
        this.grace = grace;
        this.present = new TreeSet<>(watch.userSecrets().clusters(workload));
        present.removeIf(id -> secret(id).isEmpty());
    }

    /** The last change of the password: when it was, and the hash of the one before; both null if there was none. */
    private record Rotation(String at, String previous) {}

    /** Name and password to log in with. */
    public record Login(String user, String password) {

        @Override
        public String toString() {
            return "Login[" + user + "]"; // never the password
        }
    }

    /**
     * How the workload logs in to a cluster: as it did before, by what its binding Secret (may be null) says, unless the
     * RedisCluster has replaced its passwords since.
     */
    Login login(ClusterObject of, ClusterId cluster, Secret binding) {
        String name = of.userName(workload);
        String password =
                passwords.computeIfAbsent(cluster, id -> PasswordEntry.read(binding, id.bindingPath() + "username")
                        .filter(name::equals)
                        .flatMap(user -> PasswordEntry.read(binding, id.bindingPath() + "password"))
                        .filter(found -> !isReplaced(found, id))
                        .orElseGet(RandomPassword::next));
        PasswordChange change = of.connection().passwordRotation();
        Rotation last = rotations.computeIfAbsent(cluster, id -> secret(id)
                .map(secret -> new Rotation(
                        secret.getMetadata().getAnnotations().get(ROTATED),
                        UserSecret.read(secret).flatMap(AclUser::secondPassword).orElse(null)))
                // A new user has a new password.
                .orElse(new Rotation(change == null ? null : change.at().toString(), null)));
        if (change != null && !change.at().toString().equals(last.at())) {
            rotations.put(cluster, new Rotation(change.at().toString(), AclUser.hash(password)));
            password = RandomPassword.next();
            passwords.put(cluster, password);
        }
        return new Login(name, password);
    }

    /** Returns whether a rotation has replaced the password. Its write of the binding Secret may have failed. */
    private boolean isReplaced(String password, ClusterId cluster) {
        return secret(cluster)
                .filter(secret -> secret.getMetadata().getAnnotations().containsKey(ROTATED))
                .flatMap(UserSecret::read)
                .filter(user -> !user.passwordHash().equals(AclUser.hash(password)))
                .isPresent();
    }

    /**
     * Tells a RedisCluster of the user.
     *
     * @param prefixes of the keys that it needs now
     */
    AclUser define(ClusterObject cluster, ClusterId id, Login login, SortedSet<String> prefixes) {
        PrefixGrants grants = stored(id).grants().needing(prefixes, clock.instant(), grace);
        AclUser user = AclUser.withPassword(
                        login.user(), login.password(), WorkloadUser.rules(workload, new TreeSet<>(grants.permitted())))
                .accepting(previousPassword(cluster, id));
        Secret desired = UserSecret.of(cluster.object(), workload, user);
        Optional.ofNullable(rotations.get(id))
                .map(Rotation::at)
                .ifPresent(at -> desired.getMetadata().getAnnotations().put(ROTATED, at));
        stored(id).write(desired, grants);
        present.add(id);
        return user;
    }

    /** Hash of the one that instances may still have; null if none has. */
    private String previousPassword(ClusterObject cluster, ClusterId id) {
        PasswordChange change = cluster.connection().passwordRotation();
        if (change != null && !change.at().plus(change.overlap()).isAfter(clock.instant())) {
            // A longer overlap must not make an expired password valid again.
            rotations.computeIfPresent(id, (any, last) -> new Rotation(last.at(), null));
        }
        return change != null
                ? Optional.ofNullable(rotations.get(id)).map(Rotation::previous).orElse(null)
                : null;
    }

    /**
     * Lets users go that no document needs from a generation on: where the workload is admitted still, when its instances
     * do without. {@link OrphanedUsers} sees to that; it is noted at the user, so that a restarted operator knows it, too.
     *
     * @param before the document before; null if there was none
     * @param now the document with that generation; null if there is none any more
     */
    void release(PolicyDocument before, PolicyDocument now, long generation, WorkloadInputs inputs) {
        Set<ClusterId> needed = now == null ? Set.of() : KeyPermissions.of(now).keySet();
        Set<String> policies = now == null ? Set.of() : policies(now);
        present().stream().filter(id -> !needed.contains(id)).forEach(id -> {
            boolean admitted = watch.cluster(id)
                    .filter(cluster -> inputs.admits(cluster.facts(), workload.namespace()))
                    .isPresent();
            try {
                if (admitted) {
                    Set<String> moved = before == null || now == null ? Set.of() : moved(before, id, now);
                    leave(id, new UserRemoval(clock.instant(), generation, moved), policies);
                } else {
                    remove(id);
                }
            } catch (KubernetesClientException e) {
                // Any namespace can create a Secret that names this workload, and must not block its publication.
                if (!ServerRefusal.is(e)
                        || (before != null && KeyPermissions.of(before).containsKey(id))) {
                    throw e;
                }
                LOG.warnf(
                        "Cannot release the Redis user of %s on %s: %s",
                        PublishedNames.text(workload), id.described(), e.getMessage());
            }
        });
    }

    /**
     * Revokes the prefixes of released previous locations without a grace period, because other policies can now claim them.
     *
     * @param before null if there was no document
     * @param now null if there is no document any more
     */
    void revokePreviousLocations(PolicyDocument before, PolicyDocument now) {
        if (before == null || before.previousLocations().isEmpty()) {
            return;
        }
        Map<ClusterId, SortedSet<String>> needed = now == null ? Map.of() : KeyPermissions.of(now);
        Set<KeyClaim> current = KeyClaim.ofEntries(before);
        before.previousLocations().stream()
                .map(KeyClaim::ofLocation)
                .distinct()
                .filter(claim -> !current.contains(claim))
                .filter(claim -> !needed.getOrDefault(claim.cluster(), Collections.emptySortedSet())
                        .contains(claim.prefix()))
                .forEach(claim -> revoke(claim.cluster(), claim.prefix()));
    }

    private void revoke(ClusterId id, String prefix) {
        stored(id).reduce(grants -> grants.revoking(prefix::equals, clock.instant()));
    }

    private void leave(ClusterId id, UserRemoval removal, Set<String> policies) {
        Optional<Secret> secret = secret(id);
        if (secret.flatMap(UserSecret::leave)
                .filter(known -> !known.isMoveOfDeleted(policies))
                .isPresent()) {
            return;
        }
        Optional<AclUser> user = secret.flatMap(UserSecret::read);
        Optional<ClusterObject> cluster = watch.cluster(id);
        if (user.isPresent() && cluster.isPresent()) {
            Secret leaving = UserSecret.of(cluster.get().object(), workload, user.get(), removal);
            // Otherwise a policy that returns would repeat the last rotation.
            secret.map(before -> before.getMetadata().getAnnotations().get(ROTATED))
                    .ifPresent(at -> leaving.getMetadata().getAnnotations().put(ROTATED, at));
            stored(id).write(leaving, stored(id).grants());
        } else {
            remove(id);
        }
    }

    /** The RedisClusters that have the user, also those that it is about to leave. */
    Set<ClusterId> present() {
        return Set.copyOf(present);
    }

    /** Takes the user away from a RedisCluster at once. */
    void remove(ClusterId cluster) {
        stored(cluster).remove(clock.instant());
        passwords.remove(cluster);
        rotations.remove(cluster);
        present.remove(cluster);
    }

    /** The same, unless it is needed again. */
    void removeIfLeaving(ClusterId cluster) {
        if (secret(cluster).flatMap(UserSecret::leave).isPresent()) {
            remove(cluster);
        }
    }

    private StoredUser stored(ClusterId cluster) {
        return new StoredUser(watch, workload, cluster);
    }

    private Optional<Secret> secret(ClusterId cluster) {
        return stored(cluster).secret();
    }

    /** The CachePolicies that have caches, locks or queues: what is begun there may last longer than a call. */
    private static Set<String> policies(PolicyDocument document) {
        return entries(document, (policy, cluster) -> policy).collect(Collectors.toSet());
    }

    /** Those that had something on a RedisCluster by the document before, and have it elsewhere by the current one. */
    private static Set<String> moved(PolicyDocument before, ClusterId from, PolicyDocument now) {
        Set<String> present = policies(now);
        return entries(before, (policy, cluster) -> cluster.equals(from.text()) ? policy : "")
                .filter(present::contains)
                .collect(Collectors.toSet());
    }

    private static Stream<String> entries(PolicyDocument document, BiFunction<String, String, String> entry) {
        return Stream.of(
                        document.caches().values().stream().map(cache -> entry.apply(cache.policy(), cache.cluster())),
                        document.locks().values().stream().map(lock -> entry.apply(lock.policy(), lock.cluster())),
                        document.queues().values().stream().map(queue -> entry.apply(queue.policy(), queue.cluster())),
                        document.prefixes().entrySet().stream()
                                .map(prefix -> entry.apply(
                                        prefix.getKey(), prefix.getValue().cluster())))
                .flatMap(entries -> entries);
    }
}
