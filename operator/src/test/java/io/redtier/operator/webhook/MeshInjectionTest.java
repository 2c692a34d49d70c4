package io.redtier.operator.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.operator.admission.NamespaceLimits;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Injection into pods that a service mesh has already changed. The containers' names, order, ports and arguments follow
 * Istio's {@code injection-template.yaml} and {@code reorderPod}, and Linkerd's {@code patch.json} and partials.
 */
class MeshInjectionTest {

    private static final InjectionSettings SETTINGS = new SmallRyeConfigBuilder()
            .withMapping(InjectionSettings.class)
            .build()
            .getConfigMapping(InjectionSettings.class);

    private static final String ISTIO_PORTS = "traffic.sidecar.istio.io/excludeInboundPorts";
    private static final String LINKERD_PORTS = "config.linkerd.io/skip-inbound-ports";

    private static final String APP = "{name: app, ports: [{name: web, containerPort: 8080}]}";
    private static final String MIGRATE = "{name: migrate, args: ['-d', shop]}";
    private static final String IPTABLES = "istio-iptables, '-p', '15001', '-z', '15006', '-u', '1337', '-m', REDIRECT,"
            + " '-i', '*', '-x', '', '-b', '*', '-d', '15090,15021,15020'";
    private static final String ISTIO_INIT = "{name: istio-init, args: [" + IPTABLES + "]}";
    private static final String ISTIO_VALIDATION =
            "{name: istio-validation, args: [" + IPTABLES + ", '--run-validation', '--skip-rule-apply']}";
    private static final String ISTIO_PROXY =
            "{name: istio-proxy, ports: [{name: http-envoy-prom, containerPort: 15090}]}";
    private static final String LINKERD_INIT = "{name: linkerd-init, args: ['--incoming-proxy-port', '4143',"
            + " '--outgoing-proxy-port', '4140', '--proxy-uid', '2102', '--inbound-ports-to-ignore',"
            + " '4190,4191,4567,4568', '--outbound-ports-to-ignore', '4567,4568']}";
    private static final String LINKERD_VALIDATOR = "{name: linkerd-network-validator}";
    private static final String LINKERD_PROXY =
            "{name: linkerd-proxy, ports: [{name: linkerd-proxy, containerPort: 4143},"
                    + " {name: linkerd-admin, containerPort: 4191}]}";

    static Stream<Arguments> meshedPods() {
        return Stream.of(
                arguments(
                        ISTIO_PORTS,
                        List.of(ISTIO_INIT, nativeSidecar(ISTIO_PROXY), MIGRATE),
                        List.of(APP),
                        "istio-init istio-proxy redtier migrate"),
                arguments(
                        ISTIO_PORTS,
                        List.of(ISTIO_VALIDATION, nativeSidecar(ISTIO_PROXY), MIGRATE),
                        List.of(APP),
                        "istio-validation istio-proxy redtier migrate"),
                arguments(
                        ISTIO_PORTS,
                        List.of(MIGRATE, ISTIO_INIT),
                        List.of(APP, ISTIO_PROXY),
                        "migrate istio-init redtier"),
                arguments(
                        ISTIO_PORTS,
                        List.of(ISTIO_VALIDATION, MIGRATE),
                        List.of(APP, ISTIO_PROXY),
                        "istio-validation redtier migrate"),
                arguments(
                        LINKERD_PORTS,
                        List.of(LINKERD_INIT, nativeSidecar(LINKERD_PROXY), MIGRATE),
                        List.of(APP),
                        "linkerd-init linkerd-proxy redtier migrate"),
                arguments(
                        LINKERD_PORTS,
                        List.of(LINKERD_VALIDATOR, nativeSidecar(LINKERD_PROXY), MIGRATE),
                        List.of(APP),
                        "linkerd-network-validator linkerd-proxy redtier migrate"),
                arguments(
                        LINKERD_PORTS,
                        List.of(MIGRATE, LINKERD_INIT),
                        List.of(LINKERD_PROXY, APP),
                        "migrate linkerd-init redtier"),
                arguments(
                        LINKERD_PORTS,
                        List.of(MIGRATE, LINKERD_VALIDATOR),
                        List.of(LINKERD_PROXY, APP),
                        "migrate linkerd-network-validator redtier"));
    }

