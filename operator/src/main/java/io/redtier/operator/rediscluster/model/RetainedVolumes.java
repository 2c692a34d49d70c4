package io.redtier.operator.rediscluster.model;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.RetainedVolumes.VolumeNote.State;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Retained volumes, which data pods have or will find, by ordinal: an earlier RedisCluster of the same name may have
 * left them. Those that say nothing of what they hold count like those that hold the newest data. Immutable; built by
 * pure functions.
 */
public record RetainedVolumes(List<KeptVolume> all) {

    /** @param note empty when nobody has written down what it holds */
    public record KeptVolume(PersistentVolumeClaim claim, int ordinal, Optional<VolumeNote> note) {

        boolean is(State state) {
            return note.filter(known -> known.state() == state).isPresent();
        }

        String name() {
            return claim.getMetadata().getName();
        }
    }

    public static RetainedVolumes of(RedisCluster cluster, Context<RedisCluster> context) {
        return of(cluster, context.getSecondaryResources(PersistentVolumeClaim.class));
    }

    public static RetainedVolumes of(RedisCluster cluster, Collection<PersistentVolumeClaim> claims) {
        if (!ClusterSpec.isPersistent(cluster)) {
            return new RetainedVolumes(List.of());
        }
        return new RetainedVolumes(claims.stream()
                .filter(claim -> claim.getMetadata().getDeletionTimestamp() == null)
                .filter(claim -> claim.getSpec().getVolumeName() != null)
                .flatMap(claim -> ordinal(cluster, claim).stream().map(ordinal -> volume(claim, ordinal)))
                .sorted(Comparator.comparing(KeptVolume::ordinal))
                .toList());
    }

    private static KeptVolume volume(PersistentVolumeClaim claim, int ordinal) {
        return new KeptVolume(
                claim,
                ordinal,
                Optional.ofNullable(claim.getMetadata().getAnnotations())
                        .flatMap(notes -> VolumeNote.parse(notes.get(VolumeNote.ANNOTATION))));
    }

    /** The pod that a claim is for; empty when it is for none of this RedisCluster. */
    public static Optional<Integer> ordinal(RedisCluster cluster, PersistentVolumeClaim claim) {
        String prefix = ClusterNames.claim(cluster, "");
        return Optional.of(claim.getMetadata().getName())
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .filter(rest -> rest.matches("\\d{1,4}"))
                .map(Integer::valueOf);
    }

    /** Returns whether a claim was created for a pod of this RedisCluster, and not by an earlier one or by a user. */
    public static boolean isCreatedBy(RedisCluster cluster, PersistentVolumeClaim claim) {
        return ordinal(cluster, claim).isPresent()
                && isMadeForPods(cluster, claim)
                && !Instant.parse(claim.getMetadata().getCreationTimestamp())
                        .isBefore(Instant.parse(cluster.getMetadata().getCreationTimestamp()));
    }

    /** Returns whether a claim comes from the template of a StatefulSet, and not from a user who supplies data. */
    public static boolean isMadeForPods(RedisCluster cluster, PersistentVolumeClaim claim) {
        return claim.getMetadata().getLabels() != null
                && cluster.getMetadata()
                        .getName()
                        .equals(claim.getMetadata().getLabels().get(Labels.CLUSTER))
                && claim.getSpec().getDataSource() == null
                && claim.getSpec().getDataSourceRef() == null;
    }

    /** How many pods it takes to see all data; 0 when there is none. */
    public int pods() {
        // A replica is noted as soon as it has copied all: one that never was has nothing that others lack.
        boolean noted = all.stream().anyMatch(volume -> volume.is(State.Primary));
        return all.stream()
                .filter(volume ->
                        !volume.is(State.Outdated) && !(noted && volume.note().isEmpty()))
                .mapToInt(volume -> volume.ordinal() + 1)
                .max()
                .orElse(0);
    }

