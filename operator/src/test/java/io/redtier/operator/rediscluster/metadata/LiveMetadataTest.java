package io.redtier.operator.rediscluster.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.CommonMetadata;
import io.redtier.crds.rediscluster.PodTemplate;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.podtemplate.Consent;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LiveMetadataTest {

    private static final String EVICTABLE = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";

    private final RedisCluster cluster = Specs.sentinel();

    @Test
    void podCreatedFromTheCurrentSpecNeedsNoPatch() {
        assertThat(LiveMetadata.patch(cluster, pod(Labels.REDIS))).isEmpty();
        common("labels: {team: shop}\nannotations: {owner: a}");
        assertThat(LiveMetadata.patch(cluster, pod(Labels.REDIS))).isEmpty();
    }

    @Test
    void removesOnlyTheKeysThatItAdded() {
        common("labels: {team: shop, tier: gold}\nannotations: {owner: a}");
        Pod pod = pod(Labels.REDIS);
        pod.getMetadata().getLabels().put("foreign", "x");
        common("labels: {team: search}");

        Map<String, Map<String, String>> patch = LiveMetadata.patch(cluster, pod);

        assertThat(patch.get("labels"))
                .hasSize(2)
                .containsEntry("team", "search")
                .containsEntry("tier", null);
        assertThat(patch.get("annotations"))
                .hasSize(3)
                .containsEntry("owner", null)
                .containsEntry("redtier.io/added-labels", "team")
                .containsEntry("redtier.io/added-annotations", null);
    }

    @Test
    void leavesTheKeysOfThePodTemplateAlone() {
        common("labels: {team: shop}");
        Pod pod = pod(Labels.REDIS);
        common("labels: {team: search}");
        cluster.getSpec()
                .setPodTemplate(Serialization.unmarshal("metadata: {labels: {team: mine}}", PodTemplate.class));

        assertThat(LiveMetadata.patch(cluster, pod)).doesNotContainKey("labels");
    }

    @Test
    void claimsGetNothingThatMakesArgoCdPruneThem() {
        common(
                "labels: {team: shop, argocd.argoproj.io/instance: a}\nannotations: {argocd.argoproj.io/tracking-id: a}");

        assertThat(LiveMetadata.patch(
                        cluster,
                        new PersistentVolumeClaimBuilder()
                                .withNewMetadata()
                                .withName("data-shop-0")
                                .endMetadata()
                                .build()))
                .isEqualTo(Map.of(
                        "labels", Map.of("team", "shop"), "annotations", Map.of("redtier.io/added-labels", "team")));
    }

    @Test
    void clusterAutoscalerMayEvictOnlyPodsWithoutDataAtStake() {
        assertThat(LiveMetadata.patch(cluster, pod(Labels.SENTINEL)).get("annotations"))
                .containsEntry(EVICTABLE, "run");
        assertThat(LiveMetadata.patch(cluster, pod(Labels.REDIS)))
                .as("data in memory only")
                .isEmpty();

        RedisCluster persistent = Specs.persistent();
        assertThat(LiveMetadata.patch(persistent, pod(Labels.REDIS)).get("annotations"))
                .containsEntry(EVICTABLE, "run");
        persistent.getSpec().setReplicas(0);
        assertThat(LiveMetadata.patch(persistent, pod(Labels.REDIS)))
                .as("the only copy")
                .isEmpty();
    }

    @Test
    void commonLabelsMustNotAttractTheTrafficOfAnotherService() {
        common("labels: {app: catalog}");

        assertThat(Consent.objection(
                        new ServiceBuilder()
                                .withNewMetadata()
                                .withName("catalog")
                                .endMetadata()
                                .withNewSpec()
                                .withSelector(Map.of("app", "catalog"))
                                .endSpec()
                                .build(),
                        cluster))
                .hasValueSatisfying(
                        objection -> assertThat(objection).contains("spec.commonMetadata", "Service catalog"));
    }

    private void common(String yaml) {
        cluster.getSpec().setCommonMetadata(Serialization.unmarshal(yaml, CommonMetadata.class));
    }

    private Pod pod(String component) {
        ObjectMeta own = new ObjectMetaBuilder()
                .withName("shop-0")
                .withLabels(Labels.of("shop", component))
                .build();
        return new PodBuilder()
                .withMetadata(AddedMetadata.of(cluster).addTo(own))
                .build();
    }
}
