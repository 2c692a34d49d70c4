package io.redtier.operator.rediscluster.model;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.AuthSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SecretKeyRef;
import io.redtier.operator.PasswordEntry;
import io.redtier.operator.SecretData;
import io.redtier.operator.acl.PasswordConsent;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the password of a RedisCluster. Stateless. */
public final class Passwords {

    /** Whom a client is logged in as that names no user. */
    public static final String DEFAULT_USER = "default";

    /** The entry of the Secret {@code <name>-auth}, and the file in pods, with an administrator other than default. */
    public static final String USERNAME_KEY = "username";

    private Passwords() {}

    /** Returns the name of the user with all permissions, whose password {@link #of} returns. */
    public static String administrator(RedisCluster cluster) {
        return ClusterSpec.restrictsDefaultUser(cluster) ? AuthSpec.ADMINISTRATOR : DEFAULT_USER;
    }

    /** The password in {@code spec.auth.passwordSecretRef}, or why it is unusable; neither if the field is not set. */
    public record Given(Optional<String> password, Optional<BlockingError> error) {
        private static Given invalid(BlockingError error) {
            return new Given(Optional.empty(), Optional.of(error));
        }

        @Override
        public String toString() {
            return "Given"; // never the password
        }
    }

    public static Given findGiven(RedisCluster cluster, ReferencedSecrets secrets) {
        SecretKeyRef ref = cluster.getSpec().getAuth().getPasswordSecretRef();
        if (!ClusterSpec.hasPassword(cluster) || ref == null) {
            return new Given(Optional.empty(), Optional.empty());
        }
        String namespace = cluster.getMetadata().getNamespace();
        String name = ref.getName();
        String key = ref.getKey();
        Secret secret = secrets.get(cluster, name);
        if (secret != null && !PasswordConsent.isGiven(cluster, ref, secret)) {
            secrets.forget(cluster);
            return Given.invalid(new BlockingError(
                    ConfigurationApplied.SECRET_NOT_ALLOWED,
                    PasswordConsent.objection(cluster, "spec.auth.passwordSecretRef", ref)));
        }
        Optional<String> password = PasswordEntry.read(secret, key);
        String create =
                "kubectl create secret generic " + name + " -n " + namespace + " --from-literal=" + key + "=<password>";
        if (password.isEmpty()) {
            secrets.forget(cluster);
            return Given.invalid(new BlockingError(
                    ConfigurationApplied.SECRET_MISSING,
                    "spec.auth.passwordSecretRef: "
                            + (secret == null
                                    ? "there is no Secret " + name + " in namespace " + namespace
                                    : "the Secret " + name + " has no key " + key + ", or it is empty")
                            + "; create it: " + create));
        }
        if (!PasswordEntry.isUsable(password.get())) {
            secrets.forget(cluster);
            return Given.invalid(new BlockingError(
                    ConfigurationApplied.PASSWORD_REFUSED,
                    "spec.auth.passwordSecretRef: the password under " + key + " in the Secret " + name
                            + " begins or ends with a space, or contains a line break or another control "
                            + "character, which files and scripts would drop; replace it: " + create
                            + " --dry-run=client -o yaml | kubectl apply -f -"));
        }
        return new Given(password, Optional.empty());
    }

    /**
     * Returns the administrator's password; empty if Redis requires none, or if it is not generated yet. If its Secret is
     * deleted, the users' Secret or a binding Secret still has the password with which the Redis nodes run.
     */
    public static Optional<String> of(RedisCluster cluster, PasswordSources sources, Context<RedisCluster> context) {
        if (!ClusterSpec.hasPassword(cluster)) {
            return Optional.empty();
        }
        Optional<String> current = ClusterSpec.generatesPassword(cluster)
                ? owned(ClusterNames.authSecret(cluster), context).flatMap(Passwords::read)
                : sources.given();
        return current.or(() -> owned(ClusterNames.usersSecret(cluster), context)
                        .flatMap(secret -> PasswordEntry.read(secret, DEFAULT_USER)))
                .or(() -> inBindings(cluster, administrator(cluster), context))
                .or(sources::remembered);
    }

    /** Returns the password of a user from the binding Secret, or from that for external clients. */
    public static Optional<String> inBindings(RedisCluster cluster, String user, Context<RedisCluster> context) {
        return Stream.of(ClusterNames.bindingSecret(cluster), ClusterNames.external(cluster))
                .flatMap(name -> owned(name, context).stream())
                .filter(secret -> user.equals(userIn(secret)))
                .flatMap(secret -> read(secret).stream())
                .findFirst();
    }

    /** Replaces the administrator's password in the generated Secret. Returns why that has failed. */
    public static Optional<BlockingError> replace(
            RedisCluster cluster, String password, Context<RedisCluster> context) {
        String name = ClusterNames.authSecret(cluster);
        try {
            context.getClient()
                    .secrets()
                    .inNamespace(cluster.getMetadata().getNamespace())
                    .withName(name)
                    .edit(secret -> new SecretBuilder(secret)
                            .addToData(ClusterNames.PASSWORD_KEY, SecretData.encode(password))
                            .build());
            return Optional.empty();
        } catch (KubernetesClientException e) {
            return Optional.of(new BlockingError(
                    ConfigurationApplied.APPLY_FAILED,
                    "the password rotation cannot update the Secret " + name + " (HTTP status " + e.getCode()
                            + ") and will be retried automatically; until then, the previous passwords stay valid."
                            + " If this persists, check that the Secret is not immutable, and that no admission"
                            + " policy denies the update"));
        }
    }

    /** The user in the binding Secret, empty text for none; empty while there is no Secret. */
    public static Optional<String> boundUser(RedisCluster cluster, Context<RedisCluster> context) {
        // One that was deleted and made anew has for a moment the Secret of the one before.
        return owned(ClusterNames.bindingSecret(cluster), context)
                .filter(secret ->
                        secret.hasOwnerReferenceFor(cluster.getMetadata().getUid()))
                .map(Passwords::userIn);
    }

    private static String userIn(Secret binding) {
        return PasswordEntry.read(binding, USERNAME_KEY).orElse("");
    }

    /** A Secret that the operator made for the cluster. */
    public static Optional<Secret> owned(String name, Context<RedisCluster> context) {
        return context.getSecondaryResourcesAsStream(Secret.class)
                .filter(secret -> secret.getMetadata().getName().equals(name))
                .findFirst();
    }

    private static Optional<String> read(Secret secret) {
        return PasswordEntry.read(secret, ClusterNames.PASSWORD_KEY);
    }
}
