package io.redtier.operator.policy.watch;

import io.redtier.compiler.rules.ClusterFacts;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.operator.policy.model.ClusterObject;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides what the operator may do in a Redis on behalf of a namespace. The answer depends only on {@code spec.access} and on
 * the key prefixes that the operator has granted. Thread-safe.
 */
public record TenantAccess(PolicyWatch watch, String namespace) {

    /** The keys that {@link KeySchema} names after a workload. */
    private static final Pattern WORKLOAD_KEY = Pattern.compile("redtier:(?:policies|instances|reports):\\{([^/]+)/");

    /** Returns whether the Redis exists and allows the namespace. */
    public boolean allows(ClusterId id) {
        return watch.cluster(id).filter(cluster -> allows(cluster.facts())).isPresent();
    }

    private boolean allows(ClusterFacts cluster) {
        return cluster.access()
                .admits(
                        cluster.id().namespace(),
                        namespace,
                        cluster.access().selector() == null ? Map.of() : watch.namespaceLabels(namespace));
    }

    /** Returns whether the Redis is known to deny the namespace. Every namespace that the operator can read has a label. */
    public boolean isDeniedBy(ClusterFacts cluster) {
        return !watch.isHidden(namespace)
                && (cluster.access().selector() == null
                        || !watch.namespaceLabels(namespace).isEmpty())
                && !allows(cluster);
    }

    /** Returns whether the Redis allows the namespace to claim a prefix. */
    public boolean mayClaim(ClusterId id, String prefix) {
        return watch.cluster(id)
                .map(ClusterObject::facts)
                .filter(cluster -> allows(cluster) && cluster.allowsPrefix(namespace, prefix))
                .isPresent();
    }

    /** Returns whether a command on behalf of the namespace may name a key. */
    public boolean mayUse(ClusterId id, String key) {
        Matcher ofWorkload = WORKLOAD_KEY.matcher(key);
        boolean namedAfterNamespace = key.startsWith("rl:" + namespace + ":")
                || (ofWorkload.lookingAt() && ofWorkload.group(1).equals(namespace));
        return namedAfterNamespace
                ? allows(id)
                : mayClaim(id, key) && watch.keyOwnership().owns(namespace, id, key);
    }
}
