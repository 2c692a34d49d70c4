package io.redtier.manifests.render;

import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.protocol.RedisUrl;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The one Redis that replaces all Redis servers of the manifests.
 *
 * @param endpoint {@code host:port}
 * @param credentials the files of the binding by name; empty if the URL has no password
 */
public record LocalRedis(String endpoint, boolean tls, Map<String, String> credentials) {

    /** Keeps the files for a URL's credentials apart from the user's own {@code username} and {@code password}. */
    private static final String BINDING_PATH = "redis-url.";

    /**
     * Reads a {@link RedisUrl}.
     *
     * @throws IllegalArgumentException with a message that does not quote the URL, which may contain a password
     */
    public static LocalRedis parse(String text) {
        RedisUrl url = RedisUrl.parse(text).orElseThrow(LocalRedis::invalid);
        return new LocalRedis(
                url.endpoint(),
                url.tls(),
                url.password() == null || url.password().isEmpty()
                        ? Map.of()
                        : Map.of(BINDING_PATH + "username", url.username(), BINDING_PATH + "password", url.password()));
    }

    private static IllegalArgumentException invalid() {
        return new IllegalArgumentException("not a Redis URL; use redis://host:port, or rediss://host:port for TLS,"
                + " without a database number, and percent-encode the password in redis://user:password@host");
    }

    /** Returns the document with this Redis in place of each of its own. */
    public PolicyDocument connect(PolicyDocument document) {
        ClusterEntry local = new ClusterEntry(
                ClusterEntry.Mode.Standalone, List.of(endpoint), null, tls, credentials.isEmpty() ? "" : BINDING_PATH);
        Map<String, ClusterEntry> clusters = new TreeMap<>(document.clusters());
        clusters.replaceAll((name, cluster) -> local);
        return PolicyDocument.of(document.workload(), clusters, document.caches(), document.locks(), document.limits())
                .withQueues(document.queues())
                .withPrefixes(document.prefixes())
                .withGateway(document.gateway());
    }

    @Override
    public String toString() {
        return endpoint;
    }
}
