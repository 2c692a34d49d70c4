package io.redtier.operator.rediscluster.rollout;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.plan.NodeView;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The pods of one StatefulSet in a rolling update. Immutable.
 *
 * @param name of the StatefulSet
 * @param replicas how many pods it is to have
 * @param observed whether Kubernetes has seen its present template, so that it can be said which pods are made of it
 * @param settled how many of the first ones all served at the same time when all did last; those after them were added since
 * @param template stands for its present template, as it was asked for
 * @param encrypted whether pods of its present template have a certificate
 * @param pods those that exist, by ordinal
 */
public record RollingSet(
        String name,
        int replicas,
        boolean observed,
        int settled,
        String template,
        boolean encrypted,
        List<RollingPod> pods) {

    public RollingSet {
        pods = List.copyOf(pods);
    }

    /** There is no such StatefulSet. */
    public static RollingSet none() {
        return new RollingSet("", 0, true, 0, "", false, List.of());
    }

    /**
     * Without pods that go for good: one on a machine that is lost does so only when somebody removes the machine.
     *
     * @param pods those of the namespace, or more of them than are the set's own
     */
    public static RollingSet of(StatefulSet set, Collection<Pod> pods) {
        StatefulSetStatus status = Optional.ofNullable(set.getStatus()).orElseGet(StatefulSetStatus::new);
        String revision = Optional.ofNullable(status.getUpdateRevision()).orElse("");
        boolean seen = !revision.isEmpty()
                && status.getObservedGeneration() != null
                && status.getObservedGeneration().equals(set.getMetadata().getGeneration());
        String uid = set.getMetadata().getUid();
        int replicas = Optional.ofNullable(set.getSpec().getReplicas()).orElse(1);
        return new RollingSet(
                set.getMetadata().getName(),
                replicas,
                seen,
                TemplateRollback.settled(set).orElse(Integer.MAX_VALUE),
                TemplateRollback.applied(set),
                RollingPod.hasCertificate(set.getSpec().getTemplate().getSpec()),
                pods.stream()
                        .filter(pod -> pod.getMetadata().getOwnerReferences().stream()
                                .anyMatch(owner -> owner.getUid().equals(uid)))
                        .map(pod -> RollingPod.of(pod, revision))
                        .filter(pod -> pod.ordinal() < replicas || !pod.terminating())
                        .sorted(Comparator.comparingInt(RollingPod::ordinal))
                        .toList());
    }

    /** Returns the same set, in which the named pods count as having the current template. */
    RollingSet keeping(Set<String> kept) {
        return new RollingSet(
                name,
                replicas,
                observed,
                settled,
                template,
                encrypted,
                pods.stream()
                        .map(pod -> kept.contains(pod.name()) ? pod.asCurrent() : pod)
                        .toList());
    }

    /** Those that are still of an earlier template; none can be named before the present one was observed. */
    public List<RollingPod> outdated() {
        return observed ? pods.stream().filter(pod -> !pod.current()).toList() : List.of();
    }

    /** Whether there are, or may be, pods of an earlier template. */
    public boolean isRolling() {
        return !observed || !outdated().isEmpty();
    }

    /** Whether {@code pod} takes the place of one that served before; one that was added may wait for anything. */
    public boolean replaces(RollingPod pod) {
        return pod.ordinal() < settled;
    }

    /** Whether every pod that is wanted is of the present template and ready. */
    boolean isComplete() {
        return observed && pods.size() == replicas && pods.stream().allMatch(RollingPod::isDone);
    }

    /**
     * A pod in a rolling update. Immutable.
     *
     * @param name of the pod
     * @param version resource version of the pod, so that none but the one that was looked at is deleted
     * @param current whether it was made of the template that its StatefulSet has now
     * @param ready whether Kubernetes calls it ready
     * @param terminating whether it is being deleted
     * @param since when it last changed: it was created, became ready or unready, or its deletion began
     * @param failure why it does not run; empty when it does, or may yet
     * @param encrypted whether it has a certificate
     */
    public record RollingPod(
            String name,
            String version,
            boolean current,
            boolean ready,
            boolean terminating,
            Instant since,
            Optional<PodStartFailure> failure,
            boolean encrypted) {

        /** The volume with the certificate of a pod. */
        private static final String CERTIFICATE = "tls";

        static RollingPod of(Pod pod, String revision) {
            return new RollingPod(
                    pod.getMetadata().getName(),
                    pod.getMetadata().getResourceVersion(),
                    revision.equals(pod.getMetadata().getLabels().get(ClusterPods.REVISION)),
                    Readiness.isPodReady(pod),
                    pod.getMetadata().getDeletionTimestamp() != null,
                    since(pod),
                    PodStartFailure.of(pod),
                    hasCertificate(pod.getSpec()));
        }

        private RollingPod asCurrent() {
            return new RollingPod(name, version, true, ready, terminating, since, failure, encrypted);
        }

        public int ordinal() {
            return NodeView.ordinalOf(name);
        }

        /** Whether pods of this kind speak TLS, or are about to. */
        static boolean hasCertificate(PodSpec pod) {
            return pod.getVolumes().stream().anyMatch(volume -> CERTIFICATE.equals(volume.getName()));
        }

        /** A pod that was ready and is not for a moment has nothing to do with the time that a new one may take. */
        private static Instant since(Pod pod) {
            if (pod.getMetadata().getDeletionTimestamp() != null) {
                return Instant.parse(pod.getMetadata().getDeletionTimestamp())
                        .minusSeconds(Optional.ofNullable(pod.getMetadata().getDeletionGracePeriodSeconds())
                                .orElse(0L));
            }
            Instant created = Instant.parse(pod.getMetadata().getCreationTimestamp());
            return pod.getStatus() == null || pod.getStatus().getConditions() == null
                    ? created
                    : pod.getStatus().getConditions().stream()
                            .filter(c -> "Ready".equals(c.getType()) && c.getLastTransitionTime() != null)
                            .map(c -> Instant.parse(c.getLastTransitionTime()))
                            .filter(created::isBefore)
                            .findFirst()
                            .orElse(created);
        }

        /** Whether it runs with the current template and serves. */
        boolean isDone() {
            return current && ready && !terminating;
        }

        /** Returns whether the pod has an outdated template and cannot start, so that replacing it loses nothing. */
        public boolean isOutdatedAndFailed() {
            return !current && !ready && !terminating && failure.isPresent();
        }
    }
}
