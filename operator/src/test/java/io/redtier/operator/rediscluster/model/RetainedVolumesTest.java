package io.redtier.operator.rediscluster.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.RetainedVolumes.VolumeNote;
import io.redtier.operator.rediscluster.model.RetainedVolumes.VolumeNote.State;
import io.redtier.operator.rediscluster.storage.VolumeAnnotations;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RetainedVolumesTest {

    private static final Instant THEN = Instant.parse("2026-12-20T12:00:00Z");

    private final RedisCluster cluster = Specs.persistent(); // wants three pods

    @Test
    void asManyPodsStartAsThereAreVolumesWithDataThatCounts() {
        assertThat(kept().pods()).isZero();
        assertThat(kept(replica(0), replica(1), primary(2, THEN), outdated(3), outdated(4))
                        .pods())
                .isEqualTo(3);
        assertThat(kept(claim(0, null), claim(4, null)).pods())
                .as("those that say nothing count")
                .isEqualTo(5);
        assertThat(kept(primary(0, THEN), replica(1), claim(2, null)).pods())
                .as("a replica that never was in sync")
                .isEqualTo(2);
    }

    @Test
    void volumesOfOthersAndClaimsWithoutAVolumeSayNothing() {
        PersistentVolumeClaim unbound = claim(3, null);
        unbound.getSpec().setVolumeName(null);
        PersistentVolumeClaim leaving = claim(4, null);
        leaving.getMetadata().setDeletionTimestamp("2026-12-20T12:00:00Z");
        PersistentVolumeClaim other = claim(5, null);
        other.getMetadata().setName("data-shop-0-5");

        assertThat(kept(claim(0, null), unbound, leaving, other).all()).hasSize(1);
        cluster.getSpec().getPersistence().setMode(PersistenceMode.None);
        assertThat(kept(claim(0, null)).all()).isEmpty();
    }

    @Test
    void whoLedLastIsRememberedUntilThereIsAPrimary() {
        RetainedVolumes kept = kept(primary(0, THEN), replica(1), primary(2, THEN.plusSeconds(1)));

        assertThat(kept.withLastPrimary(cluster).getStatus().getLastPrimary()).isEqualTo("shop-2");

        cluster.setStatus(new RedisClusterStatus());
        cluster.getStatus().setLastPrimary("shop-1");
        assertThat(kept.withLastPrimary(cluster)).isSameAs(cluster);
    }

    @Test
    void podsThatWouldFindOutdatedDataComeWhenThereIsAPrimary() {
        RetainedVolumes kept = kept(primary(0, THEN), replica(1), outdated(2));

        assertThat(kept.withLastPrimary(cluster).getSpec().getReplicas()).isEqualTo(1);
        assertThat(kept(primary(0, THEN), replica(1))
                        .withLastPrimary(cluster)
                        .getSpec()
                        .getReplicas())
                .as("a new pod holds nothing, and nobody has to wait for it")
                .isEqualTo(2);
    }

    @Test
    void dataOfAnotherModeIsNamedWithWhatCanBeDone() {
        RetainedVolumes kept =
                kept(claim(0, note(Mode.Cluster, State.Member)), claim(1, note(Mode.Cluster, State.Member)));

        String message = kept.otherMode(cluster).orElseThrow().message();
        assertThat(message)
                .contains(
                        "data-shop-0, data-shop-1",
                        "mode: Cluster",
                        "kubectl delete pvc -n shop -l redtier.io/cluster=shop");
        assertThat(message)
                .as("the remedy that keeps the data comes first")
                .containsSubsequence(
                        "apply it with mode: Cluster", "Only if you no longer need the data", "delete pvc");
        assertThat(kept.otherMode(persistent(Specs.sharded()))).isEmpty();
        assertThat(kept(replica(0)).otherMode(persistent(Specs.standalone()))).isEmpty();
        assertThat(kept(replica(0)).otherMode(persistent(Specs.sharded()))).isPresent();
        assertThat(kept(claim(0, null)).otherMode(cluster)).isEmpty();
    }

    private static RedisCluster persistent(RedisCluster other) {
        other.getSpec().setPersistence(Specs.persistent().getSpec().getPersistence());
        return other;
    }

    @Test
    void claimsLoseTheLabelByWhichArgoCdWouldRemoveThem() {
        assertThat(change(claim(0, note(Mode.Sentinel, State.Primary)), State.Primary))
                .isEmpty();

        PersistentVolumeClaim labelled = claim(0, note(Mode.Sentinel, State.Primary));
        labelled.getMetadata().setLabels(Labels.of("shop", Labels.REDIS));
        Map<String, Object> removed = new HashMap<>();
        removed.put("app.kubernetes.io/instance", null);
        assertThat(change(labelled, State.Primary)).isEqualTo(Map.of("labels", removed));

        labelled.getMetadata().getLabels().put("app.kubernetes.io/instance", "set by somebody else");
        assertThat(change(labelled, State.Primary)).isEmpty();
    }

    @Test
    void whileNobodyLeadsItStaysWrittenDownWhoDidLast() {
        assertThat(VolumeAnnotations.role(cluster, Set.of("shop-1"), "shop-1")).contains(State.Primary);
        assertThat(VolumeAnnotations.role(cluster, Set.of("shop-1"), "shop-0")).contains(State.Replica);
        assertThat(VolumeAnnotations.role(cluster, Set.of(), "shop-1")).isEmpty();
        assertThat(VolumeAnnotations.role(Specs.sharded(), Set.of(), "shop-1")).contains(State.Member);
    }

    @Test
    void onlyWhatHasChangedIsWrittenDown() {
        PersistentVolumeClaim claim = claim(0, note(Mode.Sentinel, State.Primary));

        assertThat(VolumeAnnotations.change(cluster, kept(claim).all().get(0), Optional.empty(), THEN))
                .as("a pod that is not ready")
                .isEmpty();
        assertThat(change(claim, State.Replica))
                .isEqualTo(
                        Map.of("annotations", Map.of("redtier.io/holds", "Sentinel Replica " + THEN.plusSeconds(5))));
        assertThat(VolumeNote.parse("Sentinel Replica now")).isEmpty();
        assertThat(VolumeNote.parse("Ring Replica " + THEN)).isEmpty();
    }

    private Map<String, Object> change(PersistentVolumeClaim claim, State state) {
        return VolumeAnnotations.change(cluster, kept(claim).all().get(0), Optional.of(state), THEN.plusSeconds(5));
    }

    private RetainedVolumes kept(PersistentVolumeClaim... claims) {
        return RetainedVolumes.of(cluster, List.of(claims));
    }

    private static PersistentVolumeClaim replica(int ordinal) {
        return claim(ordinal, note(Mode.Sentinel, State.Replica));
    }

    private static PersistentVolumeClaim outdated(int ordinal) {
        return claim(ordinal, note(Mode.Sentinel, State.Outdated));
    }

    private static PersistentVolumeClaim primary(int ordinal, Instant since) {
        return claim(ordinal, new VolumeNote(Mode.Sentinel, State.Primary, since));
    }

    private static VolumeNote note(Mode mode, State state) {
        return new VolumeNote(mode, state, THEN);
    }

    private static PersistentVolumeClaim claim(int ordinal, VolumeNote note) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName("data-shop-" + ordinal)
                .withLabels(Labels.ofKept("shop", Labels.REDIS))
                .withAnnotations(
                        Stream.ofNullable(note).collect(Collectors.toMap(n -> VolumeNote.ANNOTATION, VolumeNote::text)))
                .endMetadata()
                .withNewSpec()
                .withVolumeName("pv-" + ordinal)
                .endSpec()
                .build();
    }
}
