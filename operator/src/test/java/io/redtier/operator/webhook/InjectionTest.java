package io.redtier.operator.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.HTTPHeader;
import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.compiler.injection.InjectedPod;
import io.redtier.compiler.injection.SidecarAnnotations.TrustedProxies;
import io.redtier.operator.admission.NamespaceLimits;
import io.redtier.runtime.document.Workload;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class InjectionTest {

    private static final InjectionSettings SETTINGS = new SmallRyeConfigBuilder()
            .withMapping(InjectionSettings.class)
            .build()
            .getConfigMapping(InjectionSettings.class);

    private static final String TOKEN = "only-this-pod";
    private static final String OWNER = """
            ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: hello-5d4f, uid: u, controller: true}]
            """.strip();
    private static final String LABELS = "labels: {redtier.io/inject: '%s', pod-template-hash: 5d4f}";

    @Test
    void takesOverTheNamedPort() {
        Injection injection = inject("true", "", """
                containers:
                - name: hello
                  image: hello
                  ports: [{name: http, containerPort: 8080}, {containerPort: 9090}]
                  resources: {limits: {cpu: 200m}}
                  readinessProbe: {httpGet: {path: /, port: http}}
                  livenessProbe: {tcpSocket: {port: http}}
                initContainers: [{name: first, image: i}]
                """);

        assertThat(injection.warnings()).isEmpty();
        Pod pod = injection.pod();
        Container sidecar = pod.getSpec().getInitContainers().get(0);
        assertThat(pod.getSpec().getInitContainers())
                .extracting(Container::getName)
                .containsExactly("redtier", "first");
        assertThat(sidecar.getRestartPolicy()).isEqualTo("Always");
        assertThat(sidecar.getResources().getLimits()).containsOnlyKeys("cpu", "memory");
        assertThat(sidecar.getPorts()).extracting(ContainerPort::getName).containsExactly("http", "redtier-metrics");
        assertThat(sidecar.getVolumeMounts())
                .extracting(VolumeMount::getMountPath)
                .containsExactly("/etc/redtier/policy", "/etc/redtier/binding");
        assertThat(environment(sidecar))
                .isEqualTo(Map.of(
                        "REDTIER_APP_PORT",
                        "8080",
                        "REDTIER_LISTEN_PORT",
                        "15080",
                        "REDTIER_MANAGEMENT_PORT",
                        "15901",
                        "REDTIER_QUIET_TOKEN",
                        TOKEN));
        Container app = pod.getSpec().getContainers().get(0);
        assertThat(app.getPorts())
                .extracting(port -> port.getName() + " " + port.getContainerPort())
                .containsExactly("null 8080", "null 9090", "http 15080");
        assertThat(app.getReadinessProbe().getHttpGet().getPort().getIntVal()).isEqualTo(8080);
        assertThat(app.getLivenessProbe().getTcpSocket().getPort().getIntVal()).isEqualTo(8080);
        assertThat(pod.getSpec().getVolumes())
                .extracting(Volume::getName)
                .containsExactly("redtier-policy", "redtier-binding");
        assertThat(pod.getSpec().getVolumes().get(0).getConfigMap().getName()).isEqualTo("deployment-hello-redtier");
        assertThat(pod.getSpec().getVolumes().get(1).getSecret().getOptional()).isTrue();
    }

    @Test
    void injectsOnce() {
        Pod once = inject("true", "", "containers: [{name: a, ports: [{name: web, containerPort: 80}]}]")
                .pod();
        assertThat(Injection.of(once, "shop", NamespaceLimits.NONE, SETTINGS, "another")
                        .pod())
                .isEqualTo(once);
    }

    @Test
    void leavesASidecarAloneThatSomebodyWroteAmongTheContainers() {
        Injection injection =
                inject("true", "", "containers: [{name: a, ports: [{name: web, containerPort: 80}]}, {name: redtier}]");
        assertThat(injection.pod().getSpec().getInitContainers()).isEmpty();
        assertThat(injection
                        .pod()
                        .getSpec()
                        .getContainers()
                        .get(0)
                        .getPorts()
                        .get(0)
                        .getName())
                .isEqualTo("web");
    }

    @Test
    void theAppServesOnWhileOthersHearThatThePodIsGoing() {
        String app = "containers: [{name: a, ports: [{name: web, containerPort: 80}]%s}]";
        HTTPGetAction wait = preStop("{" + app.formatted("") + "}").getHttpGet();
        assertThat(wait.getPath()).isEqualTo("/health/quiet?longest=15s");
        assertThat(wait.getPort().getIntVal()).isEqualTo(15901);
        assertThat(preStop("{terminationGracePeriodSeconds: 8, " + app.formatted("") + "}")
                        .getHttpGet()
                        .getPath())
                .endsWith("=4s");
        assertThat(preStop("{" + app.formatted(", lifecycle: {preStop: {sleep: {seconds: 3}}}") + "}")
                        .getSleep()
                        .getSeconds())
                .as("an app's own hook stays")
                .isEqualTo(3);
    }

    @Test
    void jobsMayUseTheGracePeriod() {
        Container app = new Container();
        SidecarContainer.letJobsFinish(app, 600L);

        assertThat(app.getLifecycle().getPreStop().getHttpGet().getPath()).endsWith("?longest=15s&jobs=595s");
    }

    @Test
    void hooksThatAskTheSidecarHaveItsToken() {
        HTTPHeader token = new HTTPHeader("Authorization", "Bearer " + TOKEN);
        String app = "containers: [{name: a, ports: [{name: web, containerPort: 80}]%s}]";
        assertThat(preStop("{" + app.formatted("") + "}").getHttpGet().getHttpHeaders())
                .containsExactly(token);
        String own = ", lifecycle: {preStop: {httpGet: {path: '%s', port: %s, httpHeaders: [{name: X, value: y}]}}}";
        assertThat(preStop("{" + app.formatted(own.formatted("/health/quiet?longest=1m", "15901")) + "}")
                        .getHttpGet()
                        .getHttpHeaders())
                .as("one that somebody wrote")
                .containsExactly(new HTTPHeader("X", "y"), token);
        assertThat(preStop("{" + app.formatted(own.formatted("/health/quiet", "web")) + "}")
                        .getHttpGet()
                        .getHttpHeaders())
                .as("the app's own business")
                .hasSize(1);
    }

    private static LifecycleHandler preStop(String spec) {
        return inject("true", "", spec)
                .pod()
                .getSpec()
                .getContainers()
                .get(0)
                .getLifecycle()
                .getPreStop();
    }

    @Test
    void whatIsWrongInAnnotationsAndSettingsIsLeftOutAndSaid() {
        Injection injection = inject(
                "true",
                "annotations: {redtier.io/trusted-proxies: '10.0.0.0/33, 10.0.0.0/8', redtier.io/app-protocol: http2,"
                        + " redtier.io/source-address: localhost}",
                "containers: [{name: a, ports: [{name: web, containerPort: 80}]}]");

        assertThat(injection.warnings())
                .satisfiesExactly(
                        first -> assertThat(first)
                                .contains(
                                        "annotation redtier.io/trusted-proxies: \"10.0.0.0/33\" is not a valid CIDR block; use"),
                        second -> assertThat(second)
                                .contains(
                                        "annotation redtier.io/app-protocol: \"http2\" is not a supported protocol; use Http1"),
                        third -> assertThat(third)
                                .contains(
                                        "annotation redtier.io/source-address: \"localhost\" is ignored; use Pod or Loopback"));
        assertThat(environment(injection.pod().getSpec().getInitContainers().get(0)))
                .containsEntry("REDTIER_TRUSTED_PROXIES", "10.0.0.0/8")
                .doesNotContainKeys("REDTIER_APP_PROTOCOL", "REDTIER_SOURCE_ADDRESS");
        assertThat(TrustedProxies.read("office,10.0.0.0/8").networks()).containsExactly("10.0.0.0/8");
    }

    @Test
    void mountsOnlyTheDocumentIfThatIsAsked() {
        Pod pod = inject("mount", "", "containers: [{name: a}, {name: b}]").pod();
        assertThat(pod.getSpec().getContainers())
                .allSatisfy(container -> assertThat(container.getVolumeMounts()).hasSize(2));
        assertThat(pod.getSpec().getInitContainers()).isEmpty();
    }

    @Test
    void annotationsChooseThePortAndWhoIsTrusted() {
        Container sidecar = inject(
                        "true",
                        "annotations: {redtier.io/port: api, redtier.io/trusted-proxies: 10.0.0.0/8,"
                                + " redtier.io/app-protocol: H2c, redtier.io/source-address: Loopback}",
                        "containers: [{name: a, ports: [{name: web, containerPort: 80}, {name: api, containerPort: 81}]}]")
                .pod()
                .getSpec()
                .getInitContainers()
                .get(0);
        assertThat(environment(sidecar))
                .containsEntry("REDTIER_APP_PORT", "81")
                .containsEntry("REDTIER_TRUSTED_PROXIES", "10.0.0.0/8")
                .containsEntry("REDTIER_APP_PROTOCOL", "H2c")
                .containsEntry("REDTIER_SOURCE_ADDRESS", "Loopback");
    }

    @Test
    void findsTheWorkloadsOfOtherControllers() {
        assertThat(workload("kind: ReplicaSet, name: hello-5d4f", "rollouts-pod-template-hash: 5d4f"))
                .contains(new Workload("shop", "Rollout", "hello"));
        assertThat(workload("kind: CloneSet, name: hello", "app: hello"))
                .contains(new Workload("shop", "CloneSet", "hello"));
        assertThat(workload("kind: ReplicaSet, name: hello", "app: hello")).isEmpty();
        assertThat(workload("kind: Node, name: one", "app: hello")).isEmpty();
    }

    private static Optional<Workload> workload(String owner, String label) {
        return InjectedPod.workloadOf(
                pod("metadata: {labels: {%s}, ownerReferences: [{apiVersion: x/v1, %s, uid: u, controller: true}]}"
                        .formatted(label, owner)),
                "shop");
    }

    @Test
    void leavesThePodAsItIsAndSaysWhatToDoInstead() {
        assertRefused(
                inject("yes", "", "containers: [{name: a}]"), "is \"yes\"; use \"true\", \"required\" or \"mount\"");
        assertRefused(
                inject("true", "", "containers: [{name: a, ports: [{containerPort: 80}]}]"),
                "no container has a named port");
        assertRefused(
                inject(
                        "true",
                        "",
                        "containers: [{name: a, ports: [{name: web, containerPort: 80}, {name: api, containerPort: 81}]}]"),
                "several named ports (web, api); set the annotation redtier.io/port");
        assertRefused(
                inject(
                        "true",
                        "annotations: {redtier.io/port: wep}",
                        "containers: [{name: a, ports: [{name: web, containerPort: 80}]}]"),
                "names port \"wep\", but the pod's named ports are web");
        assertRefused(
                inject(
                        "true",
                        "",
                        "{hostNetwork: true, containers: [{name: a, ports: [{name: web, containerPort: 80}]}]}"),
                "hostNetwork");
        Pod bare = pod("metadata: {name: p, labels: {redtier.io/inject: 'true'}}\nspec: {containers: [{name: a}]}");
        assertRefused(
                Injection.of(bare, "shop", NamespaceLimits.NONE, SETTINGS, TOKEN),
                "pods of Deployments, StatefulSets, DaemonSets and other controllers only");
    }

    private static void assertRefused(Injection injection, String why) {
        assertThat(injection.warnings()).singleElement().asString().contains(why);
        assertThat(injection.pod().getSpec().getVolumes()).isEmpty();
        assertThat(injection.pod().getSpec().getInitContainers()).isEmpty();
    }

    private static Map<String, String> environment(Container container) {
        return container.getEnv().stream().collect(Collectors.toMap(EnvVar::getName, EnvVar::getValue));
    }

    @Test
    void nodesCanPullTheSidecarAndTheClusterMayChooseItsUser() {
        InjectionSettings settings = new SmallRyeConfigBuilder()
                .withMapping(InjectionSettings.class)
                .withDefaultValue("redtier.injection.image-pull-secrets", "mine,registry")
                .withDefaultValue("redtier.injection.fixed-user", "false")
                .build()
                .getConfigMapping(InjectionSettings.class);

        Pod pod = inject("true", "", """
                imagePullSecrets: [{name: mine}]
                containers: [{name: hello, image: hello, ports: [{name: http, containerPort: 8080}]}]
                """, settings).pod();

        assertThat(pod.getSpec().getImagePullSecrets())
                .extracting(LocalObjectReference::getName)
                .containsExactly("mine", "registry");
        assertThat(pod.getSpec().getInitContainers().get(0).getSecurityContext().getRunAsUser())
                .isNull();
    }

    @Test
    void onlyTheSidecarGetsTheProxySettings() {
        InjectionSettings settings = new SmallRyeConfigBuilder()
                .withMapping(InjectionSettings.class)
                .withDefaultValue("redtier.injection.https-proxy", "http://proxy:3128")
                .withDefaultValue("redtier.injection.no-proxy", "corp.example,10.0.0.0/8")
                .build()
                .getConfigMapping(InjectionSettings.class);

        Pod pod = inject(
                        "true",
                        "",
                        "containers: [{name: hello, image: hello, ports: [{name: http, containerPort: 8080}]}]",
                        settings)
                .pod();

        assertThat(environment(pod.getSpec().getInitContainers().get(0)))
                .containsEntry("HTTPS_PROXY", "http://proxy:3128")
                .containsEntry("NO_PROXY", "corp.example,10.0.0.0/8");
        assertThat(environment(pod.getSpec().getContainers().get(0))).doesNotContainKey("HTTPS_PROXY");
    }

    private static Injection inject(String label, String annotations, String spec) {
        return inject(label, annotations, spec, SETTINGS);
    }

    private static Injection inject(String label, String annotations, String spec, InjectionSettings settings) {
        String metadata = OWNER + "\n" + LABELS.formatted(label) + "\n" + annotations;
        return Injection.of(
                pod("metadata:\n" + metadata.indent(2) + "spec:\n" + spec.indent(2)),
                "shop",
                NamespaceLimits.NONE,
                settings,
                TOKEN);
    }

    private static Pod pod(String yaml) {
        return Serialization.unmarshal("apiVersion: v1\nkind: Pod\n" + yaml, Pod.class);
    }
}
