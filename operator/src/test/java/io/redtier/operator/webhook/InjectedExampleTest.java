package io.redtier.operator.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.operator.admission.NamespaceLimits;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The whole pod that the webhook makes of the example of docs/sidecar.md, with the settings that the chart has. {@code
 * helm/check} compares the same file with what the chart for apps renders.
 */
class InjectedExampleTest {
    private static final Path PAGE = Path.of("../docs/sidecar.md");
    private static final Path BY_HAND = Path.of("../docs/sidecar.yaml");
    private static final Path GOLDEN = Path.of("src/test/resources/golden/injected-pod.yaml");

    /** With {@code -Dgolden.update} the file is written anew: read the difference before you commit it. */
    @Test
    void isThatOfTheGoldenFile() throws IOException {
        Pod actual = injected();
        if (System.getProperty("golden.update") != null) {
            Files.writeString(GOLDEN, Serialization.asYaml(actual));
        }

        assertThat(actual).isEqualTo(Serialization.unmarshal(Files.readString(GOLDEN), Pod.class));
    }

    @Test
    void isWhatTheFileForClustersWithoutWebhookHas() throws IOException {
        assertThat(template(Files.readString(BY_HAND)).getSpec())
                .isEqualTo(injected().getSpec());
    }

    private static Pod injected() throws IOException {
        InjectionSettings settings = new SmallRyeConfigBuilder()
                .withMapping(InjectionSettings.class)
                .build()
                .getConfigMapping(InjectionSettings.class);
        PodTemplateSpec template = template(Files.readString(PAGE).split("```yaml\n|```\n", -1)[1]);
        Pod pod = new PodBuilder()
                .withMetadata(template.getMetadata())
                .editMetadata()
                .addToLabels("pod-template-hash", "5d4f")
                .addNewOwnerReference()
                .withApiVersion("apps/v1")
                .withKind("ReplicaSet")
                .withName("hello-5d4f")
                .withController(true)
                .endOwnerReference()
                .endMetadata()
                .withSpec(template.getSpec())
                .build();
        Injection injection = Injection.of(pod, "shop", NamespaceLimits.NONE, settings, "a-random-text-of-your-own");
        assertThat(injection.warnings()).isEmpty();
        return injection.pod();
    }

    /** The pod template of the Deployment among some objects, without image and command of the app. */
    private static PodTemplateSpec template(String objects) {
        String deployment = Stream.of(objects.split("---\n"))
                .filter(yaml -> yaml.contains("kind: Deployment\n"))
                .findFirst()
                .orElseThrow();
        return new PodTemplateSpecBuilder(Serialization.unmarshal(deployment, Deployment.class)
                        .getSpec()
                        .getTemplate())
                .editSpec()
                .editFirstContainer()
                .withImage(null)
                .withCommand()
                .endContainer()
                .endSpec()
                .build();
    }
}
