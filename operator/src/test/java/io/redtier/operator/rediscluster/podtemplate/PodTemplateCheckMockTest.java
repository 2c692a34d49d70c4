package io.redtier.operator.rediscluster.podtemplate;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.PodTemplate;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.ManualClock;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.BlockingError;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What a podTemplate names is used only if it says so itself. */
@EnableKubernetesMockClient(
        crud = true,
        https = false,
        kubernetesClientBuilderCustomizer = PodTemplateCheckMockTest.Patient.class)
class PodTemplateCheckMockTest {

    /** A loaded machine takes its time for a first connection. */
    public static final class Patient implements Consumer<KubernetesClientBuilder> {
        @Override
        public void accept(KubernetesClientBuilder builder) {
            builder.withHttpClientBuilderConsumer(http -> http.connectTimeout(1, TimeUnit.MINUTES));
        }
    }

    private static final Duration EVERY = Duration.ofSeconds(30);

    KubernetesMockServer server;
    KubernetesClient client;

    private final ManualClock clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
    private final PodTemplateCheck check = new PodTemplateCheck(new ClusterMemory(), clock, EVERY);

    private String told(String podTemplate) {
        RedisCluster cluster = Specs.sentinel();
        cluster.getSpec().setPodTemplate(Serialization.unmarshal(podTemplate, PodTemplate.class));
        return check.error(cluster, client).map(BlockingError::message).orElse("");
    }

    private void apply(String kind, String name, String metadata) {
        client.resource("apiVersion: v1\nkind: " + kind + "\nmetadata: {namespace: shop, name: " + name + ", "
                        + metadata + "}\n")
                .createOr(existing -> existing.update());
    }

    @Test
    void everythingThatIsNamedHasToAllowIt() {
        String all = """
                spec:
                  serviceAccountName: cloud
                  imagePullSecrets: [{name: registry}]
                  volumes:
                  - {name: a, secret: {secretName: certificate}}
                  - {name: b, persistentVolumeClaim: {claimName: books}}
                  - {name: c, projected: {sources: [{configMap: {name: settings}}]}}
                  containers:
                  - name: redis
                    env: [{name: A, valueFrom: {secretKeyRef: {name: token, key: a}}}]
                  - {name: more, image: a, envFrom: [{configMapRef: {name: flags}}]}
                """;
        apply("Secret", "token", "labels: {}");
        assertThat(told(all))
                .contains("the ServiceAccount cloud, which does not exist in namespace shop; create it")
                .contains("the Secret token, which has no opt-in label")
                .contains("kubectl label serviceaccount cloud -n shop redtier.io/use=allowed")
                .contains("kubectl label secret registry ")
                .contains("kubectl label secret certificate ")
                .contains("kubectl label persistentvolumeclaim books ")
                .contains("kubectl label configmap settings ")
                .contains("kubectl label secret token ")
                .contains("kubectl label configmap flags ");

        String allowed = "labels: {redtier.io/use: allowed}";
        apply("ServiceAccount", "cloud", allowed);
        apply("Secret", "registry", allowed);
        apply("Secret", "certificate", allowed);
        apply("PersistentVolumeClaim", "books", allowed);
        apply("ConfigMap", "settings", allowed);
        apply("Secret", "token", allowed);
        apply("ConfigMap", "flags", allowed);
        assertThat(told(all)).isEmpty();

        apply("Secret", "token", "labels: {}");
        clock.advance(EVERY.plusSeconds(1));
        assertThat(told(all)).as("taken back").contains("the Secret token, which has no opt-in label");
    }

    @Test
    void theOwnPasswordIsForOwnContainersAlone() {
        String own = """
                spec:
                  containers:
                  - name: exporter
                    image: a
                    env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: shop-binding, key: password}}}]
                """;
        assertThat(told(own)).as("before there is one").isEmpty();

        apply("Secret", "shop-binding", "labels: {}");
        clock.advance(EVERY.plusSeconds(1));
        assertThat(told(own)).as("of somebody else").contains("Secret shop-binding");

        apply(
                "Secret",
                "shop-binding",
                "ownerReferences: [{apiVersion: redtier.io/v1alpha1, kind: RedisCluster, name: shop, uid: c1}]");
        assertThat(told(own)).isEmpty();
    }

    @Test
    void labelsDoNotTakeTheRequestsOfOtherServices() {
        client.resource("""
                        apiVersion: v1
                        kind: Service
                        metadata: {namespace: shop, name: payments}
                        spec: {selector: {app: payments}}
                        """).create();
        assertThat(told("metadata: {labels: {team: shop}}")).isEmpty();
        clock.advance(EVERY.plusSeconds(1));
        assertThat(told("metadata: {labels: {app: payments}}")).contains("the Service payments", "use other labels");
    }

    @Test
    void anOperatorWithTheRoleOfAnEarlierChartSaysWhatItLacks() {
        server.expect()
                .get()
                .withPath("/api/v1/namespaces/shop/serviceaccounts/cloud")
                .andReturn(
                        HttpURLConnection.HTTP_FORBIDDEN,
                        new StatusBuilder()
                                .withCode(HttpURLConnection.HTTP_FORBIDDEN)
                                .build())
                .always();

        assertThat(told("spec: {serviceAccountName: cloud}")).contains("the verb get on serviceaccounts");
    }
}
