package io.redtier.operator.rediscluster.metadata;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.redtier.crds.rediscluster.CommonMetadata;
import io.redtier.crds.rediscluster.PodMetadata;
import io.redtier.crds.rediscluster.PodTemplate;
import io.redtier.crds.rediscluster.RedisCluster;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Labels and annotations that are added to an object's own, which they never replace. Two annotations record the added
 * keys, so that they can be removed later without touching the keys of other tools. Immutable.
 */
public record AddedMetadata(Map<String, String> labels, Map<String, String> annotations) {

    private static final String LABEL_KEYS = "redtier.io/added-labels";
    private static final String ANNOTATION_KEYS = "redtier.io/added-annotations";

    /** Argo CD prunes an object that has one of these keys, has no owner and is not in Git. */
    private static final Set<String> ARGO_CD_TRACKING =
            Set.of("argocd.argoproj.io/instance", "argocd.argoproj.io/tracking-id");

    public AddedMetadata {
        labels = Collections.unmodifiableMap(copy(labels));
        annotations = Collections.unmodifiableMap(copy(annotations));
    }

    /** Returns the content of {@code spec.commonMetadata}. */
    public static AddedMetadata of(RedisCluster cluster) {
        CommonMetadata common =
                Optional.ofNullable(cluster.getSpec().getCommonMetadata()).orElseGet(CommonMetadata::new);
        return new AddedMetadata(common.getLabels(), common.getAnnotations());
    }

    /** Returns the same for objects that outlive the RedisCluster, which Argo CD must not prune. */
    public static AddedMetadata ofKept(RedisCluster cluster) {
        return of(cluster).without(ARGO_CD_TRACKING, ARGO_CD_TRACKING);
    }

    /** Returns the content of {@code spec.podTemplate.metadata}. */
    static AddedMetadata ofPodTemplate(RedisCluster cluster) {
        PodMetadata given = Optional.ofNullable(cluster.getSpec().getPodTemplate())
                .map(PodTemplate::getMetadata)
                .orElseGet(PodMetadata::new);
        return new AddedMetadata(given.getLabels(), given.getAnnotations());
    }

    /** Returns the entries that were added to an existing object. */
    static AddedMetadata recordedIn(ObjectMeta actual) {
        Map<String, String> labels = copy(actual.getLabels());
        Map<String, String> annotations = copy(actual.getAnnotations());
        labels.keySet().retainAll(keys(annotations, LABEL_KEYS).toList());
        annotations.keySet().retainAll(keys(annotations, ANNOTATION_KEYS).toList());
        return new AddedMetadata(labels, annotations);
    }

    /** Returns a copy with those of these annotations whose keys it lacks. */
    AddedMetadata withDefaults(Map<String, String> defaults) {
        Map<String, String> all = copy(defaults);
        all.putAll(annotations);
        return new AddedMetadata(labels, all);
    }

    /** Returns a copy with this label. */
    AddedMetadata withLabel(String key, String value) {
        Map<String, String> all = copy(labels);
        all.put(key, value);
        return new AddedMetadata(all, annotations);
    }

    /** Returns a copy without these keys. */
    AddedMetadata without(Set<String> labelKeys, Set<String> annotationKeys) {
        Map<String, String> keptLabels = copy(labels);
        keptLabels.keySet().removeAll(labelKeys);
        Map<String, String> keptAnnotations = copy(annotations);
        keptAnnotations.keySet().removeAll(annotationKeys);
        return new AddedMetadata(keptLabels, keptAnnotations);
    }

    /** Returns the metadata of a desired object with these entries; {@code own} itself if nothing is added. */
    public ObjectMeta addTo(ObjectMeta own) {
        AddedMetadata added = without(
                copy(own.getLabels()).keySet(), copy(own.getAnnotations()).keySet());
        return added.labels.isEmpty() && added.annotations.isEmpty()
                ? own
                : new ObjectMetaBuilder(own)
                        .addToLabels(added.labels)
                        .addToAnnotations(added.annotationsWithKeys())
                        .build();
    }

    /**
     * Returns the {@code metadata} of a JSON merge patch that updates an existing object; empty if nothing changes.
     *
     * @param foreign entries that come from elsewhere, and are neither set nor removed
     */
    Map<String, Map<String, String>> patch(ObjectMeta actual, AddedMetadata foreign) {
        AddedMetadata wanted = without(foreign.labels.keySet(), foreign.annotations.keySet());
        Map<String, String> present = copy(actual.getAnnotations());
        Map<String, Map<String, String>> patch = new TreeMap<>();
        patch.put(
                "labels", changes(copy(actual.getLabels()), wanted.labels, keys(present, LABEL_KEYS), foreign.labels));
        patch.put(
                "annotations",
                changes(
                        present,
                        wanted.annotationsWithKeys(),
                        Stream.concat(keys(present, ANNOTATION_KEYS), Stream.of(LABEL_KEYS, ANNOTATION_KEYS)),
                        foreign.annotations));
        patch.values().removeIf(Map::isEmpty);
        return patch;
    }

    /** A null value removes its key. */
    private static Map<String, String> changes(
            Map<String, String> present,
            Map<String, String> wanted,
            Stream<String> added,
            Map<String, String> foreign) {
        Map<String, String> changes = new HashMap<>();
        added.filter(key -> !foreign.containsKey(key)).forEach(key -> changes.put(key, null));
        changes.keySet().retainAll(present.keySet());
        changes.putAll(wanted);
        changes.entrySet().removeAll(present.entrySet());
        return changes;
    }

    private static Stream<String> keys(Map<String, String> annotations, String name) {
        return Stream.ofNullable(annotations.get(name)).flatMap(keys -> List.of(keys.split(",")).stream());
    }

    private Map<String, String> annotationsWithKeys() {
        Map<String, String> all = copy(annotations);
        if (!labels.isEmpty()) {
            all.put(LABEL_KEYS, String.join(",", labels.keySet()));
        }
        if (!annotations.isEmpty()) {
            all.put(ANNOTATION_KEYS, String.join(",", annotations.keySet()));
        }
        return all;
    }

    private static Map<String, String> copy(Map<String, String> map) {
        return map == null ? new TreeMap<>() : new TreeMap<>(map);
    }
}
