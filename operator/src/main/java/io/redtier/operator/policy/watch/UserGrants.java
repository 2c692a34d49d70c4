package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.KeyClaim;
import io.redtier.compiler.rules.KeyPrefixOwnership;
import io.redtier.operator.acl.PrefixGrants;
import io.redtier.operator.acl.UserSecret;
import io.redtier.runtime.document.Workload;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** Tracks the key prefixes in the Secrets of workloads' users, and passes them to the ownership of prefixes. Thread-safe. */
public final class UserGrants {

    private static final Logger LOG = Logger.getLogger(UserGrants.class);
    private static final int BYTES_PER_PREFIX = 400;

    private final long bytesPerNamespace;
    private final Map<String, Long> usedBytes = new HashMap<>();
    private final ReadAfterWriteCache<Secret> secrets;
    private final KeyPrefixOwnership ownership;
    private final Consumer<KeyClaim> onRevoked;
    private final Map<SecretName, GrantedUser> users = new HashMap<>();

    /** The user of a workload on one Redis. A removed user stays until its revocations are confirmed. */
    public record GrantedUser(Workload workload, ClusterId cluster, PrefixGrants grants) {}

    private record SecretName(String namespace, String name) {}

    UserGrants(
            ReadAfterWriteCache<Secret> secrets,
            KeyPrefixOwnership ownership,
            Consumer<KeyClaim> onRevoked,
            long bytesPerNamespace) {
        this.bytesPerNamespace = bytesPerNamespace;
        this.secrets = secrets;
        this.ownership = ownership;
        this.onRevoked = onRevoked;
    }

    public synchronized List<GrantedUser> all() {
        return List.copyOf(users.values());
    }

    /** Reads the current version of a Secret that was written, changed or deleted. */
    public void changed(Secret secret) {
        SecretName name = new SecretName(
                secret.getMetadata().getNamespace(), secret.getMetadata().getName());
        // Other Secrets are not read, because the cache may have only their metadata.
        if (UserSecret.workloadOf(secret).isPresent() || isKnown(name)) {
            update(name).forEach(onRevoked);
        }
    }

    private synchronized boolean isKnown(SecretName name) {
        return users.containsKey(name);
    }

    /** Reads all Secrets after a start, including those that an earlier watch knew. */
    void fill(Stream<Secret> all) {
        synchronized (this) {
            List.copyOf(users.keySet()).forEach(this::update);
        }
        all.forEach(this::changed);
    }

    /** Returns the keys that the user can no longer access. */
    private synchronized List<KeyClaim> update(SecretName name) {
        GrantedUser after = Optional.ofNullable(secrets.get(name.namespace(), name.name()))
                .flatMap(UserGrants::read)
                .orElse(null);
        long growth = weight(after) - weight(users.get(name));
        if (usedBytes.getOrDefault(name.namespace(), 0L) + growth > bytesPerNamespace) {
            // The operator itself stops at half of the budget, so the namespace has written such Secrets.
            LOG.warnf(
                    "Ignoring the key prefixes in Secret %s/%s, because its namespace has too many",
                    name.namespace(), name.name());
            return List.of();
        }
        usedBytes.merge(name.namespace(), growth, (used, more) -> used + more == 0 ? null : used + more);
        GrantedUser before = after == null ? users.remove(name) : users.put(name, after);
        if (after != null) {
            after.grants()
                    .accessible()
                    .forEach(prefix -> ownership.permitted(after.workload(), after.cluster(), prefix));
        }
        if (before == null) {
            return List.of();
        }
        Set<String> revoked = new HashSet<>(before.grants().accessible());
        if (after != null && after.workload().equals(before.workload())) {
            revoked.removeAll(after.grants().accessible());
        }
        revoked.forEach(prefix -> ownership.revoked(before.workload(), before.cluster(), prefix));
        return revoked.stream()
                .map(prefix -> KeyClaim.unowned(before.cluster(), prefix))
                .toList();
    }

    /** Returns whether the Redis servers of a namespace can grant further prefixes. */
    public synchronized boolean hasRoom(String namespace) {
        return usedBytes.getOrDefault(namespace, 0L) < bytesPerNamespace / 2;
    }

    private static long weight(GrantedUser user) {
        return user == null
                ? 0
                : user.workload().toString().length()
                        + user.grants().accessible().stream()
                                .mapToLong(prefix -> (long) BYTES_PER_PREFIX + prefix.length())
                                .sum();
    }

    /** A Secret counts only for a Redis in its own namespace. */
    private static Optional<GrantedUser> read(Secret secret) {
        return UserSecret.workloadOf(secret).flatMap(workload -> UserSecret.clusterOf(secret)
                .filter(cluster -> UserSecret.name(cluster, workload)
                        .equals(secret.getMetadata().getName()))
                .map(cluster -> new GrantedUser(
                        workload,
                        new ClusterId(secret.getMetadata().getNamespace(), cluster),
                        UserSecret.grants(secret))));
    }
}
