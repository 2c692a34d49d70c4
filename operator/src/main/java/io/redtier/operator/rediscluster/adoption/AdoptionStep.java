package io.redtier.operator.rediscluster.adoption;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.EventReasons.ClusterEvent;
import io.redtier.crds.conditions.RedisClusterConditions.Ready;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.PodIdentity;
import io.redtier.operator.rediscluster.resources.Informers;
import io.redtier.operator.status.Brief;
import io.redtier.operator.status.EventRecorder;
import io.redtier.operator.status.ServerRefusal;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Adopts the ownerless objects of a RedisCluster, and chooses the identity of its pods. Thread-safe. */
public final class AdoptionStep {

    private static final Logger LOG = Logger.getLogger(AdoptionStep.class);

    private static final String ADOPTED_BY = "redtier.io/adopted-by";

    private static final Duration SOON = Duration.ofMillis(200);
    private static final Duration WHILE_BLOCKED = Duration.ofSeconds(3);

    /** Velero restores StatefulSets after RedisClusters. Their annotations keep the pod template as it is. */
    private static final Duration STATEFUL_SET_DELAY = Duration.ofSeconds(10);

    private final EventRecorder events;
    private final Clock clock;
    private final Slot<String> ids;

    public AdoptionStep(ClusterMemory memory, EventRecorder events, Clock clock) {
        this.ids = memory.slot();
        this.events = events;
        this.clock = clock;
    }

    /**
     * The result of the step.
     *
     * @param retryAfter present if the reconciliation must end here
     * @param status present if the status must be replaced first
     */
    public record Outcome(Optional<Duration> retryAfter, Optional<RedisClusterStatus> status) {
        private static final Outcome WAIT = new Outcome(Optional.of(SOON), Optional.empty());
    }

    /** Adopts what is left, and prepares the reconciliation's copy of the RedisCluster for the other steps. */
    public Outcome apply(RedisCluster cluster, Context<RedisCluster> context) {
        List<HasMetadata> orphans = Informers.ownerless(cluster, context).stream()
                .filter(object -> Adoptable.is(object, cluster))
                // Last, because a RedisCluster that owns its StatefulSet is reconciled whatever else is missing.
                .sorted(Comparator.comparing(object -> object instanceof StatefulSet))
                .toList();
        FoundObjects found = find(cluster, orphans, context);
        return mismatch(found)
                .or(() -> adopt(orphans, found, context))
                .orElseGet(() -> awaitsStatefulSet(found) ? Outcome.WAIT : proceed(found, context.getClient()));
    }

    private static FoundObjects find(RedisCluster cluster, List<HasMetadata> orphans, Context<RedisCluster> context) {
        List<HasMetadata> objects = new ArrayList<>(orphans);
        for (Class<? extends HasMetadata> kind :
                List.of(ConfigMap.class, StatefulSet.class, Secret.class, Service.class)) {
            context.getSecondaryResourcesAsStream(kind)
                    .filter(object ->
                            object.hasOwnerReferenceFor(cluster.getMetadata().getUid()))
                    .forEach(objects::add);
        }
        return new FoundObjects(cluster, objects, List.copyOf(context.getSecondaryResources(Pod.class)));
    }

    private Optional<Outcome> mismatch(FoundObjects found) {
        return Optional.of(ImmutableFields.required(found))
                .filter(fields -> !fields.isEmpty())
                .map(fields -> block(
                        found.cluster(),
                        "the existing pods need " + String.join(", ", fields)
                                + ". Delete this RedisCluster, which owns nothing yet, and apply it with that spec"));
    }

    /** Returns empty if the reconciliation can continue. After an adoption, it must wait for the informers. */
    private Optional<Outcome> adopt(List<HasMetadata> orphans, FoundObjects found, Context<RedisCluster> context) {
        RedisCluster cluster = found.cluster();
        if (orphans.isEmpty()) {
            return Optional.empty();
        }
        if (isDeleted(cluster, context.getClient())) {
            return Optional.of(new Outcome(Optional.of(WHILE_BLOCKED), Optional.empty()));
        }
        AdoptionRecord record = AdoptionRecord.of(found, clock.instant());
        String manager = context.getControllerConfiguration().fieldManager();
        for (HasMetadata object : orphans) {
            try {
                patch(object, AdoptionPatch.of(object, found, record, manager), context.getClient());
            } catch (KubernetesClientException e) {
                return failed(object, found, e);
            }
        }
        events.record(cluster, ClusterEvent.ADOPTED, "adopted the existing objects that had no owner");
        return Optional.of(Outcome.WAIT);
    }

