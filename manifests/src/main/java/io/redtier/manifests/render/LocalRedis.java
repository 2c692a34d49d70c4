package io.redtier.manifests.render;

import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.PolicyDocument;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The one Redis that replaces all Redis servers of the manifests.
 *
 * @param endpoint {@code host:port}
 * @param credentials the files of the binding by name; empty if the URL has no password
 */
public record LocalRedis(String endpoint, boolean tls, Map<String, String> credentials) {

    /** Keeps the files for a URL's credentials apart from the user's own {@code username} and {@code password}. */
    private static final String BINDING_PATH = "redis-url.";

    /** Unlike {@link java.net.URI}, this accepts the underscores that names of Compose services may have. */
    private static final Pattern URL = Pattern.compile("(?:(?<scheme>rediss?)://)?(?:(?:(?<user>[^:@/]*):)?"
            + "(?<password>[^/]*)@)?(?<host>[\\w.-]+|\\[[0-9A-Fa-f:.]+])(?::(?<port>[1-9][0-9]{0,4}))?(?:/0?)?");

    /** @throws IllegalArgumentException with a message that does not quote the URL, which may contain a password */
    public static LocalRedis parse(String url) {
        Matcher parts = URL.matcher(url.strip());
        if (!parts.matches() || parts.group("port") != null && Integer.parseInt(parts.group("port")) > 65_535) {
            throw invalid();
        }
        String password = decode(parts.group("password"));
        return new LocalRedis(
                parts.group("host") + ":" + (parts.group("port") == null ? "6379" : parts.group("port")),
                "rediss".equals(parts.group("scheme")),
                password.isEmpty()
                        ? Map.of()
                        : Map.of(
                                BINDING_PATH + "username",
                                decode(parts.group("user")),
                                BINDING_PATH + "password",
                                password));
    }

    private static String decode(String encoded) {
        try {
            return encoded == null ? "" : URLDecoder.decode(encoded.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw invalid();
        }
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
