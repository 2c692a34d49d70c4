package io.redtier.operator.rediscluster.tls;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import java.util.List;
import java.util.function.Predicate;

/** Which pods have certificates. Stateless. */
public final class TlsPods {

    /** Volume of a pod with its certificate. */
    public static final String VOLUME = "tls";

    /** On sentinel pods, which load their CAs only when they start: the {@link TlsFiles#trustId()} that they started with. */
    public static final String TRUST = "redtier.io/trust-bundle";

    private TlsPods() {}

    /** Returns the names of the sentinel pods that were created before the bundle {@code trustId}. */
    public static List<String> sentinelsWithout(String trustId, Context<RedisCluster> context) {
        return pods(Labels.SENTINEL, context).stream()
                .map(Pod::getMetadata)
                .filter(pod -> pod.getDeletionTimestamp() == null)
                .filter(pod -> pod.getAnnotations() == null
                        || !trustId.equals(pod.getAnnotations().get(TRUST)))
                .map(pod -> pod.getName())
                .sorted()
                .toList();
    }

    /** What there is, compared with what the spec wants. */
    public static TlsMove.Pods of(boolean wanted, boolean on, Context<RedisCluster> context) {
        List<Pod> data = pods(Labels.REDIS, context);
        List<Pod> sentinels = pods(Labels.SENTINEL, context);
        return new TlsMove.Pods(
                data.stream().allMatch(pod -> isReady(pod) && (!wanted || hasCertificate(pod)))
                        && sentinels.stream().allMatch(TlsPods::isReady),
                sentinels.stream().allMatch(on ? TlsPods::hasCertificate : Predicate.not(TlsPods::hasCertificate)));
    }

    /** Whether any has one, so that it can't be restarted without. */
    static boolean needCertificates(Context<RedisCluster> context) {
        return context.getSecondaryResourcesAsStream(Pod.class).anyMatch(TlsPods::hasCertificate);
    }

    public static List<Pod> sentinels(Context<RedisCluster> context) {
        return pods(Labels.SENTINEL, context);
    }

    private static List<Pod> pods(String component, Context<RedisCluster> context) {
        return context.getSecondaryResourcesAsStream(Pod.class)
                .filter(pod -> component.equals(pod.getMetadata().getLabels().get(Labels.COMPONENT)))
                .toList();
    }

    private static boolean isReady(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() == null && Readiness.isPodReady(pod);
    }

    private static boolean hasCertificate(Pod pod) {
        return pod.getSpec().getVolumes().stream().anyMatch(volume -> VOLUME.equals(volume.getName()));
    }
}
