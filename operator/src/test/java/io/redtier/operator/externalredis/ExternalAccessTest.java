package io.redtier.operator.externalredis;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.externalredis.ExternalRedis;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What an ExternalRedis may use, and where it may lead. */
class ExternalAccessTest {

    private static final String AUTH = "auth: {secretRef: {name: login}}";

    @Test
    void aSecretThatNobodyHasAllowedIsNotRead() {
        ExternalAccess access = access(AUTH, secret("", "password: c2VjcmV0"));

        assertThat(access.redis()).isEmpty();
        assertThat(access.problems())
                .singleElement()
                .asString()
                .isEqualTo("spec.auth.secretRef: the Secret login lacks the opt-in label; to allow its use, run:"
                        + " kubectl label secret login -n shop redtier.io/use=allowed");
    }

    @Test
    void saysWhichEntriesThereAre() {
        assertThat(access(AUTH, secret("redtier.io/use: allowed", "redis-password: c2VjcmV0"))
                        .problems())
                .containsExactly("spec.auth.secretRef.passwordKey: the Secret login has no key password; use one of its"
                        + " keys: redis-password");
        assertThat(access(
                                "auth: {secretRef: {name: login, passwordKey: redis-password}}",
                                secret("redtier.io/use: allowed", "redis-password: c2VjcmV0"))
                        .redis())
                .contains(new ExternalAccess.Login(null, "secret"));
    }

    @Test
    void aCertificateNeedsItsKeyAndItsAuthority() {
        String tls = "tls: {secretRef: {name: login}}";

        assertThat(access(tls, secret("redtier.io/use: allowed", "tls.crt: YQ=="))
                        .problems())
                .singleElement()
                .asString()
                .contains("no key ca.crt");
        assertThat(access(tls, secret("redtier.io/use: allowed", "ca.crt: YQ==, tls.crt: YQ=="))
                        .problems())
                .singleElement()
                .asString()
                .contains("only one of tls.crt and tls.key");
    }

    private static ExternalAccess access(String spec, Secret login) {
        ExternalRedis external = Serialization.unmarshal("""
                metadata: {namespace: shop, name: legacy}
                spec: {mode: Standalone, endpoints: [{host: redis}], %s}
                """.formatted(spec), ExternalRedis.class);
        return ExternalAccess.of(external, Map.of("login", login)::get);
    }

    private static Secret secret(String labels, String data) {
        return Serialization.unmarshal("""
                metadata: {namespace: shop, name: login, labels: {%s}}
                data: {%s}
                """.formatted(labels, data), Secret.class);
    }
}
