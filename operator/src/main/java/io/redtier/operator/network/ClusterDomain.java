package io.redtier.operator.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The DNS domain of the Kubernetes cluster. Redtier's own connections do not need it, because they use names that end
 * in {@code .svc}.
 *
 * @param name in lower case and without a final dot, such as {@code cluster.local}
 */
public record ClusterDomain(String name) {

    /** The domain of most Kubernetes clusters. */
    public static final ClusterDomain DEFAULT = new ClusterDomain("cluster.local");

    /** The kubelet writes the search domains {@code <namespace>.svc.<domain> svc.<domain> <domain>}. */
    private static final Pattern SEARCH =
            Pattern.compile("(?im)^search[ \\t](?:.*?[ \\t])?[a-z0-9-]+\\.svc\\.([a-z0-9.-]+)[ \\t]+svc\\.\\1(?!\\S)");

    public ClusterDomain {
        name = name.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    }

    /** Returns the configured domain, or else the domain of this process's pod, or else {@link #DEFAULT}. */
    public static ClusterDomain of(Optional<String> configured) {
        return configured.map(ClusterDomain::new).orElseGet(() -> detect(Path.of("/etc/resolv.conf")));
    }

    static ClusterDomain detect(Path resolverConfiguration) {
        try {
            Matcher search = SEARCH.matcher(Files.readString(resolverConfiguration));
            return search.find() ? new ClusterDomain(search.group(1)) : DEFAULT;
        } catch (IOException e) {
            return DEFAULT; // Every pod has the file, so this process runs outside Kubernetes.
        }
    }

    /** Returns the fully qualified form of a host name that ends in {@code .svc}. */
    public String qualify(String host) {
        return host + "." + name;
    }

    /** Returns whether a host name is the fully qualified name of a Service or a pod in this domain. */
    public boolean contains(String host) {
        return host.endsWith(qualify(".svc"));
    }
}
