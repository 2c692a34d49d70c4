package io.redtier.crds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.crdschema.InvalidObjectException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RequiredRulesTest {

    private static final String POLICY = "clusterRef: {name: shop}, targetRefs: [{kind: Deployment, name: catalog}]";

    /** Each list has one item, and each map has the key {@code 0}, so that a path with {@code *} names one field. */
    private static final Map<String, String> COMPLETE = Map.of(
            "RedisCluster",
            """
            mode: Sentinel, replicas: 2, version: "8.8", memory: {maxMemory: 1Gi},
            auth: {users: [{name: app, commands: [+get], keys: ["a:*"], passwordSecretRef: {name: app}}]},
            backup: {destination: {pvc: {claimName: backups}}}, externalAccess: {type: LoadBalancer},
            maintenanceWindow: {start: "0 5 * * 0"}""",
            "ExternalRedis",
            "mode: Standalone, endpoints: [{host: redis.example.com}]",
            "CachePolicy",
            POLICY + """
            , keyPrefix: "a:", queues: {"0": {rate: {limit: 1}}},
            caches: {"0": {loadLimit: {maxConcurrent: 1}, staleIfError: {freshFor: 1m}},
                     "1": {strategy: RefreshAhead, refreshAhead: {threshold: 1m}, http: {paths: [/]}}}""",
            "RateLimitPolicy",
            POLICY + """
            , jwt: {issuers: [{issuer: "https://example.com", audiences: [a], jwksUrl: "https://example.com/keys"}]},
            limits: {"0": {algorithm: CalendarWindow, calendar: {period: Day}, rate: {limit: 1}, key: [{from: ClientIp}]}}""");

    static Set<String> fields() {
        return new TreeSet<>(RequiredRules.MESSAGES.keySet());
    }

    @ParameterizedTest
    @MethodSource("fields")
    void aMissingFieldHasOneErrorWithAValueToPaste(String field) throws Exception {
        String kind = field.substring(0, field.indexOf('.'));
        ObjectNode resource = (ObjectNode) Resources.YAML.readTree(
                "{apiVersion: redtier.io/v1alpha1, kind: %s, metadata: {name: shop}, spec: {%s}}"
                        .formatted(kind, COMPLETE.get(kind)));
        String name = field.substring(field.lastIndexOf('.') + 1);
        String parent = field.substring(kind.length(), field.lastIndexOf('.')).replace('.', '/');
        ((ObjectNode) resource.at(parent.replace("*", parent.matches(".*/(http|refreshAhead)") ? "1" : "0")))
                .remove(name);

        InvalidObjectException rejection = catchThrowableOfType(
                InvalidObjectException.class, () -> Resources.schema(resource).admit(resource, null));

        assertThat(rejection.causes()).singleElement().satisfies(cause -> {
            assertThat(cause.field()).endsWith("." + name);
            assertThat(cause.message()).startsWith("Required value: set ").contains(name + ": ");
        });
    }
}
