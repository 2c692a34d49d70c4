package io.redtier.manifests.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.manifests.read.Finding;
import io.redtier.manifests.read.SourceFile;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sizes, schedules and value types that the CRDs do not check. */
class TypedValuesTest {

    private static List<String> check(String yaml) {
        return ManifestCheck.of(List.of(new SourceFile("f", yaml.getBytes(UTF_8))), CheckOptions.DEFAULT)
                .findings()
                .stream()
                .map(Finding::text)
                .toList();
    }

    private static List<String> checkCluster(String fields) {
        return check("""
                apiVersion: redtier.io/v1
                kind: RedisCluster
                metadata: {name: shop}
                spec: {mode: Standalone, version: "8.8",
                  %s}
                """.formatted(fields));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            memory: {maxMemory: "1e99999999"}               | memory.maxMemory
            memory: {maxMemory: "1e100"}                    | memory.maxMemory
            persistence: {mode: AOF, size: "1e99999999999"} | persistence.size
            resources: {limits: {memory: "1E+100"}}         | resources.limits.memory
            podTemplate: {spec: {volumes: [{name: a, emptyDir: {sizeLimit: "1e100"}}]}} | podTemplate.spec.volumes[0].emptyDir.sizeLimit
            """)
    void rejectsTheQuantitiesThatTheOperatorRejects(String fields, String field) {
        assertThat(checkCluster(fields))
                .containsExactly("f:5: error: RedisCluster default/shop: spec." + field
                        + ": the quantity is out of range; use a value such as 500m or 2Gi");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1e9", "1e009", "1e99", "8Ei"})
    void acceptsTheQuantitiesThatTheOperatorAccepts(String size) {
        assertThat(checkCluster("memory: {maxMemory: '" + size + "'}, config: {dbfilename-x: '1e100'}"))
                .isEmpty();
    }

    @Test
    void externalAccessNeedsAChoiceAboutTls() {
        String fields = "memory: {maxMemory: 1Gi}, externalAccess: {type: LoadBalancer}";

        assertThat(checkCluster(fields))
                .singleElement()
                .asString()
                .contains("f:5: error:", "spec.externalAccess: spec.tls is not set", "tls: {enabled: false}");
        assertThat(checkCluster(fields + ", tls: null")).hasSize(1);
        assertThat(checkCluster(fields + ", tls: {}")).isEmpty();
        assertThat(checkCluster(fields + ", tls: {enabled: false}")).isEmpty();
    }

    @Test
    void warnsOfAWeekdayStepThatIncludedSunday() {
        String fields = "memory: {maxMemory: 1Gi}, maintenanceWindow: {start: 0 5 * * %s}";

        assertThat(checkCluster(fields.formatted("1/2")))
                .singleElement()
                .asString()
                .startsWith("f:5: warning: RedisCluster default/shop: spec.maintenanceWindow.start: the weekday step");
        assertThat(checkCluster(fields.formatted("1-6/2"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ports: [{containerPort: $PORT}]       | ports[0].containerPort: the value has the wrong type; use an integer
            ports: [{containerPort: 99999999999}] | ports[0].containerPort: the number is out of range; use a smaller number
            ports: {containerPort: 80}            | ports: the value has the wrong type; use a list
            ports: [8080]                         | ports[0]: the value has the wrong type; use a mapping
            args: run                             | args: the value has the wrong type; use a list
            image: {name: app}                    | image: the value has the wrong type; use a string
            tty: maybe                            | tty: the value has the wrong type; use true or false
            resources: {limits: [1]}              | resources.limits: the value has the wrong type; use a mapping
            """)
    void namesAMistypedFieldOfADeploymentAndItsType(String field, String message) {
        assertThat(check("""
                        apiVersion: apps/v1
                        kind: Deployment
                        metadata: {name: web}
                        spec:
                          template:
                            metadata: {labels: {redtier.io/inject: "true"}}
                            spec:
                              containers:
                                - name: app
                                  %s
                        """.formatted(field)))
                .singleElement()
                .asString()
                .startsWith("f:10: warning: Deployment default/web: spec.template.spec.containers[0]." + message);
    }
}
