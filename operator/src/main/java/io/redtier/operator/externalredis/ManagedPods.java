package io.redtier.operator.externalredis;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Listable;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.operator.Labels;
import io.redtier.operator.namespaces.WatchedNamespaces;
import io.redtier.runtime.document.Network;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds the RedisCluster that a pod or an IP address belongs to. Lists pods and Services on demand, so that an operator
 * without any ExternalRedis pays nothing. Thread-safe.
 */
final class ManagedPods {

    private static final long PAGE = 200;
    private static final int MAX_CACHED = 10_000;

    /** Kubernetes reuses addresses, so an address that belongs to a RedisCluster is checked again soon. */
    private static final Duration MANAGED_ADDRESS_VALID = Duration.ofSeconds(15);

    /** If a RedisCluster gets such an address meanwhile, the UID of its pod still identifies it. */
    private static final Duration OTHER_ADDRESS_VALID = Duration.ofMinutes(10);

    private final KubernetesClient client;
    private final WatchedNamespaces namespaces;
    private final Cache<String, Optional<ClusterId>> byUid = Caffeine.newBuilder()
            .maximumSize(MAX_CACHED)
            .expireAfterAccess(Duration.ofHours(1))
            .build();
    private final Cache<InetAddress, Optional<ClusterId>> byAddress = Caffeine.newBuilder()
            .maximumSize(MAX_CACHED)
            .expireAfter(Expiry.creating((InetAddress address, Optional<ClusterId> cluster) ->
                    cluster.isPresent() ? MANAGED_ADDRESS_VALID : OTHER_ADDRESS_VALID))
            .build();
    private Listing last;

    private record Listing(long startedAt, Map<String, ClusterId> uids, Map<InetAddress, ClusterId> addresses) {}

    ManagedPods(KubernetesClient client, WatchedNamespaces namespaces) {
        this.client = client;
        this.namespaces = namespaces;
    }

    /**
     * Returns the RedisCluster of a running pod. A pod exists before its server answers, so a new listing is conclusive.
     *
     * @throws KubernetesClientException if the API server does not answer
     */
    Optional<ClusterId> withUid(String podUid) {
        return byUid.get(
                podUid,
                uid -> Optional.ofNullable(since(System.nanoTime()).uids().get(uid)));
    }

    /** Returns the RedisCluster that has a pod or a Service at this address; empty also if that cannot be found out. */
    Optional<ClusterId> atAddress(InetAddress address) {
        return byAddress.get(address, ip -> {
            try {
                return Optional.ofNullable(since(System.nanoTime() - MANAGED_ADDRESS_VALID.toNanos())
                        .addresses()
                        .get(ip));
            } catch (KubernetesClientException e) {
                // Remembered, so that an outage of the API server does not delay every connection.
                return Optional.empty();
            }
        });
    }

    private synchronized Listing since(long nanoTime) {
        if (last == null || last.startedAt() - nanoTime < 0) {
            Listing listing = new Listing(System.nanoTime(), new HashMap<>(), new HashMap<>());
            forEach(client.pods(), pod -> {
                listing.uids().put(pod.getMetadata().getUid(), cluster(pod));
                add(addresses(pod), pod, listing);
            });
            forEach(client.services(), service -> add(addresses(service), service, listing));
            last = listing;
        }
        return last;
    }

    private static void add(Stream<String> addresses, HasMetadata object, Listing listing) {
        addresses
                .filter(Objects::nonNull)
                .flatMap(text -> Network.address(text).stream())
                .forEach(address -> listing.addresses().put(address, cluster(object)));
    }

    /** Anybody can set the label, so only addresses count that the object does not share with others. */
    private static Stream<String> addresses(Pod pod) {
        if (pod.getStatus() == null
                || Boolean.TRUE.equals(pod.getSpec().getHostNetwork())
                || Set.of("Succeeded", "Failed")
                        .contains(String.valueOf(pod.getStatus().getPhase()))) {
            return Stream.empty();
        }
        return Stream.concat(
                Stream.of(pod.getStatus().getPodIP()),
                pod.getStatus().getPodIPs().stream().map(PodIP::getIp));
    }

    private static Stream<String> addresses(Service service) {
        return Stream.concat(Stream.of(service.getSpec().getClusterIP()), service.getSpec().getClusterIPs().stream());
    }

    private static ClusterId cluster(HasMetadata object) {
        return new ClusterId(
                object.getMetadata().getNamespace(),
                object.getMetadata().getLabels().get(Labels.CLUSTER));
    }

    private <T extends HasMetadata, L extends KubernetesResourceList<T>> void forEach(
            MixedOperation<T, L, ?> kind, Consumer<T> action) {
        List<Listable<L>> places = namespaces.isEverywhere()
                ? List.of(kind.inAnyNamespace().withLabel(Labels.CLUSTER))
                : namespaces.active().stream()
                        .<Listable<L>>map(
                                namespace -> kind.inNamespace(namespace).withLabel(Labels.CLUSTER))
                        .toList();
        for (Listable<L> place : places) {
            String next = null;
            do {
                L page = place.list(new ListOptionsBuilder()
                        .withLimit(PAGE)
                        .withContinue(next)
                        .build());
                page.getItems().forEach(action);
                next = page.getMetadata().getContinue();
            } while (next != null && !next.isEmpty());
        }
    }
}
