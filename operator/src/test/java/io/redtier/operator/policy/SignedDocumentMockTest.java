package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.policy.CachePolicy;
import io.redtier.runtime.contract.DocumentSignature;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.Workload;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.Jedis;

/** The documents in Redis are signed with the key of the workload's binding, each test in a namespace of its own. */
@ExtendWith(PolicyWorldExtension.class)
class SignedDocumentMockTest {

    private static final String ENTRY = "document-signing-key";

    private final PolicyWorld world;
    private final PolicyObjects objects;

    SignedDocumentMockTest(PolicyWorld world) {
        this.world = world;
        this.objects = world.objects();
    }

    @AfterEach
    void theControllersDoOnlyWhatTheChartGrants() {
        world.assertRightsSuffice();
    }

    @Test
    void fromTheFirstPolicyToTheLast() {
        publish("signed");
        String key = secrets("signed").binding(ENTRY);
        assertThat(isSigned("signed", key)).isTrue();
        assertThat(world.configMap("signed").getData().get("policies.json")).doesNotContain("\"signature\"");

        world.client()
                .resources(CachePolicy.class)
                .inNamespace("signed")
                .withName("catalog")
                .delete();
        world.eventually(
                "the document is empty",
                () -> assertThat(world.inRedis("signed").caches()).isEmpty());
        assertThat(isSigned("signed", key)).as("the last one, too").isTrue();
    }

    @Test
    void whatAnEarlierOperatorWroteIsSignedUnderTheSameGeneration() {
        PolicyDocument document = publish("signed-later");
        write("signed-later", PolicyDocuments.write(document));

        String key = secrets("signed-later").binding(ENTRY);
        world.eventually(
                "it is signed", () -> assertThat(isSigned("signed-later", key)).isTrue());
        assertThat(world.published("signed-later")).isEqualTo(document);
    }

    @Test
    void aGenerationAtTheEndOfAllNumbersIsNotFollowed() {
        PolicyDocument document = publish("signed-huge");
        write("signed-huge", PolicyDocuments.write(document.withGeneration(Long.MAX_VALUE)));

        assertThat(world.published("signed-huge", document.generation())).isEqualTo(document);
    }

    @Test
    void peopleCanReplaceTheKey() {
        PolicyDocument document = publish("signed-anew");
        String replaced = "replaced-by-people";
        world.edit(
                world.client().secrets().inNamespace("signed-anew").withName("deployment-catalog-redtier-binding"),
                secret -> secret.getData()
                        .put(ENTRY, Base64.getEncoder().encodeToString(replaced.getBytes(StandardCharsets.UTF_8))));

        world.eventually("it is signed anew", () -> assertThat(isSigned("signed-anew", replaced))
                .isTrue());
        assertThat(secrets("signed-anew").binding(ENTRY)).isEqualTo(replaced);
        assertThat(world.published("signed-anew")).isEqualTo(document);
    }

    private PolicyDocument publish(String namespace) {
        objects.shop(namespace);
        objects.cachePolicy(namespace, "catalog", "{name: redis}", namespace + ":", "caches: {products: {ttl: 1h}}");
        return world.published(namespace);
    }

    private void write(String namespace, byte[] stored) {
        try (Jedis jedis = world.redis().connect()) {
            jedis.set(key(namespace), stored);
        }
    }

    private boolean isSigned(String namespace, String key) {
        try (Jedis jedis = world.redis().connect()) {
            return DocumentSignature.isGenuine(jedis.get(key(namespace)), workload(namespace), key);
        }
    }

    private static byte[] key(String namespace) {
        return KeySchema.policyKey(workload(namespace)).getBytes(StandardCharsets.UTF_8);
    }

    private static Workload workload(String namespace) {
        return new Workload(namespace, "Deployment", "catalog");
    }

    private WorkloadSecrets secrets(String namespace) {
        return new WorkloadSecrets(world, namespace);
    }
}
