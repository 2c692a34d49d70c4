package io.redtier.operator.rediscluster.resize;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.admission.Amounts;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.RedisContainer;
import io.redtier.operator.rediscluster.placement.FreeCapacity;
import io.redtier.operator.rediscluster.plan.Plan.Problem;
import io.redtier.operator.status.ServerRefusal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/** Advances the resize of each outdated pod in one reconciliation, and collects the result. Not thread-safe. */
final class ResizePass {

    private static final Logger LOG = Logger.getLogger(ResizePass.class);

    /** For how long a rejection, or a search for another Kubernetes node, is valid. */
    private static final Duration RECHECK = Duration.ofSeconds(30);

    /** A deferred resize may succeed when other pods have terminated, and a condition may describe an earlier request. */
    static final Duration PATIENCE = Duration.ofSeconds(30);

    /** For how long a rolling update waits for the resize of a primary. The kubelet retries about once a minute. */
    static final Duration FORK_PATIENCE = Duration.ofMinutes(2);

    /** What is known about the resize of one pod to one revision. Only one reconciliation at a time uses it. */
    static final class Attempt {
        private Optional<KubernetesClientException> rejection = Optional.empty();
        private Instant retryAt = Instant.MIN;
        private Instant blockedSince;
        private Optional<String> otherNode = Optional.empty();
        private Instant searchAt = Instant.MIN;
        private Set<String> peers = Set.of();
        private boolean lacksRoom;
        private Instant roomCheckAt = Instant.MIN;
    }

    /** What is known about the resize of all pods to one revision. */
    record Progress(String revision, Map<String, Optional<PodTemplateSpec>> templates, Map<String, Attempt> byPodUid) {}

    private final ResizeSubject subject;
    private final ResizeRequests api;
    private final Progress known;
    private final FreeCapacity capacity;
    private final Instant now;
    private final BiConsumer<RedisCluster, String> onResized;
    private final Set<String> kept = new HashSet<>();
    private final Map<String, String> blocked = new TreeMap<>();
    private final Map<String, String> needingApproval = new TreeMap<>();
    private String remedy = "Lower spec.resources, or make room on a Kubernetes node";
    private boolean awaitsForkRoom;

    ResizePass(
            ResizeSubject subject,
            ResizeRequests api,
            Progress known,
            FreeCapacity capacity,
            Instant now,
            BiConsumer<RedisCluster, String> onResized) {
        this.subject = subject;
        this.api = api;
        this.known = known;
        this.capacity = capacity;
        this.now = now;
        this.onResized = onResized;
    }

    void advance(Pod pod, boolean failing) {
        String name = pod.getMetadata().getName();
        try {
            if (resizeOf(pod).filter(resize -> keeps(resize, failing)).isPresent()) {
                kept.add(name);
            }
        } catch (KubernetesClientException e) {
            LOG.debugf("The resize of %s will be retried: %s", name, e.getMessage());
            kept.add(name);
            awaitsForkRoom |= subject.forks().withoutRoom().contains(name);
        }
    }

    private Optional<PodResize> resizeOf(Pod pod) {
        return Optional.ofNullable(pod.getMetadata().getLabels().get(ClusterPods.REVISION))
                .flatMap(this::template)
                .flatMap(before ->
                        template(known.revision()).map(after -> new PodResize(pod, before, after, known.revision())));
    }

    private Optional<PodTemplateSpec> template(String revision) {
        // A missing permission may be granted at any time, so only templates are remembered.
        return known.templates()
                .compute(
                        revision,
                        (name, last) -> last != null && last.isPresent()
                                ? last
                                : api.template(subject.set().getMetadata().getNamespace(), name));
    }

    private boolean keeps(PodResize resize, boolean failing) {
        PodResize.Action action = resize.next(failing);
        if (ClusterSpec.isPaused(subject.cluster())) {
            return action != PodResize.Action.REPLACE;
        }
        Pod pod = resize.pod();
        Attempt attempt = known.byPodUid().computeIfAbsent(pod.getMetadata().getUid(), uid -> new Attempt());
        if (action == PodResize.Action.REPLACE) {
            if (!failing
                    && subject.forks().withoutRoom().contains(pod.getMetadata().getName())
                    && resize.raisesLimit()) {
                makeRoomForFork(resize, attempt);
            }
            return !failing && keepsWithoutRoom(resize, attempt);
        }
        if (action == PodResize.Action.COMPLETE) {
            api.complete(pod, known.revision());
            onResized.accept(
                    subject.cluster(), pod.getMetadata().getName() + " was resized without a restart" + limit(pod));
            return true;
        }
        Optional<KubernetesClientException> rejection = action == PodResize.Action.REQUEST
                ? request(resize, attempt, () -> api.request(pod, resize.target(), known.revision()))
                : Optional.empty();
        if (rejection.filter(ResizeRequests::isUnsupported).isPresent()
                && !subject.forks().held()) {
            return keepsWithoutRoom(resize, attempt);
        }
        Optional<String> blocker =
                action == PodResize.Action.WAIT ? resize.blocker() : rejection.map(ServerRefusal::words);
        if (blocker.isEmpty()) {
            attempt.blockedSince = null;
            return true;
        }
        return keepsBlocked(resize, attempt, blocker.get());
    }

