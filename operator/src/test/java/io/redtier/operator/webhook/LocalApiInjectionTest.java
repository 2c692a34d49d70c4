package io.redtier.operator.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.injection.InjectedPod;
import io.redtier.operator.admission.NamespaceLimits;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalApiInjectionTest {
    private static final InjectionSettings SETTINGS = new SmallRyeConfigBuilder()
            .withMapping(InjectionSettings.class)
            .build()
            .getConfigMapping(InjectionSettings.class);

    private static final String WEB = "{name: app, ports: [{name: http, containerPort: 8080}]}";
    private static final String WORKER = "{name: app}";
    private static final String JOBS = "redtier.io/job-queues: 'mails, reports', redtier.io/job-port: '8081'";

    @Test
    void theApiIsOffUnlessThePodAsksForIt() {
        Pod pod = inject("", WEB).pod();

        assertThat(environment(sidecar(pod))).doesNotContainKey("REDTIER_API_PORT");
        assertThat(app(pod).getEnv()).isEmpty();
        assertThat(inject("", WORKER).refusal()).contains("no container has a named port", "redtier.io/api");
    }

    @Test
    void anAppGetsTheAddressOfTheApiAndKeepsItsProxy() {
        Injection injection = inject("redtier.io/api: 'true'", WEB);

        assertThat(injection.warnings()).isEmpty();
        assertThat(environment(sidecar(injection.pod())))
                .containsEntry("REDTIER_API_PORT", "15902")
                .containsEntry("REDTIER_APP_PORT", "8080")
                .doesNotContainKey("REDTIER_JOB_TOKEN");
        assertThat(environment(app(injection.pod()))).isEqualTo(Map.of("REDTIER_API_URL", "http://127.0.0.1:15902"));
    }

    /** helm/check compares the sidecar's chart with this file. */
    @Test
    void aWorkerWithoutAPortGetsASidecarWithoutAProxy() throws IOException {
        Injection injection = inject(JOBS, WORKER);
        Path golden = Path.of("src/test/resources/golden/injected-worker.yaml");
        if (System.getProperty("golden.update") != null) {
            Files.writeString(golden, Serialization.asYaml(injection.pod()));
        }

        assertThat(injection.warnings()).isEmpty();
        assertThat(environment(sidecar(injection.pod())))
                .containsEntry("REDTIER_JOB_QUEUES", "mails,reports")
                .doesNotContainKeys("REDTIER_APP_PORT", "REDTIER_LISTEN_PORT");
        assertThat(Serialization.asYaml(injection.pod())).isEqualTo(Files.readString(golden));
        assertThat(InjectedPod.of(injection.pod()).orElseThrow())
                .extracting(InjectedPod::sidecar, InjectedPod::port, InjectedPod::appPort, InjectedPod::mistakes)
                .containsExactly(true, null, null, List.of());
    }

    @ParameterizedTest
    @CsvSource({"true, /health/ready?policy=true, 0", "false, /health/ready, 0", "always, /health/ready, 1"})
    void anAnnotationMakesReadinessWaitForThePolicy(String value, String path, int warnings) {
        Injection injection = inject("redtier.io/wait-for-policy: '" + value + "'", WEB);

        assertThat(sidecar(injection.pod()).getReadinessProbe().getHttpGet().getPath())
                .isEqualTo(path);
        assertThat(injection.warnings()).hasSize(warnings);
    }

    @Test
    void eachPodHasItsOwnJobToken() {
        Pod one = Injection.of(pod(JOBS, WORKER), "shop", NamespaceLimits.NONE, SETTINGS, "one")
                .pod();
        Pod other = Injection.of(pod(JOBS, WORKER), "shop", NamespaceLimits.NONE, SETTINGS, "other")
                .pod();

        assertThat(environment(app(one)).get("REDTIER_JOB_TOKEN"))
                .hasSize(32)
                .isEqualTo(environment(sidecar(one)).get("REDTIER_JOB_TOKEN"))
                .isNotEqualTo(environment(app(other)).get("REDTIER_JOB_TOKEN"));
    }

    @Test
    void aWorkerCanKeepItsMetricsPort() {
        Pod pod = inject(JOBS + ", redtier.io/port: none", "{name: app, ports: [{name: metrics, containerPort: 9090}]}")
                .pod();

        assertThat(app(pod).getPorts()).extracting(ContainerPort::getName).containsExactly("metrics");
        assertThat(environment(sidecar(pod))).doesNotContainKey("REDTIER_APP_PORT");
    }

    @Test
    void jobsGoToTheInterceptedPortByDefault() {
        Injection injection = inject("redtier.io/job-queues: mails, redtier.io/job-path-prefix: /shop", WEB);

        assertThat(environment(sidecar(injection.pod())))
                .containsEntry("REDTIER_JOB_PATH_PREFIX", "/shop")
                .doesNotContainKey("REDTIER_JOB_PORT");
        assertThat(environment(app(injection.pod()))).containsEntry("REDTIER_JOB_PORT", "8080");
        assertThat(InjectedPod.of(injection.pod()).orElseThrow().mistakes()).isEmpty();
    }

    @Test
    void aWorkerNeedsOnlyItsQueues() {
        Injection injection = inject("redtier.io/job-queues: mails", WORKER);

        assertThat(injection.warnings()).isEmpty();
        assertThat(environment(sidecar(injection.pod()))).containsEntry("REDTIER_JOB_PORT", "15903");
        assertThat(environment(app(injection.pod()))).containsEntry("REDTIER_JOB_PORT", "15903");
        assertThat(InjectedPod.of(injection.pod()).orElseThrow().mistakes()).isEmpty();
    }

    @Test
    void anInterceptedPortWithHttp2ReceivesNoJobs() {
        assertThat(inject("redtier.io/job-queues: mails, redtier.io/app-protocol: H2c", WEB)
                        .warnings())
                .singleElement()
                .asString()
                .contains("job-port is missing");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            redtier.io/job-queues: mails, redtier.io/job-port: '15902'                         | job-port is "15902"
            redtier.io/job-queues: mails, redtier.io/job-port: http                            | job-port is "http"
            redtier.io/job-queues: 'Mails x', redtier.io/job-port: '1'                         | use names of queues
            redtier.io/job-queues: a, redtier.io/job-port: '1', redtier.io/job-path-prefix: a/ | without a final /
            redtier.io/api: 'true', redtier.io/job-port: '1'                                   | job-queues is missing
            """)
    void aMistakeTurnsTheDeliveryOffAndIsReported(String annotations, String message) {
        Injection injection = inject(annotations, WORKER);

        assertThat(environment(sidecar(injection.pod())))
                .containsKey("REDTIER_API_PORT")
                .doesNotContainKey("REDTIER_JOB_QUEUES");
        assertThat(injection.warnings()).singleElement().asString().contains(message);
        assertThat(InjectedPod.of(injection.pod()).orElseThrow().mistakes())
                .singleElement()
                .asString()
                .contains(message);
    }

    @Test
    void aPortWithoutANameIsReported() {
        assertThat(inject("redtier.io/api: 'true'", "{name: app, ports: [{containerPort: 8080}]}")
                        .warnings())
                .singleElement()
                .asString()
                .contains("intercepts no port");
    }

    private static Injection inject(String annotations, String container) {
        return Injection.of(
                pod(annotations, container), "shop", NamespaceLimits.NONE, SETTINGS, "a-random-text-of-your-own");
    }

    private static Pod pod(String annotations, String container) {
        return Serialization.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata:
                  namespace: shop
                  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: worker-5d4f, uid: u, controller: true}]
                  labels: {redtier.io/inject: 'true', pod-template-hash: 5d4f}
                  annotations: {%s}
                spec: {containers: [%s]}
                """.formatted(annotations, container), Pod.class);
    }

    private static Container sidecar(Pod pod) {
        return pod.getSpec().getInitContainers().get(0);
    }

    private static Container app(Pod pod) {
        return pod.getSpec().getContainers().get(0);
    }

    private static Map<String, String> environment(Container container) {
        return container.getEnv().stream().collect(Collectors.toMap(EnvVar::getName, EnvVar::getValue));
    }
}
