package io.redtier.operator.rediscluster.tls;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.network.ClusterDomain;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The hosts and addresses by which clients reach the nodes of a RedisCluster. Pure. */
final class CertificateNames {

    private CertificateNames() {}

    /**
     * All hosts, and the addresses of pods: sentinels and nodes of a Redis Cluster name each other by them, and most
     * clients compare them with the certificate.
     */
    static SortedSet<String> of(RedisCluster cluster, Collection<String> podAddresses, ClusterDomain domain) {
        SortedSet<String> names = new TreeSet<>();
        podAddresses.forEach(address -> names.add(canonical(address)));
        names.addAll(List.of("localhost", "127.0.0.1")); // kubectl port-forward
        services(cluster).forEach(service -> {
            String name = service + "." + cluster.getMetadata().getNamespace();
            names.addAll(List.of(service, name, name + ".svc", domain.qualify(name + ".svc")));
            // Some clusters with another domain also resolve the default one, and earlier versions included only that.
            names.add(ClusterDomain.DEFAULT.qualify(name + ".svc"));
        });
        return names;
    }

    /**
     * Returns the names to request from cert-manager. Names that resolve only through a namespace's search domains are
     * left out.
     *
     * @param names the result of {@link #of}
     * @param external the host for clients outside Kubernetes
     * @param issued the names in the certificate that sentinels have from cert-manager; empty if they have none
     */
    static List<String> requested(
            Collection<String> names, Optional<String> external, ClusterDomain domain, Set<String> issued) {
        Predicate<String> needed = name -> name.endsWith(".svc")
                || CertificateIssuer.isAddress(name)
                || external.filter(name::equals).isPresent();
        List<String> unqualified = names.stream().filter(needed).toList();
        List<String> all = names.stream().filter(needed.or(domain::contains)).toList();
        if (!issued.containsAll(unqualified) || issued.containsAll(all)) {
            return all;
        }
        // A new certificate restarts the sentinels. Until another name is missing, the request therefore keeps the
        // issued names: none that are fully qualified, or those of the previous domain.
        return issued.stream()
                .filter(name -> unqualified.contains(name)
                        || unqualified.stream().anyMatch(host -> host.endsWith(".svc") && name.startsWith(host + ".")))
                .sorted()
                .toList();
    }

    /** Returns the names without which the sentinels get a new certificate immediately, although that restarts them. */
    static List<String> neededBySentinels(RedisCluster cluster) {
        return List.copyOf(of(cluster, List.of(), ClusterDomain.DEFAULT));
    }

    /** As Java writes the addresses of a certificate: those of IPv6 without the short form. */
    static String canonical(String name) {
        try {
            return name.contains(":") ? InetAddress.getByName(name).getHostAddress() : name;
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("not an address: " + name, e);
        }
    }

    private static Stream<String> services(RedisCluster cluster) {
        String nodes = ClusterNames.nodesService(cluster);
        Stream<String> data =
                Stream.of(ClusterNames.primary(cluster), ClusterNames.readService(cluster), nodes, "*." + nodes);
        String sentinels = ClusterNames.sentinelNodesService(cluster);
        return ClusterSpec.hasSentinels(cluster)
                ? Stream.concat(data, Stream.of(ClusterNames.sentinel(cluster), sentinels, "*." + sentinels))
                : data;
    }
}
