package io.redtier.operator.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.AuthSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.SecretKeyRef;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.status.Conditions;
import io.redtier.operator.status.TestConditions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PasswordConsentTest {

    private static final StatusCondition READY = TestConditions.isTrue("Ready", "Serving", "shop-0 takes writes");

    private final Map<String, Secret> secrets =
            new HashMap<>(Map.of("own", secret(Map.of("redtier.io/use", "allowed")), "foreign", secret(Map.of())));
    private final RedisCluster cluster = Specs.standalone();

    @Test
    void aNewRedisClusterUsesWhatAllowsIt() {
        name("own", "password");
        assertThat(isGiven("own", "password")).isTrue();
        assertThat(look()).isEqualTo("True Allowed");

        name("foreign", "password");
        assertThat(isGiven("foreign", "password")).isFalse();
        assertThat(look()).isEqualTo("False SecretNotAllowed");
        assertThat(isGiven("foreign", "password")).as("the next time").isFalse();
    }

    @Test
    void whatAnEarlierOperatorTookGoesOnAndNothingElseOfThatSecret() {
        name("foreign", "password");
        remember(List.of(), READY);

        assertThat(isGiven("foreign", "password")).isTrue();
        assertThat(look()).isEqualTo("False SecretNotAllowed");
        assertThat(isGiven("foreign", "password")).as("the next time").isTrue();
        assertThat(PasswordConsent.condition(cluster, secrets::get).message())
                .endsWith("kubectl label secret foreign -n shop redtier.io/use=allowed")
                .hasSizeLessThanOrEqualTo(200);

        Secret replaced = secrets.remove("foreign");
        look();
        secrets.put("foreign", replaced);
        assertThat(isGiven("foreign", "password")).as("deleted and made anew").isTrue();

        name("foreign", "token");
        assertThat(isGiven("foreign", "token")).isFalse();
        look();
        name("foreign", "password");
        assertThat(isGiven("foreign", "password"))
                .as("given up and taken again")
                .isFalse();
    }

    @Test
    void consentTakenBackCounts() {
        name("own", "password");
        remember(List.of(), READY);
        look();

        secrets.put("own", secret(Map.of()));
        assertThat(isGiven("own", "password")).isFalse();
    }

    private void name(String secret, String key) {
        cluster.getSpec().setAuth(Serialization.unmarshal("""
                        enabled: true
                        users:
                        - {name: a, passwordSecretRef: {name: %s, key: %s}}
                        """.formatted(secret, key), AuthSpec.class));
    }

    private boolean isGiven(String name, String key) {
        SecretKeyRef ref = new SecretKeyRef();
        ref.setName(name);
        ref.setKey(key);
        return PasswordConsent.isGiven(cluster, ref, secrets.get(name));
    }

    /** Writes what there is to remember into the status, as a reconciliation does. */
    private String look() {
        StatusCondition condition = PasswordConsent.condition(cluster, secrets::get);
        remember(PasswordConsent.withoutConsent(cluster, secrets::get), READY, condition);
        return condition.truth().text() + " " + condition.reason();
    }

    private void remember(List<String> unlabelled, StatusCondition... conditions) {
        RedisClusterStatus status = new RedisClusterStatus();
        status.setConditions(Conditions.merge(new ArrayList<>(), List.of(conditions), 1L, Instant.EPOCH));
        status.setUnlabelledPasswords(unlabelled);
        cluster.setStatus(status);
    }

    private static Secret secret(Map<String, String> labels) {
        return new SecretBuilder()
                .withNewMetadata()
                .withLabels(labels)
                .endMetadata()
                .build();
    }
}
