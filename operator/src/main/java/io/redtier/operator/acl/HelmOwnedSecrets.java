package io.redtier.operator.acl;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.crds.conditions.FeatureConditions.PasswordSecretAtRisk;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Finds password Secrets that would be deleted with another Helm release, such as the Redis chart that was replaced. Pure. */
public final class HelmOwnedSecrets {

    private static final String RELEASE = "meta.helm.sh/release-name";

    private HelmOwnedSecrets() {}

    /** @param secrets returns a Secret by name, or null */
    public static Optional<StatusCondition> condition(RedisCluster cluster, Function<String, Secret> secrets) {
        return PasswordConsent.references(cluster)
                .map(ref -> secrets.apply(ref.getName()))
                .filter(Objects::nonNull)
                .filter(secret -> !annotation(secret, RELEASE).isEmpty()
                        && !annotation(secret, RELEASE).equals(annotation(cluster, RELEASE))
                        && !annotation(secret, "helm.sh/resource-policy").equals("keep"))
                .findFirst()
                .map(
                        secret -> PasswordSecretAtRisk.OTHER_HELM_RELEASE.with(
                                "the Secret "
                                        + secret.getMetadata().getName() + " is deleted when the Helm release "
                                        + annotation(secret, RELEASE)
                                        + " is uninstalled; copy the password to a new Secret, and reference that Secret in spec.auth"));
    }

    private static String annotation(HasMetadata object, String name) {
        return Optional.ofNullable(object.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(name))
                .orElse("");
    }
}
