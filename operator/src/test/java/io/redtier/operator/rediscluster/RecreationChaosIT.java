package io.redtier.operator.rediscluster;

import static io.redtier.operator.rediscluster.RecreationIT.SPEC;
import static io.redtier.operator.rediscluster.RecreationIT.awaitNotes;
import static io.redtier.operator.rediscluster.RecreationIT.awaitPods;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.operator.EmbeddedClusterResource;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.model.RetainedVolumes.VolumeNote;
import io.redtier.testredis.Slow;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Volumes that say nothing, or something old, of what they hold. */
@QuarkusTest
@QuarkusTestResource(EmbeddedClusterResource.class)
@Slow
class RecreationChaosIT {

    EmbeddedCluster kubernetes;

    /**
     * The volumes of earlier versions say nothing, and their claims have the label by which Argo CD 2 would remove
     * them.
     */
    @ParameterizedTest
    @ValueSource(strings = {"Sentinel", "Cluster"})
    void volumesOfEarlierVersionsAreOpenedWhole(String mode) {
        String namespace = "old-" + mode.toLowerCase(Locale.ROOT);
        String more = mode.equals("Cluster") ? "shards: 3\n" : "";
        WritingApp writes = null;
        try (ClusterUnderTest shop = open(namespace, SPEC.formatted(mode, 2, "AppendOnly") + more)) {
            shop.awaitHealthy();
            if (mode.equals("Cluster")) {
                writes = WritingApp.ofShards(shop);
                writes.write(300, 2);
            } else {
                shop.write(20, 2);
            }
        }
        forget(namespace);
        String other = mode.equals("Cluster")
                ? SPEC.formatted("Sentinel", 2, "AppendOnly")
                : SPEC.formatted("Cluster", 0, "AppendOnly") + "shards: 3\n";
        try (ClusterUnderTest shop = open(namespace, other)) {
            shop.awaitCondition("ConfigurationApplied", "False", "PodsFailing");
            assertThat(shop.condition("ConfigurationApplied").orElseThrow().getMessage())
                    .contains("this volume holds data of mode", "Nothing was changed");
        }
        try (ClusterUnderTest shop = open(namespace, SPEC.formatted(mode, 1, "Snapshot") + more)) {
            shop.awaitHealthy();
            if (writes != null) {
                awaitPods(shop, 6);
                writes.awaitNothingLost();
            } else {
                awaitPods(shop, 2);
                shop.awaitData(20);
            }
            assertThat(shop.claims())
                    .allSatisfy(
                            claim -> assertThat(claim.getMetadata().getLabels()).doesNotContainKey(Labels.INSTANCE));
        }
    }

    private void forget(String namespace) {
        kubernetes
                .client()
                .persistentVolumeClaims()
                .inNamespace(namespace)
                .resources()
                .forEach(claim -> claim.edit(latest -> {
                    latest.getMetadata().getAnnotations().remove(VolumeNote.ANNOTATION);
                    latest.getMetadata().getLabels().put(Labels.INSTANCE, "shop");
                    return latest;
                }));
    }

    @Test
    void whatAScaleInLeftBehindNeitherWinsNorBlocks() {
        try (ClusterUnderTest shop = open("left", SPEC.formatted("Sentinel", 2, "AppendOnly"))) {
            shop.awaitHealthy();
            shop.write(500, 2);
            shop.apply(SPEC.formatted("Sentinel", 1, "AppendOnly"));
            awaitNotes(shop, "Outdated", 1);
            try (Jedis jedis = shop.connect("shop")) {
                jedis.flushAll();
            }
            shop.write(20, 1);
        }
        try (ClusterUnderTest shop = open("left", SPEC.formatted("Sentinel", 2, "AppendOnly"))) {
            shop.awaitHealthy();
            awaitPods(shop, 3);
            shop.awaitData(20);
            try (Jedis jedis = shop.connect("shop")) {
                assertThat(jedis.dbSize()).isEqualTo(20);
            }
        }
    }

    @Test
    void theDataOfTheLastPrimaryMovesToThePodThatStays() {
        try (ClusterUnderTest shop = open("moves", SPEC.formatted("Sentinel", 2, "AppendOnly"))) {
            shop.awaitHealthy();
            String first = shop.status().getCurrentPrimary();
            shop.client().pods().inNamespace(shop.namespace()).withName(first).delete();
            eventually("another pod leads")
                    .until(() -> shop.status().getCurrentPrimary(), now -> now != null && !now.equals(first));
            shop.write(20, 2);
            awaitNotes(shop, "Primary", 1);
            awaitNotes(shop, "Replica", 2);
        }
        try (ClusterUnderTest shop = open("moves", SPEC.formatted("Standalone", 0, "Snapshot"))) {
            shop.awaitHealthy();
            assertThat(shop.status().getCurrentPrimary()).isEqualTo("shop-0");
            shop.awaitData(20);
            shop.write(40, 0);
            awaitNotes(shop, "Outdated", 2);
        }
        try (ClusterUnderTest shop = open("moves", SPEC.formatted("Sentinel", 1, "AppendOnly"))) {
            awaitPods(shop, 2);
            shop.awaitData(40);
        }
    }

    private ClusterUnderTest open(String namespace, String spec) {
        return new ClusterUnderTest(kubernetes, namespace, spec);
    }
}