    @ParameterizedTest(name = "{3}")
    @MethodSource("meshedPods")
    void sidecarStartsAfterTheMeshAndItsProbesBypassTheProxy(
            String bypassed, List<String> initContainers, List<String> containers, String order) {
        Injection injection = inject(pod("", initContainers, containers));
        Pod pod = injection.pod();

        assertThat(injection.warnings())
                .as("the proxy's ports are not the app's")
                .isEmpty();
        assertThat(pod.getSpec().getInitContainers())
                .extracting(Container::getName)
                .containsExactly(order.split(" "));
        Container sidecar = initContainer(pod, "redtier");
        assertThat(sidecar.getPorts().get(0).getName()).isEqualTo("web");
        assertThat(pod.getMetadata().getAnnotations()).containsOnlyKeys(bypassed);
        assertThat(List.of(sidecar.getStartupProbe(), sidecar.getReadinessProbe()))
                .extracting(probe -> probe.getHttpGet().getPort().getIntVal().toString())
                .containsOnly(pod.getMetadata().getAnnotations().get(bypassed));
        assertThat(initContainer(pod, "migrate").getArgs()).containsExactly("-d", "shop");
        assertThat(inject(pod).pod()).as("a second call of the webhook").isEqualTo(pod);
    }

    @Test
    void extendsThePortsThatIstioAlreadyExcludes() {
        Pod pod = inject(pod(ISTIO_PORTS + ": '9090'", List.of(ISTIO_INIT), List.of(APP, ISTIO_PROXY)))
                .pod();

        assertThat(pod.getMetadata().getAnnotations()).containsEntry(ISTIO_PORTS, "9090,15901");
        assertThat(initContainer(pod, "istio-init").getArgs()).endsWith("-d", "15090,15021,15020,15901");
    }

    @Test
    void extendsThePortsThatLinkerdAlreadySkips() {
        Pod pod = inject(pod(LINKERD_PORTS + ": '25, 15901'", List.of(LINKERD_INIT), List.of(LINKERD_PROXY, APP)))
                .pod();

        assertThat(pod.getMetadata().getAnnotations()).containsEntry(LINKERD_PORTS, "25, 15901");
        assertThat(initContainer(pod, "linkerd-init").getArgs())
                .endsWith(
                        "--inbound-ports-to-ignore",
                        "4190,4191,4567,4568,15901",
                        "--outbound-ports-to-ignore",
                        "4567,4568");
    }

    @Test
    void podOutsideAMeshGetsNoAnnotations() {
        assertThat(inject(pod("", List.of(), List.of(APP))).pod().getMetadata().getAnnotations())
                .isEmpty();
    }

    @Test
    void podOfHelmTestLearnsThatTheWebhookWasCalled() {
        Pod asked = Serialization.unmarshal(
                "apiVersion: v1\nkind: Pod\nmetadata: {labels: {redtier.io/inject: check}}\nspec: {containers: [{name: test}]}",
                Pod.class);

        Injection twice = inject(inject(asked).pod());

        assertThat(twice.warnings()).isEmpty();
        assertThat(twice.pod().getSpec().getContainers().get(0).getEnv())
                .containsExactly(new EnvVar("REDTIER_WEBHOOK", "reached", null));
    }

    private static String nativeSidecar(String container) {
        return "{restartPolicy: Always, " + container.substring(1);
    }

    private static Container initContainer(Pod pod, String name) {
        return pod.getSpec().getInitContainers().stream()
                .filter(container -> container.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static Injection inject(Pod pod) {
        return Injection.of(pod, "shop", NamespaceLimits.NONE, SETTINGS, "token");
    }

    private static Pod pod(String annotations, List<String> initContainers, List<String> containers) {
        return Serialization.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata:
                  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: hello-5d4f, uid: u, controller: true}]
                  labels: {redtier.io/inject: 'true', pod-template-hash: 5d4f}
                  annotations: {%s}
                spec: {initContainers: %s, containers: %s}
                """.formatted(annotations, initContainers, containers), Pod.class);
    }
}
