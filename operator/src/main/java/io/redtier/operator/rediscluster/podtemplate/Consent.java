package io.redtier.operator.rediscluster.podtemplate;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.redtier.crds.UseConsent;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.metadata.AddedMetadata;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Whether an object may be used by {@code spec.podTemplate}: if it allows that, or is the RedisCluster's own. Pure.
 */
public final class Consent {

    private Consent() {}

    /**
     * What is wrong with a reference, and what to do; empty when nothing is.
     *
     * @param object null where there is none of that name
     */
    public static Optional<String> objection(Reference reference, HasMetadata object, RedisCluster cluster) {
        String kind = HasMetadata.getKind(reference.kind());
        if (reference.name().isEmpty()) {
            return Optional.of("spec.podTemplate.spec references a " + kind + " without a name; set the name");
        }
        if (isOwnPassword(reference, object, cluster) || object != null && UseConsent.isGiven(object)) {
            return Optional.empty();
        }
        return Optional.of("spec.podTemplate.spec references the " + kind + " " + reference.name()
                + (object == null
                        ? ", which does not exist in namespace "
                                + cluster.getMetadata().getNamespace() + "; create it, and allow its use: "
                        : ", which has no opt-in label for this use; a user who can edit it can add the label: ")
                + command(kind, reference.name(), cluster));
    }

    /**
     * The same for a Service of the namespace, to which labels of {@code spec.podTemplate} would add the pods: they
     * would get requests that are meant for others. A selector with labels of Redtier means them.
     */
    public static Optional<String> objection(Service service, RedisCluster cluster) {
        Map<String, String> selector =
                Optional.ofNullable(service.getSpec().getSelector()).orElse(Map.of());
        Map<String, String> given = labels(cluster);
        Map<String, String> all = new HashMap<>(given);
        all.putAll(Labels.of(cluster.getMetadata().getName(), Labels.REDIS));
        boolean taken = selector.keySet().stream().anyMatch(given::containsKey)
                && selector.keySet().stream().noneMatch(label -> label.startsWith("redtier.io/"))
                && all.entrySet().containsAll(selector.entrySet())
                && !UseConsent.isGiven(service);
        return !taken
                ? Optional.empty()
                : Optional.of("the labels in " + source(selector, cluster) + " would route traffic for the Service "
                        + service.getMetadata().getName() + " to Redis, because the Service selects " + selector
                        + "; use other labels or, if this is intended: "
                        + command("Service", service.getMetadata().getName(), cluster));
    }

    private static String source(Map<String, String> selector, RedisCluster cluster) {
        return selector.keySet().stream().anyMatch(AddedMetadata.of(cluster).labels()::containsKey)
                ? "spec.commonMetadata"
                : "spec.podTemplate.metadata";
    }

    /** The labels that {@code cluster} gives to its pods. */
    public static Map<String, String> labels(RedisCluster cluster) {
        Map<String, String> labels = new HashMap<>(AddedMetadata.of(cluster).labels());
        Optional.ofNullable(cluster.getSpec().getPodTemplate())
                .map(template -> template.getMetadata())
                .map(metadata -> metadata.getLabels())
                .ifPresent(labels::putAll);
        return labels;
    }

    /** Secrets that Redtier makes for the users of this very RedisCluster; at first they are not there yet. */
    private static boolean isOwnPassword(Reference reference, HasMetadata object, RedisCluster cluster) {
        boolean made = reference.name().equals(ClusterNames.bindingSecret(cluster))
                || reference.name().equals(ClusterNames.authSecret(cluster)) && ClusterSpec.generatesPassword(cluster);
        return made
                && reference.kind() == Secret.class
                && (object == null
                        || object.getMetadata().getOwnerReferences().stream()
                                .anyMatch(
                                        owner -> cluster.getMetadata().getUid().equals(owner.getUid())));
    }

    private static String command(String kind, String name, RedisCluster cluster) {
        return UseConsent.command(kind, name, cluster.getMetadata().getNamespace());
    }
}
