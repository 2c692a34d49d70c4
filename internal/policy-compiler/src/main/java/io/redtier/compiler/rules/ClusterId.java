package io.redtier.compiler.rules;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redtier.crds.ClusterKind;
import io.redtier.runtime.document.PolicyDocument;
import java.util.Set;
import java.util.TreeSet;

/**
 * Names a RedisCluster or an ExternalRedis.
 *
 * @param namespace its namespace
 * @param name see {@link ClusterKind#uniqueName}
 */
public record ClusterId(String namespace, String name) implements Comparable<ClusterId> {

    /** The name of a RedisCluster or an ExternalRedis. */
    public static ClusterId of(HasMetadata cluster) {
        return of(
                ClusterKind.valueOf(cluster.getKind()),
                cluster.getMetadata().getNamespace(),
                cluster.getMetadata().getName());
    }

    /** The same by its parts. */
    public static ClusterId of(ClusterKind kind, String namespace, String name) {
        return new ClusterId(namespace, kind.uniqueName(name));
    }

    /**
     * Reads what {@link #text()} wrote.
     *
     * @throws IllegalArgumentException if there is no slash in it
     */
    public static ClusterId parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0) {
            throw new IllegalArgumentException(
                    '"' + text + "\" is not a valid RedisCluster reference; use <namespace>/<name>");
        }
        return new ClusterId(text.substring(0, slash), text.substring(slash + 1));
    }

    /** Returns the Redis servers that a document names, without aliases. */
    public static Set<ClusterId> allOf(PolicyDocument document) {
        Set<ClusterId> clusters = new TreeSet<>();
        document.clusters().keySet().forEach(name -> clusters.add(parse(name)));
        document.clusterAliases().keySet().forEach(alias -> clusters.remove(parse(alias)));
        return clusters;
    }

    public ClusterKind kind() {
        return ClusterKind.ofUniqueName(name);
    }

    /** The name of the object itself. */
    public String objectName() {
        return ClusterKind.objectName(name);
    }

    /** For people: {@code RedisCluster shop/shop}. */
    public String described() {
        return kind() + " " + namespace + "/" + objectName();
    }

    /** {@code namespace/name}: the key of the cluster in a policy document. */
    public String text() {
        return namespace + "/" + name;
    }

    /** The prefix of this cluster's entries in a binding Secret, {@code namespace.name.}. */
    public String bindingPath() {
        return namespace + "." + name + ".";
    }

    @Override
    public int compareTo(ClusterId other) {
        return text().compareTo(other.text());
    }

    @Override
    public String toString() {
        return text();
    }
}
