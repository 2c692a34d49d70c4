package io.redtier.operator.rediscluster.metadata;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.redtier.crds.rediscluster.RedisCluster;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code spec.commonMetadata} as deferred settings of a pod template. Pods are created with these entries, as admission
 * policies may require, but a change does not replace them: {@link LiveMetadata} updates running pods. Pure.
 */
public final class DeferredMetadata {

    private static final String LABEL = "label:";
    private static final String ANNOTATION = "annotation:";

    private DeferredMetadata() {}

    /** Returns the settings for a new pod template. */
    public static Map<String, String> settings(RedisCluster cluster) {
        AddedMetadata common = AddedMetadata.of(cluster);
        Map<String, String> settings = new TreeMap<>();
        common.labels().forEach((key, value) -> settings.put(LABEL + key, value));
        common.annotations().forEach((key, value) -> settings.put(ANNOTATION + key, value));
        return settings;
    }

    /** Writes the labels and annotations among {@code settings} into the pod template. */
    public static StatefulSet put(StatefulSet set, Map<String, String> settings) {
        AddedMetadata added = new AddedMetadata(entries(settings, LABEL), entries(settings, ANNOTATION));
        if (added.labels().isEmpty() && added.annotations().isEmpty()) {
            return set;
        }
        return new StatefulSetBuilder(set)
                .editSpec()
                .editTemplate()
                .withMetadata(added.addTo(set.getSpec().getTemplate().getMetadata()))
                .endTemplate()
                .endSpec()
                .build();
    }

    /** Returns whether the pod template of {@code actual} has all keys of {@code spec.commonMetadata}, and their values. */
    public static boolean isIn(StatefulSet actual, RedisCluster cluster) {
        AddedMetadata given = AddedMetadata.ofPodTemplate(cluster);
        return cluster.getSpec().getCommonMetadata() == null
                || AddedMetadata.of(cluster)
                        .patch(actual.getSpec().getTemplate().getMetadata(), given)
                        .isEmpty();
    }

    private static Map<String, String> entries(Map<String, String> settings, String prefix) {
        Map<String, String> entries = new TreeMap<>();
        settings.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                entries.put(key.substring(prefix.length()), value);
            }
        });
        return entries;
    }
}