    /** While a RedisCluster is deleted with {@code --cascade=orphan}, its cached version may not show the deletion yet. */
    private static boolean isDeleted(RedisCluster cluster, KubernetesClient client) {
        RedisCluster live = client.resources(RedisCluster.class)
                .inNamespace(cluster.getMetadata().getNamespace())
                .withName(cluster.getMetadata().getName())
                .get();
        return live == null
                || live.isMarkedForDeletion()
                || !live.getMetadata().getUid().equals(cluster.getMetadata().getUid());
    }

    private Optional<Outcome> failed(HasMetadata object, FoundObjects found, KubernetesClientException e) {
        if (e.getCode() == HttpURLConnection.HTTP_CONFLICT || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
            return Optional.of(Outcome.WAIT);
        }
        Outcome blocked = block(
                found.cluster(),
                "cannot adopt " + object.getKind() + " " + object.getMetadata().getName() + ", and will retry: "
                        + (ServerRefusal.is(e) ? ServerRefusal.advice(e) : Brief.quote(e.getMessage())));
        // Failovers must not depend on one object.
        return Optional.of(blocked).filter(any -> !found.isRunning());
    }

    private Outcome block(RedisCluster cluster, String message) {
        events.record(cluster, Ready.ADOPTION_BLOCKED.asEvent(), message);
        return new Outcome(
                Optional.of(WHILE_BLOCKED),
                Optional.of(AdoptionStatus.blocked(cluster, message, clock.instant()))
                        .filter(status -> !status.equals(cluster.getStatus())));
    }

    private boolean awaitsStatefulSet(FoundObjects found) {
        return found.redisSet().isEmpty()
                && !found.hasOwnConfiguration()
                && found.orphanedPods().findAny().isPresent()
                && Instant.parse(found.cluster().getMetadata().getCreationTimestamp())
                        .plus(STATEFUL_SET_DELAY)
                        .isAfter(clock.instant());
    }

    private Outcome proceed(FoundObjects found, KubernetesClient client) {
        RedisCluster cluster = found.cluster();
        String uid = cluster.getMetadata().getUid();
        PodIdentity identity = found.identity(Optional.ofNullable(ids.get(uid)));
        identity.applyTo(cluster);
        Optional<AdoptionRecord> record = AdoptionRecord.read(found);
        record.ifPresent(adoption -> voidRequests(adoption, found, client));
        if (found.hasOwnConfiguration()) {
            ids.put(uid, identity.id());
            record.ifPresent(adoption -> refreshMounts(adoption, found, client));
            return new Outcome(Optional.empty(), Optional.empty());
        }
        return new Outcome(
                Optional.empty(), record.flatMap(adoption -> AdoptionStatus.recalled(found, clock.instant())));
    }

    private void voidRequests(AdoptionRecord record, FoundObjects found, KubernetesClient client) {
        AdoptionRecord remaining = record.withRemainingRequests(found.cluster());
        if (!remaining.equals(record)) {
            annotate(found.configMap().orElseThrow(), AdoptionRecord.ANNOTATION, remaining.text(), client);
        }
        // Nobody removes the annotations after use, so they are reported only during the adoption.
        remaining.voided().keySet().stream()
                .filter(request -> request.equals(AdoptionRecord.PROMOTE) || !found.hasOwnConfiguration())
                .forEach(request -> events.record(
                        found.cluster(),
                        ClusterEvent.REQUEST_IGNORED,
                        request + " is ignored because it was set before this RedisCluster was restored or re-created;"
                                + " to repeat the request, remove it and set it again"));
        remaining.removeRequests(found.cluster());
    }

    /** The pods of a copy wait for the new ConfigMap. A change of a pod makes its kubelet refresh the volumes immediately. */
    private static void refreshMounts(AdoptionRecord record, FoundObjects found, KubernetesClient client) {
        Instant lastWithOldFiles = Instant.ofEpochSecond(record.at()).plus(STATEFUL_SET_DELAY.multipliedBy(2));
        String id = PodIdentity.of(found.cluster()).id();
        found.pods().stream()
                .filter(pod -> FoundObjects.id(pod.getSpec())
                        .filter(own -> !own.equals(id))
                        .isPresent())
                .filter(pod ->
                        !record.uid().equals(pod.getMetadata().getAnnotations().get(ADOPTED_BY)))
                .filter(pod ->
                        Instant.parse(pod.getMetadata().getCreationTimestamp()).isBefore(lastWithOldFiles))
                .forEach(pod -> annotate(pod, ADOPTED_BY, record.uid(), client));
    }

    /** The next reconciliation repeats a failed attempt. */
    private static void annotate(HasMetadata object, String name, String value, KubernetesClient client) {
        try {
            patch(object, AdoptionPatch.annotation(object, name, value), client);
        } catch (KubernetesClientException e) {
            LOG.debugf(
                    e,
                    "Will annotate %s %s again",
                    object.getKind(),
                    object.getMetadata().getName());
        }
    }

    private static void patch(HasMetadata object, String patch, KubernetesClient client) {
        client.resource(object).patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }
}
