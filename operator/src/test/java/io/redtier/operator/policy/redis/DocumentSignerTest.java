package io.redtier.operator.policy.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.redtier.runtime.contract.DocumentSignature;
import io.redtier.runtime.document.Workload;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Test;

class DocumentSignerTest {

    private static final Workload CATALOG = new Workload("shop", "Deployment", "catalog");
    private static final String JSON = "{\"schemaVersion\":1}";

    @Test
    void signsOnceABindingCanHaveTheKey() {
        DocumentSigner signer = new DocumentSigner(CATALOG, null);
        assertThat(signer.sign(JSON)).isEqualTo(JSON);

        String key = signer.key(null);
        assertThat(key).hasSizeGreaterThanOrEqualTo(32);
        assertThat(isSigned(signer, key)).isTrue();
        assertThat(new DocumentSigner(CATALOG, null).key(null)).isNotEqualTo(key);
    }

    @Test
    void theKeyIsThatOfTheBindingAndOutlivesIt() {
        DocumentSigner restarted = new DocumentSigner(CATALOG, binding("0123456789abcdef"));
        assertThat(isSigned(restarted, "0123456789abcdef")).isTrue();
        assertThat(restarted.key(null)).isEqualTo("0123456789abcdef");
        assertThat(restarted.key(binding("replaced-by-people"))).isEqualTo("replaced-by-people");
        assertThat(isSigned(restarted, "replaced-by-people")).isTrue();
    }

    @Test
    void aKeyThatCanBeGuessedOrReadInTwoWaysIsPutRight() {
        DocumentSigner signer = new DocumentSigner(CATALOG, binding("0123456789abcdef"));
        assertThat(signer.key(binding("short"))).isEqualTo("0123456789abcdef");
        assertThat(signer.key(binding(" 0123456789 abcdef"))).isEqualTo("0123456789abcdef");
    }

    private static boolean isSigned(DocumentSigner signer, String key) {
        return DocumentSignature.isGenuine(signer.sign(JSON).getBytes(StandardCharsets.UTF_8), CATALOG, key);
    }

    private static Secret binding(String key) {
        return new SecretBuilder()
                .addToData(
                        "document-signing-key",
                        Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.UTF_8)))
                .build();
    }
}
