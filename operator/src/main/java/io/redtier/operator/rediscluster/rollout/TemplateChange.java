package io.redtier.operator.rediscluster.rollout;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Says how pod templates differ. Pure. */
final class TemplateChange {

    private TemplateChange() {}

    /** In a few words for people, such as {@code image redis:8.0 instead of redis:7.4}. */
    static String describe(PodTemplateSpec before, PodTemplateSpec now) {
        Map<String, String> old = images(before);
        String images = images(now).entrySet().stream()
                .filter(image -> !image.getValue().equals(old.get(image.getKey())))
                .map(image -> "image " + image.getValue()
                        + (old.containsKey(image.getKey()) ? " instead of " + old.get(image.getKey()) : ""))
                .collect(Collectors.joining(", "));
        return images.isEmpty() ? "other pod settings" : images;
    }

    private static Map<String, String> images(PodTemplateSpec template) {
        return template.getSpec().getContainers().stream()
                .collect(Collectors.toMap(Container::getName, Container::getImage, (one, other) -> one, TreeMap::new));
    }
}
