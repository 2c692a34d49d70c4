package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.redtier.crds.conditions.RedisClusterConditions.Ready;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Step.LabelRole;
import io.redtier.operator.rediscluster.resources.Services;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks that clients reach the primary by the binding Secret: that it and the Service exist, and that the Service
 * selects the primary. Known from what is watched anyway; EndpointSlices follow the labels within a moment. Pure.
 */
public final class ClientAccess {

    /** An ordinary switchover pauses writes for less time, and does not change the status. */
    private static final Duration SWITCHOVER = Duration.ofSeconds(6);

    private ClientAccess() {}

    /**
     * @param bound whether there is a binding Secret
     * @param error what kept the spec from being applied, which is then why something is missing
     */
    public static Optional<BlockingError> missing(
            RedisCluster cluster, Collection<Service> services, boolean bound, Optional<BlockingError> error) {
        String service = ClusterNames.primary(cluster);
        boolean there = services.stream()
                .anyMatch(one -> one.getMetadata().getName().equals(service)
                        && one.hasOwnerReferenceFor(cluster.getMetadata().getUid()));
        if (there && bound) {
            return Optional.empty();
        }
        String what = there ? "Secret " + ClusterNames.bindingSecret(cluster) : "Service " + service;
        return error.or(() -> Optional.of(new BlockingError(
                Ready.SERVICE_MISSING,
                "clients need " + what + ", which does not exist. "
                        + (ClusterSpec.isPaused(cluster)
                                ? "Remove spec.paused to have it created"
                                : "The operator will create it shortly"))));
    }

    /** An edited selector stays in place while the RedisCluster is paused or its spec cannot be applied. */
    static Optional<BlockingError> wrongSelector(
            RedisCluster cluster, Collection<Service> services, Collection<Pod> pods, Set<String> primaries) {
        String name = ClusterNames.primary(cluster);
        Map<String, String> expected =
                Services.PrimaryService.desired(cluster).getSpec().getSelector();
        Map<String, String> ofStandalone = Labels.selector(cluster.getMetadata().getName(), Labels.REDIS);
        return services.stream()
                .filter(service -> service.getMetadata().getName().equals(name))
                .map(service -> Objects.requireNonNullElse(service.getSpec().getSelector(), Map.<String, String>of()))
                .filter(selector -> !selector.equals(expected))
                .filter(selector -> !ClusterSpec.isBecomingSentinel(cluster) || !selector.equals(ofStandalone))
                .filter(selector -> !selector.entrySet().containsAll(expected.entrySet())
                        || pods.stream()
                                .filter(pod ->
                                        primaries.contains(pod.getMetadata().getName()))
                                .noneMatch(pod ->
                                        pod.getMetadata().getLabels().entrySet().containsAll(selector.entrySet())))
                .findFirst()
                .map(selector -> new BlockingError(
                        Ready.NO_ENDPOINT,
                        "Service " + name
                                + " does not route to the primary, because its selector was changed. Set the selector to "
                                + new TreeMap<>(expected)));
    }

    /** A primary that is being deleted pauses writes while it waits for its replicas. Its pod is still ready then. */
    static Optional<BlockingError> slowShutdown(Collection<Pod> pods, Set<String> primaries, Instant now) {
        return terminating(pods, primaries)
                .map(Pod::getMetadata)
                .filter(pod -> Instant.parse(pod.getDeletionTimestamp())
                        .minusSeconds(Objects.requireNonNullElse(pod.getDeletionGracePeriodSeconds(), 0L))
                        .plus(SWITCHOVER)
                        .isBefore(now))
                .findFirst()
                .map(pod -> new BlockingError(
                        Ready.NO_PRIMARY, pod.getName() + " is shutting down, and no replica has taken over yet"));
    }

    static Stream<Pod> terminating(Collection<Pod> pods, Set<String> names) {
        return pods.stream().filter(pod -> names.contains(pod.getMetadata().getName()) && pod.isMarkedForDeletion());
    }

    /**
     * Under Sentinel the Service selects the pod that is labelled as the primary.
     *
     * @param planned labels among these are not as they have to be
     * @param done what was carried out of that
     */
    static Optional<BlockingError> wrongEndpoint(RedisCluster cluster, List<Step> planned, Collection<Step> done) {
        return planned.stream()
                .filter(step -> ClusterSpec.hasSentinels(cluster)
                        && step instanceof LabelRole label
                        && (label.role().equals(Labels.PRIMARY)
                                || label.node().roleLabel().equals(Labels.PRIMARY))
                        && !done.contains(step))
                .findFirst()
                .map(step -> new BlockingError(
                        Ready.NO_ENDPOINT,
                        "Service " + ClusterNames.primary(cluster)
                                + " does not route to the primary yet; pending step: "
                                + step.describe()
                                + ". If this persists, see: kubectl describe rdc "
                                + cluster.getMetadata().getName() + " -n "
                                + cluster.getMetadata().getNamespace()));
    }
}
