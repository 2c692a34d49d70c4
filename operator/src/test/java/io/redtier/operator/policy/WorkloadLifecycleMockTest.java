package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Policies of workloads that already run, or that are scaled to zero. */
@ExtendWith(PolicyWorldExtension.class)
class WorkloadLifecycleMockTest {

    private final PolicyWorld world;

    WorkloadLifecycleMockTest(PolicyWorld world) {
        this.world = world;
    }

    @Test
    void aFirstPolicyRefreshesTheVolumesOfRunningPods() {
        world.objects().shop("first");
        Resource<Pod> pod = createPod("first");

        applyPolicy("first", "1h");
        world.published("first");

        assertThat(pod.get().getMetadata().getAnnotations()).containsKey("redtier.io/policies-refreshed-at");
        world.assertRightsSuffice();
    }

    @Test
    void neitherAnOperatorRestartNorAChangedPolicyAnnotatesPods() {
        world.objects().shop("later");
        applyPolicy("later", "1h");
        long generation = world.published("later").generation();
        Resource<Pod> pod = createPod("later");

        world.restartOperator();
        applyPolicy("later", "2h");
        world.eventually(
                "the change is published",
                () -> assertThat(world.inRedis("later").generation()).isGreaterThan(generation));

        assertThat(pod.get().getMetadata().getAnnotations()).isEmpty();
    }

    @Test
    void aWorkloadWithoutReportsIsAProblemUnlessItIsScaledToZero() {
        world.objects().shop("idle");
        applyPolicy("idle", "1h");
        awaitProblems("NotReported", 1);

        scale(0);
        awaitProblems("ScaledToZero", 0);

        scale(1);
        awaitProblems("NotReported", 1);
    }

    private void awaitProblems(String reason, int count) {
        world.condition("idle", "catalog", "Enforced", reason);
        world.eventually("the metric follows " + reason, () -> assertThat(world.metrics()
                        .find("redtier.policy.problem")
                        .tag("namespace", "idle")
                        .gauges())
                .hasSize(count));
    }

    private void scale(int replicas) {
        world.client()
                .apps()
                .deployments()
                .inNamespace("idle")
                .withName("catalog")
                .edit(deployment -> {
                    deployment.getSpec().setReplicas(replicas);
                    return deployment;
                });
    }

    private void applyPolicy(String namespace, String ttl) {
        world.objects()
                .cachePolicy(
                        namespace,
                        "catalog",
                        "{name: redis}",
                        namespace + ":",
                        "caches: {products: {ttl: " + ttl + "}}");
    }

    private Resource<Pod> createPod(String namespace) {
        Resource<Pod> pod = world.client().resource(Serialization.unmarshal("""
                metadata: {namespace: %s, name: catalog-0, labels: {app: x}}
                spec: {containers: [{name: app, image: none}]}
                """.formatted(namespace), Pod.class));
        pod.create();
        return pod;
    }
}
