package io.redtier.devcluster.network;

import java.util.List;
import java.util.Set;

/** Text of a pod's {@code /etc/hosts}, which stands in for the cluster's DNS. Pure. */
public final class HostsFile {
    /**
     * A name that the cluster's DNS would know.
     *
     * @param namespace of the Service
     * @param name the Service, or {@code pod.service} for a pod of a headless one
     * @param addresses where it leads; none is left out
     */
    public record Name(String namespace, String name, List<String> addresses) {}

    private static final String DOMAIN = "svc.cluster.local";

    private HostsFile() {}

    /** Returns the names of a pod's own address. With a subdomain, the kubelet lists the fully qualified name first. */
    public static String ownNames(String hostname, String subdomain, String namespace) {
        return subdomain == null || subdomain.isEmpty()
                ? hostname
                : hostname + "." + subdomain + "." + namespace + "." + DOMAIN + "\t" + hostname;
    }

    /** Returns the start of the file, which differs for every pod. */
    public static String ownLines(String hostname, String podIp) {
        return "127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n" + podIp + "\t" + hostname + "\n";
    }

    /** Returns the rest of the file, which is the same for all pods of a namespace. */
    public static String sharedLines(String namespace, List<Name> names) {
        StringBuilder text = new StringBuilder();
        for (Name name : names) {
            String aliases = String.join(" ", aliases(namespace, name));
            for (String address : Set.copyOf(name.addresses()).stream().sorted().toList()) {
                text.append(address).append('\t').append(aliases).append('\n');
            }
        }
        return text.toString();
    }

    private static List<String> aliases(String namespace, Name name) {
        String qualified = name.name() + "." + name.namespace();
        String full = name.name() + "." + name.namespace() + "." + DOMAIN;
        String medium = qualified + ".svc";
        return name.namespace().equals(namespace)
                ? List.of(full, medium, qualified, name.name())
                : List.of(full, medium, qualified);
    }
}
