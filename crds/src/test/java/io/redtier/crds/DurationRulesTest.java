package io.redtier.crds;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.crdschema.Cause;
import io.redtier.crdschema.InvalidObjectException;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationRulesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ttl: 1d                                                               |
            ttl: 3999d23h59m59s                                                   |
            ttl: 0d                                                               | at least 100ms
            ttl: 4000d                                                            | use at most 3999d
            ttl: 1w                                                               | such as 7d
            ttl: 1h1d                                                             | use a duration
            ttl: 1d, staleIfError: {freshFor: 23h59m}                             |
            ttl: 24h, staleIfError: {freshFor: 1d}                                | must be shorter than ttl
            ttl: 3d, strategy: RefreshAhead, refreshAhead: {threshold: 1d12h}     |
            ttl: 3d, strategy: RefreshAhead, refreshAhead: {threshold: 1d12h1ms}  | more than half of ttl 3d
            """)
    void theRulesOfACacheCountADayAs24Hours(String cache, String error) throws IOException {
        assertError(
                "CachePolicy",
                "clusterRef: {name: a}, targetRefs: [{kind: Deployment, name: a}], keyPrefix: 'a:', caches: {a: {"
                        + cache + "}}",
                error);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            auth: {rotation: {every: 365d, overlap: 30d}}                         |
            auth: {rotation: {every: 365d1s}}                                     | from 1h to 365d
            auth: {rotation: {every: 1d, overlap: 24h}}                           | longer than overlap
            maintenanceWindow: {start: "0 5 * * 0", duration: 7d}                 |
            maintenanceWindow: {start: "0 5 * * 0", duration: 8d}                 | from 1m to 7d
            """)
    void theRulesOfARedisClusterCountADayAs24Hours(String field, String error) throws IOException {
        assertError("RedisCluster", "mode: Standalone, version: '8.8', memory: {maxMemory: 1Gi}, " + field, error);
    }

    private static void assertError(String kind, String spec, String error) throws IOException {
        ObjectNode resource = (ObjectNode) Resources.YAML.readTree(
                "{apiVersion: redtier.io/v1alpha1, kind: %s, metadata: {name: a}, spec: {%s}}".formatted(kind, spec));
        List<String> errors = errors(resource);
        if (error == null) {
            assertThat(errors).isEmpty();
        } else {
            assertThat(errors)
                    .anyMatch(text -> text.contains(error))
                    .noneMatch(text -> text.contains("evaluating rule"));
        }
    }

    private static List<String> errors(ObjectNode resource) {
        try {
            Resources.schema(resource).admit(resource, null);
            return List.of();
        } catch (InvalidObjectException e) {
            return e.causes().stream().map(Cause::toString).toList();
        }
    }
}
