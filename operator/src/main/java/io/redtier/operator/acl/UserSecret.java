package io.redtier.operator.acl;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.redtier.crds.ClusterKind;
import io.redtier.operator.Labels;
import io.redtier.operator.OwnerReferences;
import io.redtier.operator.SecretData;
import io.redtier.runtime.document.Workload;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Secret with the ACL user of a workload, in the namespace of the RedisCluster or ExternalRedis, which owns it. The password is in the
 * workload's own binding; here is its hash alone. Pure.
 */
public final class UserSecret {

    /** The value of the component label. */
    public static final String COMPONENT = "workload-user";

    /** The same for the user on an ExternalRedis. */
    public static final String EXTERNAL_COMPONENT = "external-user";

    private static final String WORKLOAD = "redtier.io/user-of";
    private static final String LEAVES = "redtier.io/user-leaves";
    /** A note of its own: earlier operators read the other one, too. */
    private static final String MOVED = "redtier.io/user-moved-policies";

    private static final String DEADLINES = "redtier.io/prefix-deadlines";

    /** Not a hash, so no version of the operator reads a user from the Secret. */
    private static final String REMOVED = "removed";

    private static final String NAME = "username";
    private static final String HASH = "password-sha256";
    private static final String RULES = "rules";
    private static final int HASH_DIGITS = 16;

    private UserSecret() {}

    /**
     * The name of the Secret.
     *
     * @param cluster unique name, see {@link ClusterKind#uniqueName}
     */
    public static String name(String cluster, Workload workload) {
        return cluster + "-user-" + AclUser.hash(WorkloadUser.name(workload)).substring(0, HASH_DIGITS);
    }

    /** What selects those of one RedisCluster in its namespace. */
    public static Map<String, String> labels(String cluster) {
        return Map.of(Labels.COMPONENT, COMPONENT, Labels.CLUSTER, cluster);
    }

    /** The Secret. */
    public static Secret of(HasMetadata cluster, Workload workload, AclUser user) {
        ClusterKind kind = ClusterKind.valueOf(cluster.getKind());
        String name = kind.uniqueName(cluster.getMetadata().getName());
        String component = kind == ClusterKind.ExternalRedis ? EXTERNAL_COMPONENT : COMPONENT;
        return new SecretBuilder()
                .withNewMetadata()
                .withName(name(name, workload))
                .withNamespace(cluster.getMetadata().getNamespace())
                // Without the label that leads from a Secret to all policies on the RedisCluster.
                .addToLabels("app.kubernetes.io/name", "redtier")
                .addToLabels("app.kubernetes.io/managed-by", Labels.MANAGER)
                .addToLabels("app.kubernetes.io/component", component)
                .addToLabels(Labels.COMPONENT, component)
                .addToLabels(Labels.CLUSTER, name)
                .addToAnnotations(WORKLOAD, workload.namespace() + "/" + workload.kind() + "/" + workload.name())
                .withOwnerReferences(OwnerReferences.to(cluster))
                .endMetadata()
                .withType("Opaque")
                .withData(data(user))
                .build();
    }

    /** What {@link #read} needs of the user. */
    public static Map<String, String> data(AclUser user) {
        return Map.of(
                NAME,
                SecretData.encode(user.name()),
                HASH,
                SecretData.encode(user.passwordHash()),
                RULES,
                SecretData.encode(String.join("\n", user.rules())));
    }

    /** The same for a user that is to go when the instances of its workload do without it. */
    public static Secret of(HasMetadata cluster, Workload workload, AclUser user, UserRemoval removal) {
        Secret secret = of(cluster, workload, user);
        secret.getMetadata().getAnnotations().put(LEAVES, removal.text());
        if (!removal.moved().isEmpty()) {
            secret.getMetadata().getAnnotations().put(MOVED, removal.movedText());
        }
        return secret;
    }

    /** Returns the Secret of a removed user, which only records the revocations that are not confirmed yet. */
    public static Secret ofRemoved(HasMetadata cluster, Workload workload) {
        return of(cluster, workload, new AclUser(REMOVED, REMOVED, List.of("off")));
    }

    /** Returns whether {@link #ofRemoved} made the Secret. */
    public static boolean isRemoved(Secret secret) {
        return secret.getData() != null
                && SecretData.encode(REMOVED).equals(secret.getData().get(HASH));
    }

    /** Returns the key prefixes of the user, with their deadlines. */
    public static PrefixGrants grants(Secret secret) {
        return PrefixGrants.parse(
                read(secret).map(user -> WorkloadUser.prefixes(user.rules())).orElse(List.of()),
                Optional.ofNullable(secret.getMetadata().getAnnotations())
                        .map(all -> all.get(DEADLINES))
                        .orElse(null));
    }

    /** Stores the deadlines in a Secret that is about to be written. */
    public static void setDeadlines(Secret secret, PrefixGrants grants) {
        secret.getMetadata()
                .getAnnotations()
                .compute(DEADLINES, (same, before) -> grants.deadlines().isEmpty() ? null : grants.text());
    }

    /** Since when its user is no longer needed; empty if it is. */
    public static Optional<UserRemoval> leave(Secret secret) {
        return Optional.ofNullable(secret.getMetadata().getAnnotations())
                .flatMap(annotations -> UserRemoval.parse(annotations.get(LEAVES), annotations.get(MOVED)));
    }

    /** Whether {@code secret} is one of these. */
    public static boolean is(Secret secret) {
        return COMPONENT.equals(secret.getMetadata().getLabels().get(Labels.COMPONENT));
    }

    /** The workload whose user it holds; empty if somebody has taken that away. */
    public static Optional<Workload> workloadOf(Secret secret) {
        return Optional.ofNullable(secret.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(WORKLOAD))
                .map(text -> text.split("/"))
                .filter(parts -> parts.length == 3)
                .map(parts -> new Workload(parts[0], parts[1], parts[2]));
    }

    /** The unique name of the RedisCluster or ExternalRedis that is to have the user; empty if somebody has taken that away. */
    public static Optional<String> clusterOf(Secret secret) {
        return Optional.ofNullable(secret.getMetadata().getLabels()).map(labels -> labels.get(Labels.CLUSTER));
    }

    /** The user that it holds; empty if somebody has made something else of it. */
    public static Optional<AclUser> read(Secret secret) {
        Map<String, String> data = Optional.ofNullable(secret.getData()).orElse(Map.of());
        return !data.keySet().containsAll(List.of(NAME, HASH, RULES))
                ? Optional.empty()
                : Optional.of(new AclUser(
                                SecretData.decode(data.get(NAME)),
                                SecretData.decode(data.get(HASH)),
                                SecretData.decode(data.get(RULES)).lines().toList()))
                        .filter(user -> user.name().matches(AclUser.PREFIX + "app[.][a-z0-9.-]+")
                                && user.passwordHash().matches("[0-9a-f]{64}"));
    }
}
