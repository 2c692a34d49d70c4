package io.redtier.operator.apiclient;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.DefaultKubernetesResourceList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.redtier.crds.rediscluster.RedisCluster;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class TolerantSerializationTest {

    private final TolerantSerialization json = new TolerantSerialization(new ObjectMapper(), false);

    static Stream<Arguments> unreadable() {
        return Stream.of(
                Arguments.of(
                        "spec.autoscaling.opsPerSecondPerNode: the number is out of range",
                        "'autoscaling': {'opsPerSecondPerNode': 3000000000}"),
                Arguments.of(
                        "spec.podTemplate.spec.x: is nested more than 50 levels",
                        "'podTemplate': {'spec': {'x': " + "[".repeat(9000) + "]".repeat(9000) + "}}"),
                Arguments.of(
                        "spec.config: has a key of more than 1024", "'config': {'" + "k".repeat(60_000) + "': 'v'}"),
                Arguments.of(
                        "spec.resources.limits.memory: the quantity is out of range",
                        "'resources': {'limits': {'memory': '1e999999999'}}"),
                Arguments.of(
                        "spec.scheduling.tolerations[1].key: this version of the operator cannot read",
                        "'scheduling': {'tolerations': [{'key': 'a'}, {'key': {}}]}"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("unreadable")
    void anUnreadableObjectStaysInItsListAndNamesTheField(String problem, String field) {
        String list = "{\"items\": [" + cluster(field) + "," + cluster("'replicas': 2") + "]}";

        List<RedisCluster> read = json.unmarshal(
                        new ByteArrayInputStream(list.getBytes(UTF_8)),
                        new TypeReference<DefaultKubernetesResourceList<RedisCluster>>() {})
                .getItems();

        assertThat(read).extracting(cluster -> cluster.getSpec().getVersion()).containsExactly("8.8", "8.8");
        assertThat(UnreadableFields.problem(json.clone(read.get(0))).orElseThrow())
                .startsWith(problem);
        assertThat(UnreadableFields.problem(read.get(1))).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("unreadable")
    void aWatchEventOfAnUnreadableObjectIsDelivered(String problem, String field) {
        WatchEvent event =
                json.unmarshal("{\"type\": \"ADDED\", \"object\": " + cluster(field) + "}", WatchEvent.class);

        assertThat(UnreadableFields.problem(json.convertValue(event.getObject(), RedisCluster.class))
                        .orElseThrow())
                .startsWith(problem);
    }

    @Test
    void anUnreadableStatusFieldKeepsTheRestAndDoesNotBlockTheSpec() {
        RedisCluster cluster = json.unmarshal(
                cluster("'replicas': 2}, 'status': {'readyReplicas': {}, 'currentPrimary': 'shop-1'"),
                RedisCluster.class);

        assertThat(cluster.getStatus().getCurrentPrimary()).isEqualTo("shop-1");
        assertThat(UnreadableFields.problem(cluster)).isEmpty();
    }

    @Test
    void aStoredStatusWithDetailsIsReadAndWrittenWithoutThem() {
        RedisCluster cluster = json.unmarshal(
                cluster(
                        "'replicas': 2}, 'status': {'details': [{'type': 'Ready', 'message': 'a copy'}], 'lastPrimary': 'shop-1'"),
                RedisCluster.class);

        assertThat(UnreadableFields.problem(cluster)).isEmpty();
        assertThat(json.asJson(cluster.getStatus()))
                .contains("\"lastPrimary\":\"shop-1\"")
                .doesNotContain("details");
    }

    @Test
    void everyEdgeIsReadAndEveryNumberThatTheSchemaAllowsFitsItsJavaType() throws Exception {
        List<String> unbounded = new ArrayList<>();
        for (Class<? extends HasMetadata> kind : SchemaEdges.KINDS) {
            SchemaEdges schema = new SchemaEdges(kind);
            ObjectNode base = schema.base("edge");
            assertThat(schema.edges()).isNotEmpty();
            for (SchemaEdges.Edge edge : schema.edges()) {
                HasMetadata read = json.unmarshal(SchemaEdges.with(base, edge).toString(), kind);
                boolean ruleRejectsIt = edge.value().asLong() < 0
                        && edge.schema().findValuesAsText("rule").stream()
                                .anyMatch(rule -> rule.matches("self >= \\d+"));
                if (edge.value().isNumber() && !ruleRejectsIt) {
                    UnreadableFields.problem(read).ifPresent(unbounded::add);
                }
            }
        }
        assertThat(unbounded).isEmpty();
    }

    private static String cluster(String field) {
        return ("{'apiVersion': 'redtier.io/v1alpha1', 'kind': 'RedisCluster', 'metadata': {'name': 'shop'}, 'spec': {'version': '8.8', "
                        + field + "}}")
                .replace('\'', '"');
    }
}
