package io.redtier.operator.namespaces;

import io.fabric8.kubernetes.api.model.authorization.v1.ResourceRule;
import java.util.List;
import java.util.stream.Stream;

/**
 * A permission in a namespace. Pure.
 *
 * @param group the API group; empty for the core group
 */
record Permission(String verb, String group, String resource) {

    /** What the informers need. A controller cannot start if one of its informers is denied. */
    static final List<Permission> TO_WATCH = Stream.of(
                    watch(
                            "redtier.io",
                            "redisclusters",
                            "externalredis",
                            "redisbackups",
                            "cachepolicies",
                            "ratelimitpolicies"),
                    watch("", "configmaps", "secrets", "services", "pods", "persistentvolumeclaims"),
                    watch("apps", "statefulsets", "deployments", "daemonsets"),
                    watch("batch", "jobs", "cronjobs"),
                    watch("policy", "poddisruptionbudgets"),
                    watch("networking.k8s.io", "networkpolicies"))
            .flatMap(permissions -> permissions)
            .toList();

    private static Stream<Permission> watch(String group, String... resources) {
        return Stream.of(resources)
                .flatMap(resource -> Stream.of("list", "watch").map(verb -> new Permission(verb, group, resource)));
    }

    boolean isGrantedBy(ResourceRule rule) {
        return includes(rule.getVerbs(), verb)
                && includes(rule.getApiGroups(), group)
                && includes(rule.getResources(), resource)
                && rule.getResourceNames().isEmpty();
    }

    private static boolean includes(List<String> values, String value) {
        return values.contains(value) || values.contains("*");
    }

    /** As in {@code kubectl auth can-i}: {@code list statefulsets.apps}. */
    String text() {
        return verb + " " + resource + (group.isEmpty() ? "" : "." + group);
    }
}
