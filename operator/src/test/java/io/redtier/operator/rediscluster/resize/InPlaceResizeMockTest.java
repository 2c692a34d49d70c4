package io.redtier.operator.rediscluster.resize;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.NodeList;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodListBuilder;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.ManualClock;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.rollout.RollingSet;
import io.redtier.operator.rediscluster.rollout.SoleCopies;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnableKubernetesMockClient(https = false)
class InPlaceResizeMockTest {

    private static final String POD = "/api/v1/namespaces/shop/pods/shop-0";
    private static final String SMALL = "requests: {memory: 256Mi}, limits: {memory: 256Mi}";
    private static final String LARGE = "requests: {memory: 8Gi}, limits: {memory: 8Gi}";

    KubernetesMockServer server;
    KubernetesClient client;

    private final RedisCluster cluster = Specs.standalone();
    private final StatefulSet set = SizedPods.observed(cluster, LARGE);
    private final ManualClock clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
    private final InPlaceResize resize = new InPlaceResize(new ClusterMemory(), clock, (any, message) -> {});

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            403 | User "operator" cannot patch resource "pods/resize" | false
            404 | the server could not find the requested resource    | false
            422 | Pod QOS Class may not change as a result of resizing | false
            403 | exceeded quota: team                                | true
            409 | the object has been modified                        | true
            """)
    void leavesThePodToTheRollingUpdateOnlyIfNoResizeCanWork(int code, String message, boolean kept) {
        revisions();
        server.expect()
                .patch()
                .withPath(POD + "/resize")
                .andReturn(code, status(code, message))
                .always();

        ResizeResult result = apply(SizedPods.pod(SMALL, SMALL), Set.of("shop-0"), "");

        assertThat(result.kept().contains("shop-0")).isEqualTo(kept);
        assertThat(result.pending().isPresent()).isEqualTo(message.contains("quota"));
    }

    @Test
    void leavesThePodToTheRollingUpdateIfTheRevisionsMayNotBeRead() {
        server.expect()
                .get()
                .withPath("/apis/apps/v1/namespaces/shop/controllerrevisions/old")
                .andReturn(403, status(403, "cannot get resource \"controllerrevisions\""))
                .always();

        assertThat(apply(SizedPods.pod(SMALL, SMALL), Set.of(), "").kept()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            4Gi  | 0    | false
            16Gi | 10Gi | false
            16Gi | 1Gi  | true
            """)
    void replacesAReplicaOnlyIfAnotherKubernetesNodeHasRoom(String allocatable, String taken, boolean replaced) {
        revisions();
        nodes(allocatable, taken);
        Pod pod = SizedPods.infeasible(LARGE, SMALL, 2);

        ResizeResult first = apply(pod, Set.of(), "");
        assertThat(first.kept()).containsExactly("shop-0");
        assertThat(first.pending().orElseThrow().message()).contains("shop-0", "Infeasible: not enough capacity");

        clock.advance(ResizePass.PATIENCE);
        assertThat(apply(pod, Set.of(), "").kept().isEmpty()).isEqualTo(replaced);
    }

    @Test
    void aRequiredAntiAffinityLeavesNoRoomNextToAPeer() {
        revisions();
        nodes("16Gi", "1Gi");
        Pod pod = SizedPods.infeasible(LARGE, SMALL, 2);
        pod.getSpec().setAffinity(Serialization.unmarshal("""
                podAntiAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: shop}}}
                """, Affinity.class));
        apply(pod, Set.of(), "");
        clock.advance(ResizePass.PATIENCE);

        assertThat(apply(pod, Set.of(), "").kept()).containsExactly("shop-0");
    }

    @Test
    void asksBeforeItReplacesTheOnlyCopy() {
        revisions();
        nodes("16Gi", "1Gi");
        Pod pod = SizedPods.infeasible(LARGE, SMALL, 2);
        apply(pod, Set.of("shop-0"), "");
        clock.advance(ResizePass.PATIENCE);

        ResizeResult asking = apply(pod, Set.of("shop-0"), "");

        assertThat(asking.kept()).containsExactly("shop-0");
        ApprovalRequest request = asking.approval().orElseThrow().approvals().get(0);
        assertThat(request.what()).isEqualTo("replace shop-0 and lose its keys");
        assertThat(apply(pod, Set.of("shop-0"), request.id()).kept()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            4Gi  | shop-0 | true
            16Gi | shop-0 | false
            4Gi  | shop-1 | false
            """)
    void aChangeThatNeedsARestartKeepsTheOnlyCopyIfItsReplacementFitsNowhere(
            String allocatable, String onlyCopy, boolean kept) {
        String unlimited = "requests: {memory: 80Mi}";
        revisions(unlimited);
        nodes(allocatable, "1Gi");
        Pod pod = SizedPods.pod(unlimited, unlimited);

        ResizeResult result = apply(pod, Set.of(onlyCopy), "");

        assertThat(result.kept().contains("shop-0")).isEqualTo(kept);
        assertThat(result.pending().isPresent()).isEqualTo(kept);
        assertThat(result.approval().isPresent()).isEqualTo(kept);
        String approval = result.approval()
                .map(problem -> problem.approvals().get(0).id())
                .orElse("");
        assertThat(apply(pod, Set.of(onlyCopy), approval).kept()).isEmpty();
    }

    @Test
    void reportsAResizeThatFailsInTheKubeletAndThenReplacesAReplica() {
        revisions();
        Pod pod = SizedPods.requested(LARGE, SMALL);
        pod.getStatus()
                .getConditions()
                .add(new PodConditionBuilder()
                        .withType("PodResizeInProgress")
                        .withStatus("True")
                        .withReason("Error")
                        .withMessage("failed to write memory.max")
                        .build());

        assertThat(apply(pod, Set.of(), "").pending().orElseThrow().message())
                .contains("failed to write memory.max", "kubelet");
        clock.advance(ResizePass.PATIENCE);
        assertThat(apply(pod, Set.of("shop-0"), "").approval()).isPresent();
        assertThat(apply(pod, Set.of(), "").kept()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"200, false, true", "405, false, false", "405, true, true"})
    void noPodIsReplacedWhileAPrimaryGetsRoomForItsFork(int code, boolean held, boolean waits) {
        // The removed CPU limit needs a restart.
        revisions("limits: {cpu: 1, memory: 256Mi}");
        Pod primary = SizedPods.pod(SMALL, SMALL);
        Pod replica = SizedPods.pod(SMALL, SMALL);
        replica.getMetadata().setName("shop-1");
        replica.getMetadata().setUid("p1");
        server.expect().patch().withPath(POD).andReturn(200, primary).always();
        server.expect()
                .patch()
                .withPath(POD + "/resize")
                .andReturn(code, code == 200 ? primary : status(code, "unsupported"))
                .always();
        List<Pod> pods = List.of(primary, replica);
        ResizeSubject subject = new ResizeSubject(
                cluster,
                set,
                pods,
                RollingSet.of(set, pods),
                List.of(),
                Set.of(),
                new SoleCopies(Map.of(), "c1/2", "", ""),
                new ResizeSubject.Forks(Set.of("shop-0"), held));

        ResizeResult first = resize.apply(subject, client);
        assertThat(first.kept()).hasSize(waits ? 2 : 0);
        assertThat(first.pending().isPresent()).isEqualTo(held);

        clock.advance(ResizePass.FORK_PATIENCE);
        assertThat(resize.apply(subject, client).kept()).hasSize(held ? 2 : 0);
    }

    /** If the annotation stayed, the next reconciliation would also withdraw a resize by another controller. */
    @Test
    void removesItsAnnotationInTheReconciliationThatWithdrawsARequest() throws InterruptedException {
        Pod pod = SizedPods.infeasible("requests: {memory: 900Gi}, limits: {memory: 900Gi}", LARGE, 2);
        pod.getMetadata().getLabels().put("controller-revision-hash", "new");
        pod.getMetadata().getAnnotations().put(PodResize.ANNOTATION, "reverted");
        server.expect().patch().withPath(POD + "/resize").andReturn(200, pod).once();
        server.expect().patch().withPath(POD).andReturn(200, pod).once();

        apply(pod, Set.of(), "");

        assertThat(server.getRequestCount()).isEqualTo(3);
        assertThat(server.takeRequest().getPath()).endsWith("/controllerrevisions/reverted");
        assertThat(server.takeRequest().getUtf8Body()).contains("8Gi").doesNotContain("900Gi");
        assertThat(server.takeRequest().getUtf8Body())
                .contains("\"" + PodResize.ANNOTATION + "\":null")
                .doesNotContain("resourceVersion");
    }

    @ParameterizedTest
    @CsvSource({"2, 9771050599, 1, 8Gi", "3, 9771050599, 3, 8Gi", "2, 9Gi, 1, 9Gi", "3, 9Gi, 3, 9Gi", "1, 9Gi, 1, 9Gi"})
    void aRevertKeepsWhatAnotherControllerHasRequested(String cpu, String memory, String cpuAfter, String memoryAfter) {
        // The operator rounds this up to 9771050599 bytes.
        revisions(size("2", "9.1Gi"));
        Pod pod = SizedPods.pod(size(cpu, memory), size("1", "8Gi"));
        pod.getMetadata().getLabels().put("controller-revision-hash", "new");
        pod.getMetadata().getAnnotations().put(PodResize.ANNOTATION, "old");
        AtomicReference<Pod> stored = new AtomicReference<>(pod);
        server.expect()
                .patch()
                .withPath(POD + "/resize")
                .andReply(200, request -> {
                    stored.set(Serialization.unmarshal(request.getUtf8Body(), Pod.class));
                    return pod;
                })
                .once();
        server.expect().patch().withPath(POD).andReturn(200, pod).once();

        apply(pod, Set.of(), "");

        assertThat(stored.get().getSpec().getContainers().get(0).getResources())
                .isEqualTo(SizedPods.size(size(cpuAfter, memoryAfter)));
    }

    private static String size(String cpu, String memory) {
        return "requests: {cpu: %s, memory: %s}, limits: {memory: %s}".formatted(cpu, memory, memory);
    }

    private ResizeResult apply(Pod pod, Set<String> onlyCopies, String approved) {
        return resize.apply(
                new ResizeSubject(
                        cluster,
                        set,
                        List.of(pod),
                        RollingSet.of(set, List.of(pod)),
                        List.of(),
                        onlyCopies,
                        new SoleCopies(Map.of(), "c1/2", approved, ""),
                        new ResizeSubject.Forks(Set.of(), false)),
                client);
    }

    private void revisions() {
        revisions(SMALL);
    }

    private void revisions(String old) {
        Map.of("old", old, "new", LARGE).forEach((name, size) -> server.expect()
                .get()
                .withPath("/apis/apps/v1/namespaces/shop/controllerrevisions/" + name)
                .andReturn(
                        200,
                        Map.of(
                                "apiVersion",
                                "apps/v1",
                                "kind",
                                "ControllerRevision",
                                "data",
                                Map.of("spec", Map.of("template", SizedPods.template(size)))))
                .always());
    }

    private void nodes(String allocatable, String taken) {
        server.expect()
                .get()
                .withPath("/api/v1/nodes")
                .andReturn(200, Serialization.unmarshal("""
                items:
                  - {metadata: {name: own}, spec: {}, status: {allocatable: {cpu: 2, memory: 1Gi, pods: 110}}}
                  - {metadata: {name: other}, spec: {}, status: {allocatable: {cpu: 2, memory: %s, pods: 110}}}
                """.formatted(allocatable), NodeList.class))
                .always();
        server.expect()
                .get()
                .withPath("/api/v1/pods?fieldSelector=spec.nodeName%3Dother")
                .andReturn(
                        200,
                        new PodListBuilder()
                                .withItems(SizedPods.pod("requests: {memory: " + taken + "}", ""))
                                .build())
                .always();
    }

    private static Status status(int code, String message) {
        return new StatusBuilder().withCode(code).withMessage(message).build();
    }
}
