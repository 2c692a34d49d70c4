package io.redtier.operator.rediscluster.placement;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.operator.admission.Amounts;
import io.redtier.operator.admission.PodUsage;
import java.math.BigDecimal;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a Kubernetes node that has room for a larger pod. Thread-safe. */
public final class FreeCapacity {

    private static final String HOSTNAME = "kubernetes.io/hostname";

    /** Each candidate costs a list of its pods, during which the RedisCluster is not observed. */
    private static final int MAX_CANDIDATES = 20;

    private static final Duration MAX_AGE = Duration.ofSeconds(10);

    private final Inventory inventory;

    public FreeCapacity(Clock clock) {
        this.inventory = new Inventory(clock);
    }

    /**
     * Returns the name of a Kubernetes node on which the pod could run with its volumes. Whatever cannot be read counts as no room.
     *
     * @param pod a running pod, with the resources that its replacement will have
     */
    public Optional<String> nodeFor(Pod pod, Collection<PersistentVolumeClaim> claims, KubernetesClient client) {
        List<Node> nodes = inventory.nodes(client, MAX_AGE);
        PodSpec spec = pod.getSpec();
        return nodes.stream()
                .filter(own -> own.getMetadata().getName().equals(spec.getNodeName()))
                .findFirst()
                .flatMap(own -> nodes.stream()
                        .filter(node -> !node.getMetadata().getName().equals(spec.getNodeName()))
                        .filter(node -> NodeFit.canRun(node, spec) && fits(spec, node, List.of()))
                        .filter(node -> keepsTopology(spec, own, node) && canMountVolumes(spec, node, claims, client))
                        .limit(MAX_CANDIDATES)
                        .filter(node -> podsOn(node, client)
                                .filter(others -> fits(spec, node, others) && !isRepelled(pod, others))
                                .isPresent())
                        .findFirst())
                .map(node -> node.getMetadata().getName());
    }

    /** Returns whether neither the pod's own Kubernetes node nor another one has room; false if the nodes cannot be read. */
    public boolean lacksRoom(Pod pod, Collection<PersistentVolumeClaim> claims, KubernetesClient client) {
        return inventory.nodes(client, MAX_AGE).stream()
                .filter(own -> own.getMetadata().getName().equals(pod.getSpec().getNodeName()))
                .anyMatch(own -> {
                    List<Pod> others = podsOn(own, client).orElse(List.of()).stream()
                            .filter(other -> !pod.getMetadata()
                                    .getUid()
                                    .equals(other.getMetadata().getUid()))
                            .toList();
                    return !fits(pod.getSpec(), own, others)
                            && nodeFor(pod, claims, client).isEmpty();
                });
    }

    private static boolean fits(PodSpec pod, Node node, List<Pod> others) {
        Map<String, Quantity> allocatable =
                node.getStatus() == null ? Map.of() : node.getStatus().getAllocatable();
        return Stream.of(Amounts.CPU, Amounts.MEMORY, "pods")
                .allMatch(resource -> allocatable.containsKey(resource)
                        && others.stream()
                                        .map(other -> PodUsage.requested(other.getSpec(), resource))
                                        .reduce(PodUsage.requested(pod, resource), BigDecimal::add)
                                        .compareTo(allocatable.get(resource).getNumericalAmount())
                                <= 0);
    }

    /** A required rule about a topology, such as the zone, still holds if the pod stays in its domain. */
    private static boolean keepsTopology(PodSpec pod, Node own, Node other) {
        Stream<String> affinities = Stream.ofNullable(pod.getAffinity())
                .flatMap(affinity -> Stream.ofNullable(affinity.getPodAffinity()))
                .flatMap(affinity -> affinity.getRequiredDuringSchedulingIgnoredDuringExecution().stream())
                .map(PodAffinityTerm::getTopologyKey);
        Stream<String> spreads = pod.getTopologySpreadConstraints().stream()
                .filter(constraint -> "DoNotSchedule".equals(constraint.getWhenUnsatisfiable()))
                .map(TopologySpreadConstraint::getTopologyKey);
        Stream<String> antiAffinities =
                antiAffinities(pod).map(PodAffinityTerm::getTopologyKey).filter(key -> !HOSTNAME.equals(key));
        return Stream.of(affinities, spreads, antiAffinities)
                .flatMap(keys -> keys)
                .allMatch(key -> Objects.equals(
                        own.getMetadata().getLabels().get(key),
                        other.getMetadata().getLabels().get(key)));
    }

    /** Ignores the expressions and the namespaces of a rule, which can only exclude a Kubernetes node too many. */
    private static boolean isRepelled(Pod pod, List<Pod> others) {
        return antiAffinities(pod.getSpec())
                .filter(term -> term.getLabelSelector() != null)
                .anyMatch(term -> others.stream().anyMatch(other -> other.getMetadata()
                        .getLabels()
                        .entrySet()
                        .containsAll(term.getLabelSelector().getMatchLabels().entrySet())));
    }

    private static Stream<PodAffinityTerm> antiAffinities(PodSpec pod) {
        return Stream.ofNullable(pod.getAffinity())
                .flatMap(affinity -> Stream.ofNullable(affinity.getPodAntiAffinity()))
                .flatMap(affinity -> affinity.getRequiredDuringSchedulingIgnoredDuringExecution().stream());
    }

    private boolean canMountVolumes(
            PodSpec pod, Node node, Collection<PersistentVolumeClaim> claims, KubernetesClient client) {
        return pod.getVolumes().stream()
                .map(Volume::getPersistentVolumeClaim)
                .filter(Objects::nonNull)
                .allMatch(source -> claims.stream()
                        .filter(claim -> claim.getMetadata().getName().equals(source.getClaimName()))
                        .findFirst()
                        .map(claim -> claim.getSpec().getVolumeName())
                        .flatMap(name -> inventory.volume(name, client))
                        .filter(volume -> NodeFit.canMount(node, volume))
                        .isPresent());
    }

    private static Optional<List<Pod>> podsOn(Node node, KubernetesClient client) {
        try {
            return Optional.of(
                    client
                            .pods()
                            .inAnyNamespace()
                            .withField("spec.nodeName", node.getMetadata().getName())
                            .list()
                            .getItems()
                            .stream()
                            .filter(pod -> pod.getStatus() == null
                                    || !Arrays.asList("Succeeded", "Failed")
                                            .contains(pod.getStatus().getPhase()))
                            .toList());
        } catch (KubernetesClientException e) {
            return Optional.empty();
        }
    }
}
