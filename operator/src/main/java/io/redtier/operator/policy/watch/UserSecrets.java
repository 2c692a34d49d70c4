package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.KeyClaim;
import io.redtier.operator.acl.UserRemoval;
import io.redtier.operator.acl.UserSecret;
import io.redtier.operator.acl.WorkloadUser;
import io.redtier.operator.policy.model.PublishedObjects;
import io.redtier.operator.policy.watch.Informers.WatchedObjects;
import io.redtier.runtime.document.Workload;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The ACL users of workloads, by the informer of their Secrets. Thread-safe. */
public final class UserSecrets {

    private static final String USER_OF = "user-of";
    private static final String LEAVING = "leaving";
    private static final String LEFT_BINDING = "left-binding";

    private final WatchedObjects<Secret> secrets;

    /** @param secrets all that the operator made; their informers are not started yet */
    UserSecrets(WatchedObjects<Secret> secrets) {
        this.secrets = secrets;
        secrets.addIndexers(Map.of(
                USER_OF,
                secret -> UserSecret.workloadOf(secret).map(Workload::toString).stream()
                        .toList(),
                LEAVING,
                secret -> UserSecret.leave(secret).map(removal -> LEAVING).stream()
                        .toList(),
                LEFT_BINDING,
                secret -> PublishedObjects.leftBinding(secret).map(workload -> LEFT_BINDING).stream()
                        .toList()));
    }

    /** Those that are to be deleted when no instance needs them any more. */
    public Stream<OrphanedUser> orphaned() {
        return secrets.byIndex(LEAVING, LEAVING).flatMap(secret -> OrphanedUser.read(secret).stream());
    }

    /** The workloads that have no policies any more, but a binding as long as they have users. */
    public Stream<Workload> leftBindings() {
        return secrets.storedByIndex(LEFT_BINDING, LEFT_BINDING)
                .flatMap(secret -> PublishedObjects.leftBinding(secret).stream());
    }

    /** The RedisClusters that have a user of a workload. */
    public Set<ClusterId> clusters(Workload workload) {
        return secrets.storedByIndex(USER_OF, workload.toString())
                .flatMap(
                        secret -> UserSecret.clusterOf(secret)
                                .map(name -> new ClusterId(secret.getMetadata().getNamespace(), name))
                                .stream())
                .collect(Collectors.toSet());
    }

    /**
     * The key prefixes that the users of some workloads may access. For a workload whose document cannot be read, this is
     * the only record of its keys. It does not name the policy, so the workload stands in for it.
     */
    Map<Workload, Set<KeyClaim>> claims(Predicate<Workload> selected) {
        Map<Workload, Set<KeyClaim>> claims = new HashMap<>();
        secrets.all()
                .filter(secret -> UserSecret.workloadOf(secret).filter(selected).isPresent())
                .map(secrets::resolve)
                .filter(Objects::nonNull)
                .filter(secret -> UserSecret.leave(secret).isEmpty())
                .forEach(secret -> UserSecret.workloadOf(secret)
                        .ifPresent(workload -> claims.computeIfAbsent(workload, any -> new HashSet<>())
                                .addAll(claims(secret, workload))));
        return claims;
    }

    private static Set<KeyClaim> claims(Secret secret, Workload workload) {
        String holder = workload.namespace() + "/" + workload.name();
        return UserSecret.clusterOf(secret).stream()
                .map(name -> new ClusterId(secret.getMetadata().getNamespace(), name))
                .flatMap(cluster -> UserSecret.read(secret).stream()
                        .flatMap(user -> WorkloadUser.prefixes(user.rules()).stream())
                        .map(prefix -> new KeyClaim(holder, cluster, prefix)))
                .collect(Collectors.toSet());
    }

    /**
     * An orphaned ACL user of a workload: no document needs it on that RedisCluster any more.
     *
     * @param workload whose it is
     * @param cluster where it is
     * @param removal since when
     */
    public record OrphanedUser(Workload workload, ClusterId cluster, UserRemoval removal) {

        /** Reads it off its Secret; empty if the user is needed, or the Secret is none of a user. */
        static Optional<OrphanedUser> read(Secret secret) {
            return UserSecret.leave(secret)
                    .flatMap(removal -> UserSecret.workloadOf(secret).flatMap(workload -> UserSecret.clusterOf(secret)
                            .map(cluster -> new OrphanedUser(
                                    workload, new ClusterId(secret.getMetadata().getNamespace(), cluster), removal))));
        }
    }
}