    /**
     * {@code cluster} for plans before it has a primary: with the last one on these volumes, and without the pods that
     * would find outdated data. They are added when there is a primary to copy.
     */
    public RedisCluster withLastPrimary(RedisCluster cluster) {
        if (ClusterSpec.isSharded(cluster)
                || all.isEmpty()
                || ClusterPods.lastPrimary(cluster.getStatus()).isPresent()) {
            return cluster;
        }
        RedisCluster recalled = Serialization.clone(cluster);
        if (recalled.getStatus() == null) {
            recalled.setStatus(new RedisClusterStatus());
        }
        all.stream()
                .filter(volume -> volume.is(State.Primary))
                .max(Comparator.comparing(volume -> volume.note().orElseThrow().since()))
                .ifPresent(volume ->
                        recalled.getStatus().setLastPrimary(ClusterNames.primary(cluster) + "-" + volume.ordinal()));
        boolean findsOutdated = all.stream()
                .anyMatch(volume -> volume.is(State.Outdated)
                        && volume.ordinal() >= pods()
                        && volume.ordinal() < ClusterSpec.dataPods(cluster));
        if (pods() > 0 && findsOutdated) {
            recalled.getSpec().setReplicas(pods() - 1);
        }
        return recalled;
    }

    /**
     * What keeps a new RedisCluster from being started on these volumes: nodes of mode Cluster hold a part of the keys,
     * others all.
     */
    public Optional<BlockingError> otherMode(RedisCluster cluster) {
        List<KeptVolume> others = all.stream()
                .filter(volume -> volume.note()
                        .filter(note -> (note.mode() == Mode.Cluster) != ClusterSpec.isSharded(cluster))
                        .isPresent())
                .toList();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        String name = cluster.getMetadata().getName();
        String namespace = cluster.getMetadata().getNamespace();
        Mode held = others.get(0).note().orElseThrow().mode();
        return Optional.of(new BlockingError(
                ConfigurationApplied.VOLUMES_OF_ANOTHER_MODE,
                "the volumes retained from a previous RedisCluster " + name + " hold data in " + held + " mode, which "
                        + cluster.getSpec().getMode() + " mode cannot read: "
                        + others.stream().map(KeptVolume::name).collect(Listing.names())
                        + ". No pods are started, and the volumes are unchanged."
                        + " To keep the data: kubectl delete rdc " + name + " -n " + namespace
                        + ", and apply it with mode: " + held
                        + ". Only if you no longer need the data: kubectl delete pvc -n " + namespace + " -l "
                        + Labels.CLUSTER + "=" + name));
    }

    /**
     * What the volume of a data pod holds, written down at its PersistentVolumeClaim, which outlives the RedisCluster.
     * Immutable.
     *
     * @param mode of the RedisCluster that wrote to it
     * @param since when this became so
     */
    public record VolumeNote(Mode mode, State state, Instant since) {

        /** On a PersistentVolumeClaim: mode, state and time, such as {@code Sentinel Primary 2026-12-20T13:40:00Z}. */
        public static final String ANNOTATION = "redtier.io/holds";

        public enum State {
            /** All data, as the one that took writes last. */
            Primary,
            /** All data, copied from the primary. */
            Replica,
            /** A part of the data: the mode is Cluster. */
            Member,
            /** What was there when a scale-in removed the pod. */
            Outdated
        }

        static Optional<VolumeNote> parse(String text) {
            String[] words = text == null ? new String[0] : text.split(" ");
            if (words.length != 3) {
                return Optional.empty();
            }
            try {
                return Stream.of(State.values())
                        .filter(state -> state.name().equals(words[1]))
                        .findFirst()
                        .map(state -> new VolumeNote(Mode.valueOf(words[0]), state, Instant.parse(words[2])));
            } catch (IllegalArgumentException | DateTimeParseException e) {
                return Optional.empty(); // of a later version, or written by hand
            }
        }

        public String text() {
            return mode + " " + state + " " + since;
        }

        public boolean says(Mode otherMode, State otherState) {
            return mode == otherMode && state == otherState;
        }
    }
}
