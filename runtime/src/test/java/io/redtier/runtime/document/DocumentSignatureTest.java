package io.redtier.runtime.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.DocumentSignature;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DocumentSignatureTest {
    private static final String KEY = "0123456789abcdef";
    private static final Workload CATALOG = new Workload("shop", "Deployment", "catalog");

    private byte[] json;
    private byte[] signed;

    @BeforeEach
    void sign() throws IOException {
        json = PolicyDocuments.write(PolicyDocuments.read(PolicyDocumentsTest.example()));
        signed = DocumentSignature.sign(json, CATALOG, KEY);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Test
    void staysAsLaterLibrariesWillReadIt() {
        assertThat(text(DocumentSignature.sign(bytes("{\"schemaVersion\":1}"), CATALOG, KEY)))
                .isEqualTo("{\"signature\":\"121565a6005e0abd0f64f7ec1536cdc2f8f5d2ea92108cc631c529cc72aedbe1\","
                        + "\"schemaVersion\":1}");
    }

    @Test
    void whatWasSignedIsGenuineAndComesBackByteByByte() {
        assertThat(DocumentSignature.isGenuine(signed, CATALOG, KEY)).isTrue();
        assertThat(DocumentSignature.remove(signed)).isEqualTo(json);
        assertThat(DocumentSignature.remove(json)).isEqualTo(json);
    }

    /** They read what is stored as it is, and of an unchanged document only the first 512 bytes. */
    @Test
    void librariesWithoutSignaturesReadTheSameDocument() {
        assertThat(PolicyDocuments.read(signed)).isEqualTo(PolicyDocuments.read(json));
        assertThat(text(signed).substring(0, 512)).contains("\"generation\":", "\"revision\":");
    }

    @Test
    void nothingElseIsGenuine() {
        Workload mailer = new Workload("shop", "Deployment", "mailer");
        assertThat(DocumentSignature.isGenuine(json, CATALOG, KEY))
                .as("not signed")
                .isFalse();
        assertThat(DocumentSignature.isGenuine(signed, CATALOG, "another key of 16"))
                .as("by somebody else")
                .isFalse();
        assertThat(DocumentSignature.isGenuine(signed, CATALOG, ""))
                .as("without a key")
                .isFalse();
        assertThat(DocumentSignature.isGenuine(signed, mailer, KEY))
                .as("for another workload")
                .isFalse();
        assertThat(DocumentSignature.isGenuine(
                        bytes(text(signed).replaceFirst("\"generation\":\\d+", "\"generation\":99")), CATALOG, KEY))
                .as("changed")
                .isFalse();
        assertThat(DocumentSignature.isGenuine(bytes(text(signed) + " "), CATALOG, KEY))
                .as("longer")
                .isFalse();
        assertThat(DocumentSignature.isGenuine(bytes("{\"signature\":\""), CATALOG, KEY))
                .as("cut off")
                .isFalse();
    }
}
