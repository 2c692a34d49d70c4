package io.redtier.operator.acl;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.crds.UseConsent;
import io.redtier.crds.conditions.FeatureConditions.PasswordSecretsAllowed;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.AuthSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.SecretKeyRef;
import io.redtier.crds.rediscluster.UserSpec;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether {@code spec.auth} may take a password out of a Secret: its author would learn it, since Redis is told its
 * hash and the operator logs in with it. What an earlier operator took goes on, and the status remembers what that was.
 * Pure.
 */
public final class PasswordConsent {

    private PasswordConsent() {}

    /** Whether the entry of {@code secret} that {@code ref} names may be used. */
    public static boolean isGiven(RedisCluster cluster, SecretKeyRef ref, Secret secret) {
        return UseConsent.isGiven(secret) || formerEntries(cluster).contains(entry(ref));
    }

    /** What is wrong with a Secret that does not allow it, and what to do. */
    public static String objection(RedisCluster cluster, String field, SecretKeyRef ref) {
        return field + ": the Secret " + ref.getName() + " lacks the opt-in label; to allow its use, run: "
                + UseConsent.command(
                        "secret", ref.getName(), cluster.getMetadata().getNamespace());
    }

    /**
     * The entries that go on without consent, for the status.
     *
     * @param secrets finds a Secret by name; null if there is none
     */
    public static List<String> withoutConsent(RedisCluster cluster, Function<String, Secret> secrets) {
        List<String> former = formerEntries(cluster);
        // One that is missing may be on its way back, without the label that nobody asked for.
        return references(cluster)
                .filter(ref -> former.contains(entry(ref))
                        && Optional.ofNullable(secrets.apply(ref.getName()))
                                .filter(UseConsent::isGiven)
                                .isEmpty())
                .map(PasswordConsent::entry)
                .distinct()
                .toList();
    }

    /** @param secrets finds a Secret by name; null if there is none */
    public static StatusCondition condition(RedisCluster cluster, Function<String, Secret> secrets) {
        String names = references(cluster)
                .filter(ref -> Optional.ofNullable(secrets.apply(ref.getName()))
                        .filter(secret -> !UseConsent.isGiven(secret))
                        .isPresent())
                .map(SecretKeyRef::getName)
                .distinct()
                .collect(Collectors.joining(" "));
        return names.isEmpty()
                ? PasswordSecretsAllowed.ALLOWED.with("no Secret referenced by spec.auth lacks the opt-in label")
                : PasswordSecretsAllowed.SECRET_NOT_ALLOWED.with(
                        "Secrets in spec.auth lack the opt-in label; the previous Secrets stay in use. Run: "
                                + UseConsent.command(
                                        "secret", names, cluster.getMetadata().getNamespace()));
    }

    /** All that it names, where an operator wrote the status that did not ask. */
    private static List<String> formerEntries(RedisCluster cluster) {
        Optional<RedisClusterStatus> status = Optional.ofNullable(cluster.getStatus());
        List<Condition> conditions =
                status.map(RedisClusterStatus::getConditions).orElse(List.of());
        return conditions.isEmpty()
                        || PasswordSecretsAllowed.TYPE.findIn(conditions).isPresent()
                ? status.map(RedisClusterStatus::getUnlabelledPasswords).orElse(List.of())
                : references(cluster).map(PasswordConsent::entry).toList();
    }

    static Stream<SecretKeyRef> references(RedisCluster cluster) {
        Optional<AuthSpec> auth = Optional.ofNullable(cluster.getSpec().getAuth());
        return Stream.concat(
                        auth.map(AuthSpec::getPasswordSecretRef).stream(),
                        auth.map(AuthSpec::getUsers).stream()
                                .flatMap(List::stream)
                                .map(UserSpec::getPasswordSecretRef))
                .filter(Objects::nonNull);
    }

    private static String entry(SecretKeyRef ref) {
        return ref.getName() + "/" + Optional.ofNullable(ref.getKey()).orElse("password");
    }
}
