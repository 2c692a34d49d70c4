package io.redtier.operator.rediscluster.storage;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.RetainedVolumes;
import io.redtier.operator.rediscluster.model.RetainedVolumes.KeptVolume;
import io.redtier.operator.rediscluster.model.RetainedVolumes.VolumeNote;
import io.redtier.operator.rediscluster.model.RetainedVolumes.VolumeNote.State;
import io.redtier.operator.rediscluster.resources.Informers;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.logging.Logger;

/**
 * Notes at the PersistentVolumeClaims of data pods what their volumes hold, for the next RedisCluster of that name.
 * Thread-safe.
 */
public final class VolumeAnnotations {

    private static final Logger LOG = Logger.getLogger(VolumeAnnotations.class);

    private final Clock clock;
    private final AtomicBoolean sweeping = new AtomicBoolean();

    public VolumeAnnotations(Clock clock) {
        this.clock = clock;
    }

    /** Writes what has changed. */
    public void update(RedisCluster cluster, ClusterPods pods, Set<String> primaries, Context<RedisCluster> context) {
        if (!sweeping.getAndSet(true)) {
            protectClaimsWithoutCluster(context);
        }
        Optional<Integer> replicas =
                ClusterPods.owned(cluster, context.getSecondaryResources(StatefulSet.class)).stream()
                        .filter(set -> set.getMetadata().getName().equals(ClusterNames.primary(cluster)))
                        .map(set -> set.getSpec().getReplicas())
                        .filter(Objects::nonNull)
                        .filter(count -> count > 0) // by hand; what the last pods held is not outdated
                        .findFirst();
        // While persistence is being added, a claim may be unused, or hold the data of an earlier RedisCluster.
        if (replicas.isEmpty() || ClusterSpec.isAddingPersistence(cluster)) {
            return;
        }
        RetainedVolumes volumes =
                RetainedVolumes.of(cluster, context.getSecondaryResources(PersistentVolumeClaim.class));
        for (KeptVolume volume : volumes.all()) {
            Map<String, Object> change =
                    change(cluster, volume, replicas.get(), pods.ready(), primaries, clock.instant());
            if (!change.isEmpty()) {
                write(volume.claim(), change, context.getClient());
            }
        }
    }

    /**
     * Once in the life of an operator: nobody is told of claims whose RedisCluster was deleted under an earlier
     * version.
     */
    private static void protectClaimsWithoutCluster(Context<RedisCluster> context) {
        if (context.eventSourceRetriever().getEventSourceFor(PersistentVolumeClaim.class, Informers.CLAIMS)
                instanceof InformerEventSource<PersistentVolumeClaim, ?> claims) {
            claims.list(claim -> hasLabelOfApplication(claim.getMetadata()))
                    .forEach(claim -> write(claim, Map.of("labels", withoutInstance()), context.getClient()));
        }
    }

    /** Somebody else may have set it to another value, and knows why. */
    private static boolean hasLabelOfApplication(ObjectMeta metadata) {
        Map<String, String> labels = metadata.getLabels();
        return labels != null
                && labels.containsKey(Labels.INSTANCE)
                && labels.get(Labels.INSTANCE).equals(labels.get(Labels.CLUSTER));
    }

    private static Map<String, Object> withoutInstance() {
        Map<String, Object> removed = new HashMap<>();
        removed.put(Labels.INSTANCE, null);
        return removed;
    }

    /**
     * What is to be changed in the metadata of a claim.
     *
     * @param replicas how many data pods there are to be
     * @param ready names of the pods that are ready
     */
    public static Map<String, Object> change(
            RedisCluster cluster,
            KeptVolume volume,
            int replicas,
            Set<String> ready,
            Set<String> primaries,
            Instant now) {
        String pod = ClusterNames.primary(cluster) + "-" + volume.ordinal();
        Optional<State> state = volume.ordinal() >= replicas
                ? Optional.of(State.Outdated)
                : !ready.contains(pod) ? Optional.empty() : role(cluster, primaries, pod);
        return change(cluster, volume, state, now.truncatedTo(ChronoUnit.SECONDS));
    }

    /** Empty while no primary is known: the note about the last one has to stay. */
    public static Optional<State> role(RedisCluster cluster, Set<String> primaries, String pod) {
        if (ClusterSpec.isSharded(cluster)) {
            return Optional.of(State.Member);
        }
        return primaries.isEmpty()
                ? Optional.empty()
                : Optional.of(primaries.contains(pod) ? State.Primary : State.Replica);
    }

    /**
     * What is to be changed in the metadata of a claim; empty when nothing is. Earlier versions gave claims the label
     * by which Argo CD 2 knows what belongs to an application: one of the same name would remove them, for nobody owns
     * them.
     *
     * @param state what the volume holds; empty while that can't be said
     */
    public static Map<String, Object> change(
            RedisCluster cluster, KeptVolume volume, Optional<State> state, Instant now) {
        Map<String, Object> change = new HashMap<>();
        if (hasLabelOfApplication(volume.claim().getMetadata())) {
            change.put("labels", withoutInstance());
        }
        state.filter(known -> volume.note()
                        .filter(note -> note.says(cluster.getSpec().getMode(), known))
                        .isEmpty())
                .ifPresent(known -> change.put(
                        "annotations",
                        Map.of(
                                VolumeNote.ANNOTATION,
                                new VolumeNote(cluster.getSpec().getMode(), known, now).text())));
        return change;
    }

    /** What can't be written now is written at the next look; nothing else may wait for it. */
    private static void write(PersistentVolumeClaim claim, Map<String, Object> change, KubernetesClient client) {
        try {
            client.persistentVolumeClaims()
                    .inNamespace(claim.getMetadata().getNamespace())
                    .withName(claim.getMetadata().getName())
                    .patch(PatchContext.of(PatchType.JSON_MERGE), Serialization.asJson(Map.of("metadata", change)));
        } catch (KubernetesClientException e) {
            LOG.warnf(
                    "Cannot annotate the volume of %s with the state of its data: %s",
                    claim.getMetadata().getName(), e.getMessage());
        }
    }
}
