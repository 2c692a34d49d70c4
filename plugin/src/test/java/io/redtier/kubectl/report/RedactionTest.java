package io.redtier.kubectl.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RedactionTest {

    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

    private final Redaction redaction = new Redaction(Set.of("Sommer2026", "Sommer2026!Sonne"), List.of());

    @Test
    void knownSecretsAndWhatLooksLikeOneIsRemovedFromText() {
        assertThat(redaction.text("login with Sommer2026!Sonne failed, Sommer2026 too"))
                .isEqualTo("login with (removed) failed, (removed) too");
        assertThat(redaction.text("redis://app:pa55word@shop.shop.svc:6379"))
                .isEqualTo("redis://(removed)@shop.shop.svc:6379");
        assertThat(redaction.text("Authorization: Bearer abcdef0123456789")).endsWith("Bearer (removed)");
        assertThat(redaction.text("{\"password\":\"geheim123\",\"user\":\"ann\"}"))
                .isEqualTo("{\"password\":\"(removed)\",\"user\":\"ann\"}");
        assertThat(redaction.text("requirepass geheim123")).isEqualTo("requirepass (removed)");
        assertThat(redaction.text("-----BEGIN EC PRIVATE KEY-----\nMHcC\n-----END EC PRIVATE KEY-----\nnext"))
                .isEqualTo("(removed)\nnext");
    }

    @Test
    void allElseStays() {
        String log = "1:M 21 Dec 2026 16:00:00.000 * Ready to accept connections tcp; 3 tokens left, user default on"
                + " shop-0:6379";

        assertThat(redaction.text(log)).isEqualTo(log);
    }

    @Test
    void removesFreeTextFromPods() throws IOException {
        String pod = """
                kind: Pod
                metadata: {name: shop-0, annotations: {note: x1}}
                spec:
                  containers:
                  - {name: agent, env: [{name: KEY, value: x2}], args: [x3], livenessProbe: {httpGet: {path: /x4}}}
                """;

        assertThat(redaction.object(YAML.readTree(pod)).toString())
                .doesNotContain("x1", "x2", "x3", "x4")
                .contains("shop-0", "agent");
    }

    @Test
    void secretsAreKnownInEachForm() throws IOException {
        assertThat(KnownSecrets.of(List.of(YAML.readTree("""
            data:
              password: U29tbWVyMjAyNg==
              shop.shop.host: c2hvcC5zaG9wLnN2Yw==
              users.conf: dXNlciBhbm4Kb24=
              port: NjM3OQ==
            """))))
                .containsExactlyInAnyOrder("Sommer2026", "U29tbWVyMjAyNg==", "user ann", "dXNlciBhbm4Kb24=");
    }
}