    /**
     * Resizes a primary that will be replaced anyway, before a new replica makes it fork. If Kubernetes cannot do that, a rolling
     * update continues, because it is the only other way to more memory.
     */
    private void makeRoomForFork(PodResize resize, Attempt attempt) {
        Optional<KubernetesClientException> rejection = resize.isRequested()
                ? Optional.empty()
                : request(resize, attempt, () -> api.requestForFork(resize.pod(), resize.target()));
        attempt.blockedSince = Objects.requireNonNullElse(attempt.blockedSince, now);
        awaitsForkRoom |= rejection.isEmpty() && now.isBefore(attempt.blockedSince.plus(FORK_PATIENCE));
        if (subject.forks().held()) {
            rejection.map(ServerRefusal::words).or(resize::blocker).ifPresent(why -> block(resize, why));
        }
    }

    private void block(PodResize resize, String why) {
        blocked.put(resize.pod().getMetadata().getName(), why);
        if (resize.hasFailed()) {
            remedy = "Check the kubelet's log on the Kubernetes node "
                    + resize.pod().getSpec().getNodeName();
        }
    }

    private Optional<KubernetesClientException> request(PodResize resize, Attempt attempt, Runnable send) {
        if (now.isBefore(attempt.retryAt)) {
            return attempt.rejection;
        }
        try {
            send.run();
            return Optional.empty();
        } catch (KubernetesClientException e) {
            if (!ServerRefusal.is(e) && !ResizeRequests.isUnsupported(e)) {
                throw e;
            }
            LOG.infof(
                    "%s cannot be resized in place: %s",
                    resize.pod().getMetadata().getName(), ServerRefusal.advice(e));
            attempt.rejection = Optional.of(e);
            attempt.retryAt = now.plus(RECHECK);
            return attempt.rejection;
        }
    }

    private boolean keepsBlocked(PodResize resize, Attempt attempt, String why) {
        String name = resize.pod().getMetadata().getName();
        attempt.blockedSince = Objects.requireNonNullElse(attempt.blockedSince, now);
        Optional<String> node =
                now.isBefore(attempt.blockedSince.plus(PATIENCE)) ? Optional.empty() : otherNode(resize, attempt);
        if (node.isPresent() && mayRestart(name)) {
            return false;
        }
        node.ifPresent(found -> needingApproval.put(name, "the Kubernetes node " + found + " has room, but"));
        block(resize, why);
        return true;
    }

    /** A change that needs a restart must not exchange the only copy for a pod that cannot be scheduled. */
    private boolean keepsWithoutRoom(PodResize resize, Attempt attempt) {
        String name = resize.pod().getMetadata().getName();
        if (mayRestart(name) || !resize.grows() || subject.forks().held()) {
            return false;
        }
        if (!now.isBefore(attempt.roomCheckAt)) {
            attempt.lacksRoom = capacity.lacksRoom(resize.replacement(), subject.claims(), api.client());
            attempt.roomCheckAt = now.plus(RECHECK);
        }
        if (attempt.lacksRoom) {
            blocked.put(name, "no Kubernetes node has room for its replacement");
            needingApproval.put(name, "no Kubernetes node has room for a larger pod, and");
        }
        return attempt.lacksRoom;
    }

    private boolean mayRestart(String pod) {
        return !subject.onlyCopies().contains(pod)
                || subject.approvals().isApproved(subject.rolling().template());
    }

    /** A replaced pod may have taken the room that was found before. */
    private Optional<String> otherNode(PodResize resize, Attempt attempt) {
        if (resize.hasFailed()) {
            // The kubelet has already allocated the resources.
            return Optional.of(resize.pod().getSpec().getNodeName());
        }
        Set<String> peers = subject.pods().stream()
                .map(pod -> pod.getMetadata().getUid() + " " + pod.getSpec().getNodeName())
                .collect(Collectors.toSet());
        if (!now.isBefore(attempt.searchAt) || !peers.equals(attempt.peers)) {
            attempt.otherNode = capacity.nodeFor(resize.replacement(), subject.claims(), api.client());
            attempt.searchAt = now.plus(RECHECK);
            attempt.peers = peers;
        }
        return attempt.otherNode;
    }

    private static String limit(Pod pod) {
        return RedisContainer.memoryLimit(pod)
                .map(bytes -> "; its memory limit is " + Amounts.format(Amounts.MEMORY, bytes))
                .orElse("");
    }

    ResizeResult result() {
        if (awaitsForkRoom || subject.forks().held()) {
            subject.rolling().outdated().stream()
                    .filter(pod -> !pod.isOutdatedAndFailed())
                    .forEach(pod -> kept.add(pod.name()));
        }
        Optional<BlockingError> pending = blocked.values().stream()
                .findFirst()
                .map(why -> new BlockingError(
                        ConfigurationApplied.RESIZE_PENDING,
                        "Kubernetes cannot resize " + Listing.names(blocked.keySet()) + " (" + why
                                + "). Redis keeps running. " + remedy));
        String names = String.join(", ", needingApproval.keySet());
        String cost = ClusterSpec.isDurable(subject.cluster()) ? "interrupt its clients" : "lose its keys";
        String discards = ClusterSpec.isDurable(subject.cluster()) ? "" : "all keys on " + names;
        Optional<Problem> approval = needingApproval.values().stream()
                .findFirst()
                .map(room -> new Problem(
                        ConfigurationApplied.RESTART_NEEDS_APPROVAL,
                        room + " no other Redis node has the data of " + names,
                        List.of(subject.approvals()
                                .request(
                                        subject.rolling().template(), "replace " + names + " and " + cost, discards))));
        return new ResizeResult(Set.copyOf(kept), pending, approval);
    }
}
