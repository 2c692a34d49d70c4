package io.redtier.operator.rediscluster.exporter;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.ExporterSpec;
import io.redtier.crds.rediscluster.MonitoringSpec;
import io.redtier.crds.rediscluster.PodTemplate;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExporterStatefulSetTest {

    private static final String IMAGE = "oliver006/redis_exporter:v1";

    private final RedisCluster cluster = exported("{}");

    @Test
    void asksItsOwnNodeAsTheUserWithTheFewestRights() {
        Container exporter = exporter(template(false, Optional.of("secret")));

        assertThat(exporter.getImage()).isEqualTo(IMAGE);
        assertThat(exporter.getPorts()).singleElement().satisfies(port -> {
            assertThat(port.getName()).isEqualTo("metrics");
            assertThat(port.getContainerPort()).isEqualTo(9121);
        });
        assertThat(variable(exporter, "REDIS_ADDR").getValue())
                .isEqualTo("redis://shop-$(POD_INDEX).shop-nodes.shop.svc:6379");
        assertThat(variable(exporter, "REDIS_USER").getValue()).isEqualTo("redtier-exporter");
        assertThat(variable(exporter, "REDIS_PASSWORD").getValueFrom().getSecretKeyRef())
                .extracting(ref -> ref.getName() + "/" + ref.getKey())
                .isEqualTo("shop-users/exporter");
        assertThat(variable(exporter, "REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT").getValue())
                .as("which would log in wherever somebody asks it to")
                .isEqualTo("true");
    }

    @Test
    void isReplacedForANewPasswordAndTellsNothingOfIt() {
        PodTemplateSpec before = template(false, Optional.of("secret"));
        PodTemplateSpec after = template(false, Optional.of("another"));

        assertThat(after).isNotEqualTo(before).isEqualTo(template(false, Optional.of("another")));
        assertThat(Serialization.asYaml(after)).doesNotContain("another");
    }

    @Test
    void knowsTheAuthorityOfRedisAndNotItsKey() {
        PodTemplateSpec template = template(true, Optional.of("secret"));
        Container exporter = exporter(template);

        assertThat(variable(exporter, "REDIS_ADDR").getValue()).startsWith("rediss://");
        assertThat(variable(exporter, "REDIS_EXPORTER_TLS_CA_CERT_FILE").getValue())
                .isEqualTo("/etc/redtier/tls/ca.crt");
        assertThat(template.getSpec().getVolumes())
                .singleElement()
                .extracting(Volume::getSecret)
                .satisfies(secret -> {
                    assertThat(secret.getSecretName()).isEqualTo("shop-binding");
                    assertThat(secret.getItems()).extracting("key").containsExactly("ca.crt");
                });
    }

    @Test
    void prometheusHearsOfItInOneWay() {
        assertThat(template(false, Optional.empty()).getMetadata().getAnnotations())
                .containsEntry("prometheus.io/scrape", "true")
                .containsEntry("prometheus.io/port", "9121");

        MonitoringSpec monitoring = new MonitoringSpec();
        monitoring.setPodMonitor(true);
        cluster.getSpec().setMonitoring(monitoring);

        assertThat(template(false, Optional.empty()).getMetadata().getAnnotations())
                .containsOnlyKeys("linkerd.io/inject");
    }

    @Test
    void hasWhatAllPodsAreGivenAndNoContainerOfRedis() {
        cluster.getSpec().setPodTemplate(Serialization.unmarshal("""
                userId: FromCluster
                metadata: {labels: {team: shop, redtier.io/cluster: other}}
                spec:
                  imagePullSecrets: [{name: company}]
                  containers:
                  - {name: redis, env: [{name: A, value: b}]}
                  - {name: exporter, image: another}
                  volumes: [{name: more, emptyDir: {}}]
                """, PodTemplate.class));

        PodTemplateSpec template = template(false, Optional.empty());

        assertThat(exporter(template).getImage()).isEqualTo(IMAGE);
        assertThat(template.getSpec().getVolumes()).isEmpty();
        assertThat(template.getSpec().getSecurityContext().getRunAsUser()).isNull();
        assertThat(template.getSpec().getImagePullSecrets())
                .extracting(LocalObjectReference::getName)
                .containsExactlyInAnyOrder("registry", "company");
        assertThat(template.getMetadata().getLabels())
                .containsEntry("team", "shop")
                .containsEntry("redtier.io/cluster", "shop")
                .containsEntry("rediscluster", "shop");
    }

    @Test
    void theSpecNamesAnotherImageAndResources() {
        cluster.getSpec()
                .setExporter(exported("image: mine\nresources: {limits: {memory: 1Gi}}")
                        .getSpec()
                        .getExporter());

        Container exporter = exporter(template(false, Optional.empty()));

        assertThat(exporter.getImage()).isEqualTo("mine");
        assertThat(exporter.getResources().getRequests()).isNullOrEmpty();
    }

    static RedisCluster exported(String spec) {
        RedisCluster cluster = Specs.sentinel();
        cluster.getSpec().setExporter(Serialization.unmarshal(spec, ExporterSpec.class));
        return cluster;
    }

    private PodTemplateSpec template(boolean tls, Optional<String> password) {
        return ExporterStatefulSet.desired(cluster, IMAGE, List.of("registry"), 3, tls, password)
                .getSpec()
                .getTemplate();
    }

    private static Container exporter(PodTemplateSpec template) {
        assertThat(template.getSpec().getContainers()).hasSize(1);
        return template.getSpec().getContainers().get(0);
    }

    private static EnvVar variable(Container container, String name) {
        return container.getEnv().stream()
                .filter(variable -> variable.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
