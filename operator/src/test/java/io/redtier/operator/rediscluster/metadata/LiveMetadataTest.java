package io.redtier.operator.rediscluster.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.AutoRecoverySpec;
import io.redtier.crds.rediscluster.CommonMetadata;
import io.redtier.crds.rediscluster.DisruptionBudgetMode;
import io.redtier.crds.rediscluster.PodTemplate;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.podtemplate.Consent;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LiveMetadataTest {

    private static final String EVICTABLE = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";

    private static final String PROTECTED = "karpenter.sh/do-not-disrupt";

    private final RedisCluster cluster = Specs.sentinel();

    @Test
    void podCreatedFromTheCurrentSpecNeedsNoPatch() {
        podAnnotations(cluster, EVICTABLE + ": 'run,data'");
        assertThat(LiveMetadata.patch(cluster, pod(Labels.REDIS))).isEmpty();
        common("labels: {team: shop}\nannotations: {owner: a}");
        assertThat(LiveMetadata.patch(cluster, pod(Labels.REDIS))).isEmpty();
    }

    @Test
    void removesOnlyTheKeysThatItAdded() {
        podAnnotations(cluster, EVICTABLE + ": 'run,data'");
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
        assertThat(annotations(cluster, pod(Labels.REDIS)))
                .as("data in memory only")
                .doesNotContainKey(EVICTABLE);

        RedisCluster persistent = Specs.persistent();
        assertThat(LiveMetadata.patch(persistent, pod(Labels.REDIS)).get("annotations"))
                .containsEntry(EVICTABLE, "run");
        persistent.getSpec().setReplicas(0);
        assertThat(annotations(persistent, pod(Labels.REDIS)))
                .as("the only copy")
                .doesNotContainKey(EVICTABLE);
    }

    @Test
    void karpenterMayDisruptOnlyPodsWithoutDataAtStake() {
        assertThat(annotations(cluster, pod(Labels.SENTINEL))).doesNotContainKey(PROTECTED);
        assertThat(annotations(cluster, pod(Labels.REDIS)))
                .as("data in memory only")
                .containsEntry(PROTECTED, "true");

        RedisCluster persistent = Specs.persistent();
        assertThat(annotations(persistent, pod(Labels.REDIS))).doesNotContainKey(PROTECTED);
        persistent.getSpec().setReplicas(0);
        assertThat(annotations(persistent, pod(Labels.REDIS)))
                .as("the only copy")
                .containsEntry(PROTECTED, "true");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | safe-to-evict-local-volumes | run,data | true
            false | safe-to-evict-local-volumes | data,mine,run | true
            false | safe-to-evict-local-volumes | run | false
            false | safe-to-evict-local-volumes | data | false
            true | safe-to-evict-local-volumes | run | true
            false | safe-to-evict | true | true
            false | safe-to-evict | false | false
            """)
    void theSettingOfTheClusterAutoscalerReleasesAPodToKarpenter(
            boolean persistent, String key, String value, boolean released) {
        RedisCluster only = persistent ? Specs.persistent() : cluster;
        only.getSpec().setReplicas(0);
        Pod pod = pod(Labels.REDIS);
        pod.getMetadata().setAnnotations(annotations(only, pod));
        podAnnotations(only, "cluster-autoscaler.kubernetes.io/" + key + ": '" + value + "'");

        assertThat(pod.getMetadata().getAnnotations()).containsKey(PROTECTED);
        assertThat(annotations(only, pod).containsKey(PROTECTED)).isEqualTo(!released);
    }

    @Test
    void autoRecoveryReleasesRunningPodsThatHaveReplicasAndBudgets() {
        Pod pod = pod(Labels.REDIS);
        Map<String, String> guarded = annotations(cluster, pod);
        pod.getMetadata().setAnnotations(guarded);
        enableAutoRecovery();
        pod.getMetadata().setAnnotations(annotations(cluster, pod));
        assertThat(pod.getMetadata().getAnnotations())
                .containsEntry(EVICTABLE, "run,data")
                .doesNotContainKey(PROTECTED);

        cluster.getSpec().setReplicas(0);
        assertThat(annotations(cluster, pod)).isEqualTo(guarded);
        cluster.getSpec().setReplicas(1);
        cluster.getSpec().getPodDisruptionBudget().setMode(DisruptionBudgetMode.None);
        assertThat(annotations(cluster, pod)).isEqualTo(guarded);
    }

    @ParameterizedTest
    @ValueSource(strings = {EVICTABLE + ": run", "cluster-autoscaler.kubernetes.io/safe-to-evict: 'false'"})
    void theUsersProtectionWinsOverAutoRecovery(String entry) {
        enableAutoRecovery();
        common("annotations: {" + entry + "}");
        assertThat(annotations(cluster, pod(Labels.REDIS)))
                .containsKey(PROTECTED)
                .doesNotContainValue("run,data");

        common("{}");
        podAnnotations(cluster, entry);
        assertThat(annotations(cluster, pod(Labels.REDIS)))
                .containsKey(PROTECTED)
                .doesNotContainValue("run,data");
    }

    @Test
    void theBudgetLabelStaysEvenIfThePodRecordsItAsAdded() {
        common("labels: {team: shop}");
        Pod pod = pod(Labels.REDIS);
        pod.getMetadata().setAnnotations(annotations(cluster, pod));
        ObjectMeta patch = Serialization.unmarshal(LiveMetadata.budgetPatch(pod, Labels.LAST_COPY), Pod.class)
                .getMetadata();
        assertThat(patch.getLabels()).isEqualTo(Map.of(Labels.BUDGET, Labels.LAST_COPY));
        pod.getMetadata().getLabels().putAll(patch.getLabels());
        pod.getMetadata().getLabels().put("team", "shop");
        assertThat(LiveMetadata.patch(cluster, pod)).isEmpty();

        pod.getMetadata().getAnnotations().put("redtier.io/added-labels", Labels.BUDGET + ",team");
        assertThat(LiveMetadata.patch(cluster, pod))
                .isEqualTo(Map.of("annotations", Map.of("redtier.io/added-labels", "team")));
    }

    @Test
    void theUsersOwnAnnotationForKarpenterWins() {
        common("annotations: {" + PROTECTED + ": 1h}");
        assertThat(annotations(cluster, pod(Labels.REDIS))).containsEntry(PROTECTED, "1h");

        common("{}");
        podAnnotations(cluster, PROTECTED + ": 2h");
        assertThat(LiveMetadata.patch(cluster, pod(Labels.REDIS))).isEmpty();
    }

    @Test
    void aSpecThatCannotBeAppliedOnlyAddsTheProtection() {
        common("labels: {team: shop}\nannotations: {owner: a}");
        Pod pod = pod(Labels.REDIS);
        common("labels: {app: catalog}");

        assertThat(LiveMetadata.protection(cluster, pod))
                .isEqualTo(Map.of(
                        "annotations",
                        Map.of(PROTECTED, "true", "redtier.io/added-annotations", PROTECTED + ",owner")));
        assertThat(LiveMetadata.protection(cluster, pod(Labels.SENTINEL))).isEmpty();

        pod.getMetadata().setAnnotations(annotations(cluster, pod));
        assertThat(LiveMetadata.protection(cluster, pod)).isEmpty();
        assertThat(LiveMetadata.protection(Specs.persistent(), pod)).isEmpty();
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

    /** Returns the annotations of the pod after the patch. */
    private static Map<String, String> annotations(RedisCluster cluster, Pod pod) {
        Map<String, String> annotations = new HashMap<>(pod.getMetadata().getAnnotations());
        annotations.putAll(LiveMetadata.patch(cluster, pod).getOrDefault("annotations", Map.of()));
        annotations.values().removeIf(Objects::isNull);
        return annotations;
    }

    private static void podAnnotations(RedisCluster cluster, String entry) {
        cluster.getSpec()
                .setPodTemplate(Serialization.unmarshal("metadata: {annotations: {" + entry + "}}", PodTemplate.class));
    }

    private void enableAutoRecovery() {
        cluster.getSpec().setAutoRecovery(Serialization.unmarshal("enabled: true", AutoRecoverySpec.class));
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
