package io.redtier.operator.rediscluster.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SourceSpec;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AdoptionRecordTest {

    private static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");

    private final EarlierObjects objects = EarlierObjects.of(Specs.sentinel());

    @Test
    void aRestoredApprovalIsVoidUntilItIsSetAgain() {
        AdoptionRecord adopted = AdoptionRecord.of(objects.foundBy(approving("restored")), NOW);
        objects.configMap().getMetadata().getAnnotations().put(AdoptionRecord.ANNOTATION, adopted.text());
        AdoptionRecord stored =
                AdoptionRecord.read(objects.foundBy(approving("restored"))).orElseThrow();

        assertThat(approvalInEffect(stored, "restored")).isEmpty();
        assertThat(approvalInEffect(stored, "new")).isEqualTo("new");
        assertThat(approvalInEffect(stored.withRemainingRequests(objects.successor("shop")), "restored"))
                .isEqualTo("restored");
    }

    @Test
    void ignoresAnUnreadableRecord() {
        objects.configMap().getMetadata().getAnnotations().put(AdoptionRecord.ANNOTATION, "{edited");

        assertThat(AdoptionRecord.read(objects.foundBy(objects.successor("shop"))))
                .isEmpty();
    }

    @Test
    void aRestoredPromotionIsVoidUnlessItHasHappened() {
        RedisCluster pending = promoting();
        RedisCluster promoted = promoting();

        AdoptionRecord.of(found(pending, sourceRecord(Map.of("started-at", "then"))), NOW)
                .removeRequests(pending);
        AdoptionRecord.of(found(promoted, sourceRecord(Map.of("promoted-at", "then"))), NOW)
                .removeRequests(promoted);

        assertThat(pending.getSpec().getSource().getPromote()).isNull();
        assertThat(promoted.getSpec().getSource().getPromote()).isNotNull();
    }

    @Test
    void aCopyUsesNeitherTheRelayNorTheCutOverOfItsOriginal() {
        ConfigMap record = sourceRecord(Map.of("relay-address", "10.0.0.1", "cut-over-started-at", "then"));
        FoundObjects found = found(promoting(), record);

        assertThat(AdoptionPatch.of(record, found, AdoptionRecord.of(found, NOW), "manager"))
                .contains("\"relay-address\":\"10.0.0.2\"", "\"cut-over-started-at\":null");
    }

    private RedisCluster approving(String id) {
        RedisCluster cluster = objects.successor("shop");
        cluster.getMetadata().getAnnotations().put(ClusterSpec.APPROVE, id);
        return cluster;
    }

    private String approvalInEffect(AdoptionRecord record, String id) {
        RedisCluster cluster = approving(id);
        record.removeRequests(cluster);
        return ClusterSpec.approved(cluster);
    }

    private RedisCluster promoting() {
        RedisCluster cluster = objects.successor("staging");
        cluster.getSpec()
                .setSource(Serialization.unmarshal(
                        "{\"externalRedis\": \"old\", \"promote\": \"StopWrites\"}", SourceSpec.class));
        return cluster;
    }

    private FoundObjects found(RedisCluster cluster, ConfigMap sourceRecord) {
        Service relay = new ServiceBuilder()
                .withNewMetadata()
                .withName("shop-relay")
                .endMetadata()
                .withNewSpec()
                .withClusterIP("10.0.0.2")
                .endSpec()
                .build();
        return new FoundObjects(cluster, List.of(objects.configMap(), sourceRecord, relay), List.of());
    }

    private static ConfigMap sourceRecord(Map<String, String> entries) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withName("shop-source")
                .endMetadata()
                .withData(entries)
                .build();
    }
}
