package io.redtier.operator.rediscluster.resize;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.RedisContainer;
import io.redtier.operator.rediscluster.placement.FreeCapacity;
import io.redtier.operator.rediscluster.resize.ResizePass.Progress;
import io.redtier.operator.rediscluster.rollout.RollingSet.RollingPod;
import io.redtier.operator.status.ServerRefusal;
import java.time.Clock;
import java.util.HashMap;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jboss.logging.Logger;

/**
 * Resizes the outdated Redis pods of a RedisCluster, and decides which of them the rolling update must leave alone. The progress
 * is recorded on the pods, so any operator can continue it. Thread-safe.
 */
public final class InPlaceResize {

    private static final Logger LOG = Logger.getLogger(InPlaceResize.class);

    private final Slot<Progress> progress;
    private final FreeCapacity capacity;
    private final Clock clock;
    private final BiConsumer<RedisCluster, String> onResized;

    /** @param onResized receives the message for each completed resize */
    public InPlaceResize(ClusterMemory memory, Clock clock, BiConsumer<RedisCluster, String> onResized) {
        this.progress = memory.slot();
        this.capacity = new FreeCapacity(clock);
        this.clock = clock;
        this.onResized = onResized;
    }

    /** Takes the next step for each pod. All pods are resized simultaneously, because none of them is interrupted. */
    public ResizeResult apply(ResizeSubject subject, KubernetesClient client) {
        String uid = subject.cluster().getMetadata().getUid();
        ResizeRequests api = new ResizeRequests(client);
        withdrawRequests(subject, api);
        if (subject.rolling().outdated().isEmpty()) {
            progress.remove(uid);
            return ResizeResult.NONE;
        }
        String revision = subject.set().getStatus().getUpdateRevision();
        Progress known = progress.compute(
                uid,
                (key, last) -> last != null && last.revision().equals(revision)
                        ? last
                        : new Progress(revision, new HashMap<>(), new HashMap<>()));
        ResizePass pass = new ResizePass(subject, api, known, capacity, clock.instant(), onResized);
        for (RollingPod outdated : subject.rolling().outdated()) {
            if (!outdated.terminating()) {
                pass.advance(pod(subject, outdated), outdated.isOutdatedAndFailed());
            }
        }
        return pass.result();
    }

    /** After the spec was reverted, the kubelet could still grant a request that it has deferred. */
    private static void withdrawRequests(ResizeSubject subject, ResizeRequests api) {
        for (RollingPod current : subject.rolling().pods()) {
            Pod pod = pod(subject, current);
            if (!subject.rolling().observed()
                    || !current.current()
                    || PodResize.requestedRevision(pod) == null
                    || ClusterSpec.isPaused(subject.cluster())) {
                continue;
            }
            Optional<ResizeWithdrawal> withdrawal = ResizeWithdrawal.of(pod);
            try {
                if (withdrawal.isEmpty() || !tryWithdraw(pod, withdrawal.get(), api)) {
                    api.complete(pod, subject.set().getStatus().getUpdateRevision());
                }
            } catch (KubernetesClientException e) {
                LOG.debugf("The resize of %s was not withdrawn yet: %s", current.name(), e.getMessage());
            }
        }
    }

    private static boolean tryWithdraw(Pod pod, ResizeWithdrawal withdrawal, ResizeRequests api) {
        // Without the template, the whole pending resize counts as the operator's.
        ResourceRequirements resources = api.template(
                        pod.getMetadata().getNamespace(), PodResize.requestedRevision(pod))
                .flatMap(template -> RedisContainer.specified(template.getSpec()))
                .map(withdrawal::target)
                .orElse(withdrawal.running());
        try {
            api.withdraw(pod, resources);
            return true;
        } catch (KubernetesClientException e) {
            if (ServerRefusal.is(e)) {
                return false;
            }
            throw e;
        }
    }

    private static Pod pod(ResizeSubject subject, RollingPod rolling) {
        return subject.pods().stream()
                .filter(pod -> pod.getMetadata().getName().equals(rolling.name()))
                .findFirst()
                .orElseThrow();
    }
}
