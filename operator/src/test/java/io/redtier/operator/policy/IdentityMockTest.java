package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.Features;
import io.redtier.runtime.document.PolicyDocument;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.Jedis;

/** Policies with token issuers and credentials in their keys. */
@ExtendWith(PolicyWorldExtension.class)
class IdentityMockTest {
    private static final String ISSUER = "https://login.example.com";

    private final PolicyWorld world;

    IdentityMockTest(PolicyWorld world) {
        this.world = world;
    }

    @AfterEach
    void theControllersDoOnlyWhatTheChartGrants() {
        world.assertRightsSuffice();
    }

    @Test
    void publishesOnlyThePublicKeysOfALabeledSecretAndFollowsIt() {
        String namespace = "jwks-secret";
        world.objects().shop(namespace);
        secret(namespace, Map.of(), "{'keys': [{'kty': 'RSA', 'kid': 'one', 'n': 'AQ', 'e': 'AQAB'}]}");
        policy(namespace, "jwksSecretRef: {name: keys}", "{from: Claim, name: sub}");
        assertThat(condition(namespace, "Accepted", "Invalid"))
                .contains("spec.jwt.issuers[0].jwksSecretRef", "kubectl label secret keys");

        Map<String, String> allowed = Map.of("redtier.io/use", "allowed");
        secret(
                namespace,
                allowed,
                "{'keys': [{'kty': 'RSA', 'kid': 'one', 'd': 'private'}, {'kty': 'oct', 'k': 'shared'}]}");
        PolicyDocument first = world.published(namespace);
        assertThat(keys(first)).isEqualTo("{\"keys\":[{\"kty\":\"RSA\",\"kid\":\"one\"}]}");
        assertThat(first.limits().get("per-ip").jwt()).isNull();
        report("one", first, Features.SUPPORTED, Map.of());
        condition(namespace, "Enforced", "Enforced");

        secret(namespace, allowed, "{'keys': [{'kty': 'RSA', 'kid': 'two'}]}");
        assertThat(keys(world.published(namespace, first.generation() + 1)))
                .contains("two")
                .doesNotContain("one");
        condition(namespace, "Enforced", "NotYetLoaded");

        secret(namespace, allowed, "hunter2");
        assertThat(condition(namespace, "Accepted", "Invalid"))
                .contains("has no RSA")
                .doesNotContain("hunter2");
        assertThat(keys(world.document(namespace)))
                .as("the previous keys stay in effect")
                .contains("two");
    }

    @Test
    void namesInstancesThatAreTooOldOrCannotLoadKeys() {
        String namespace = "too-old";
        world.objects().shop(namespace);
        policy(namespace, "jwksUrl: 'https://login.example.com/keys'", "{from: Claim, name: sub}");
        PolicyDocument document = world.published(namespace);

        report("api-old", document, Set.of("jwt", "secretKeys", "recording"), Map.of());
        report("api-new", document, Features.SUPPORTED, Map.of(ISSUER, "the response has status 404"));

        assertThat(condition(namespace, "IssuerKeysUnavailable", "KeysNotLoaded"))
                .startsWith("api-new cannot load the keys of " + ISSUER + ": the response has status 404");
        assertThat(condition(namespace, "Enforced", "InstancesTooOld"))
                .isEqualTo(
                        "the Redtier library or sidecar of api-old is older than 1.4.0, and may ignore or misapply this"
                                + " policy; upgrade the library, or restart the pods to get the current sidecar");
        world.event(namespace, "api", "InstancesTooOld", "api-old");

        report("api-old", document, Features.SUPPORTED, Map.of());
        condition(namespace, "Enforced", "Enforced");
    }

    @Test
    void warnsOfAnUnmarkedCredentialAndOfIssuersThatNoLimitUses() {
        String namespace = "credentials";
        world.objects().shop(namespace);
        policy(namespace, "jwksUrl: 'http://keys.auth.svc:8080/'", "{from: Header, name: x-api-key}");

        assertThat(condition(namespace, "CredentialsExposed", "KeyPartNotSecret"))
                .contains("set secret: true in spec.limits.per-user.key[0] (x-api-key)");
        assertThat(condition(namespace, "DoubtfulValues", "CorrectTheSpec")).contains("spec.jwt: has no effect");

        policy(namespace, "jwksUrl: 'http://login.example.com/keys'", "{from: Claim, name: sub}");
        assertThat(condition(namespace, "Accepted", "Invalid"))
                .containsOnlyOnce("spec.jwt.issuers[0].jwksUrl: is not allowed");
    }

    private String condition(String namespace, String type, String reason) {
        return world.condition(RateLimitPolicy.class, namespace, "api", type, reason);
    }

    private static String keys(PolicyDocument document) {
        return document.limits().get("per-user").jwt().issuers().get(0).jwks();
    }

    private void policy(String namespace, String source, String keyPart) {
        world.client()
                .resource(Serialization.unmarshal(
                        """
                metadata: {namespace: %s, name: api}
                spec:
                  clusterRef: {name: redis}
                  targetRefs: [{kind: Deployment, name: catalog}]
                  jwt: {issuers: [{issuer: '%s', audiences: [shop], %s}]}
                  limits:
                    per-ip: {algorithm: FixedWindow, rate: {limit: 9, window: 1m}, key: [{from: ClientIp}]}
                    per-user: {algorithm: FixedWindow, rate: {limit: 5, window: 1m}, key: [%s]}
                """.formatted(namespace, ISSUER, source, keyPart), RateLimitPolicy.class))
                .fieldManager("kubectl")
                .forceConflicts()
                .serverSideApply();
    }

    private void secret(String namespace, Map<String, String> labels, String content) {
        byte[] json = content.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        world.client()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName("keys")
                        .withLabels(labels)
                        .endMetadata()
                        .addToData("jwks.json", Base64.getEncoder().encodeToString(json))
                        .build())
                .fieldManager("kubectl")
                .forceConflicts()
                .serverSideApply();
    }

    private void report(String instance, PolicyDocument document, Set<String> features, Map<String, String> keyErrors) {
        InstanceReport report = new InstanceReport(
                instance,
                document.generation(),
                document.revision(),
                null,
                Map.of(),
                Map.of(),
                Set.of(),
                List.of(),
                Map.of(),
                null,
                features,
                keyErrors,
                List.of(),
                List.of());
        try (Jedis redis = world.redis().connect()) {
            redis.hset(KeySchema.reportsKey(document.workload()), instance, report.write());
        }
    }
}
