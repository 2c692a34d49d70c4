package io.redtier.operator.rediscluster;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.ChartRights;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.RetainedVolumes.VolumeNote;
import io.redtier.testredis.Slow;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A RedisCluster is deleted and applied again with another spec, on the volumes that were kept. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
class RecreationIT {

    static final String SPEC = """
            mode: %s
            version: "7.0"
            replicas: %s
            memory: {maxMemory: 64Mi, policy: noeviction}
            persistence: {mode: %s, size: 100Mi}
            """;

    EmbeddedCluster kubernetes;

    @AfterEach
    void theOperatorDoesOnlyWhatItsChartGrants() {
        ChartRights.assertSufficient(kubernetes);
    }

    @Test
    void otherReplicasPersistenceAndModeStartWithAllData() {
        try (ClusterUnderTest shop = open("again", SPEC.formatted("Sentinel", 1, "AppendOnly"))) {
            shop.awaitHealthy();
            shop.write(20, 1);
            awaitNotes(shop, "Primary", 1);
            awaitNotes(shop, "Replica", 1);
            assertThat(shop.claims())
                    .allSatisfy(claim -> assertThat(claim.getMetadata().getLabels())
                            .containsKey(Labels.CLUSTER)
                            .doesNotContainKey(Labels.INSTANCE));
        }
        try (ClusterUnderTest shop = open("again", SPEC.formatted("Standalone", 0, "Snapshot"))) {
            shop.awaitHealthy();
            shop.awaitData(20);
            awaitNotes(shop, "Outdated", 1);
        }
    }

    @Test
    @Slow
    void volumesOfModeClusterWaitForThatMode() {
        String sharded = SPEC.formatted("Cluster", 0, "AppendOnly") + "cluster: {nodeTimeout: 2s}\nshards: ";
        WritingApp writes;
        try (ClusterUnderTest shop = open("store", sharded + 4)) {
            shop.awaitHealthy();
            writes = WritingApp.ofShards(shop);
            writes.write(300, 0);
            awaitNotes(shop, "Member", 4);
        }
        try (ClusterUnderTest shop = open("store", SPEC.formatted("Sentinel", 2, "AppendOnly"))) {
            shop.awaitCondition("ConfigurationApplied", "False", "VolumesOfAnotherMode");
            assertThat(shop.pods(Labels.REDIS)).isEmpty();
        }
        try (ClusterUnderTest shop = open("store", sharded.replace("AppendOnly", "Snapshot") + 3)) {
            shop.awaitHealthy();
            awaitPods(shop, 3);
            writes.awaitNothingLost();
        }
    }

    /** The way back to an operator that can't change the StatefulSet of a later one. */
    @Test
    @Slow
    void aStatefulSetThatIsRemovedWithoutItsPodsIsMadeAnewAndTakesThemOver() {
        try (ClusterUnderTest shop = open("orphans", SPEC.formatted("Sentinel", 1, "AppendOnly"))) {
            shop.awaitHealthy();
            shop.write(20, 1);
            List<String> before = uids(shop.pods(Labels.REDIS));
            Resource<StatefulSet> set =
                    shop.client().apps().statefulSets().inNamespace("orphans").withName("shop");
            String removed = set.get().getMetadata().getUid();

            set.withPropagationPolicy(DeletionPropagation.ORPHAN).delete();

            eventually("another one has the pods").untilAsserted(() -> {
                StatefulSet current = set.get();
                assertThat(current).isNotNull();
                String present = current.getMetadata().getUid();
                assertThat(present).isNotEqualTo(removed);
                assertThat(shop.pods(Labels.REDIS))
                        .hasSize(2)
                        .allMatch(pod -> pod.getMetadata().getOwnerReferences().stream()
                                .anyMatch(owner -> owner.getUid().equals(present)));
            });
            shop.awaitHealthy();
            shop.awaitData(20);
            assertThat(uids(shop.pods(Labels.REDIS))).isEqualTo(before);
        }
    }

    private static List<String> uids(List<Pod> pods) {
        return pods.stream().map(pod -> pod.getMetadata().getUid()).sorted().toList();
    }

    private ClusterUnderTest open(String namespace, String spec) {
        return new ClusterUnderTest(kubernetes, namespace, spec);
    }

    static void awaitPods(ClusterUnderTest shop, int count) {
        eventually(count + " nodes serve in " + shop.namespace())
                .untilAsserted(() -> assertThat(shop.status().getNodes())
                        .hasSize(count)
                        .allMatch(node -> Boolean.TRUE.equals(node.getReady())));
    }

    static void awaitNotes(ClusterUnderTest shop, String state, int count) {
        eventually(count + " volumes say that they hold: " + state).untilAsserted(() -> assertThat(shop.claims())
                .extracting(claim -> claim.getMetadata().getAnnotations())
                .filteredOn(notes -> notes != null
                        && notes.getOrDefault(VolumeNote.ANNOTATION, "").contains(" " + state + " "))
                .hasSize(count));
    }
}
