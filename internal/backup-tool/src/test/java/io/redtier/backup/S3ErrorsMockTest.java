package io.redtier.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.redtier.backup.BackupConfig.Destination;
import io.redtier.runtime.contract.AddressRule;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The errors of an object store, as a backup reports them. */
class S3ErrorsMockTest {
    private static final Map<String, String> PROPERTIES = Map.of(
            "aws.accessKeyId", "the-key-id",
            "aws.secretAccessKey", "the-secret-key",
            "aws.sessionToken", "the-session-token",
            "aws.maxAttempts", "1");

    private HttpServer server;
    private S3Storage storage;

    @BeforeEach
    void start() throws IOException {
        PROPERTIES.forEach(System::setProperty);
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.start();
        String endpoint = "http://127.0.0.1:" + server.getAddress().getPort();
        storage = S3Storage.of(
                new Destination(null, "backups", "", endpoint, "us-east-1", true, null, null), AddressRule.DEFAULT);
    }

    @AfterEach
    void stop() {
        server.stop(0);
        PROPERTIES.keySet().forEach(System::clearProperty);
    }

    private static void refuse(HttpExchange exchange, int status, String code, String message) throws IOException {
        byte[] body = "<Error><Code>%s</Code><Message>%s</Message></Error>"
                .formatted(code, message)
                .getBytes(UTF_8);
        exchange.getResponseHeaders().add("x-amz-bucket-region", "eu-west-1");
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private StorageException errorOfAList(int status, String code, String message) {
        server.createContext("/", exchange -> refuse(exchange, status, code, message));
        return catchThrowableOfType(StorageException.class, () -> storage.list("", ""));
    }

    private static String stackTrace(Exception error) {
        StringWriter text = new StringWriter();
        error.printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    @ParameterizedTest
    @CsvSource({
        "301, PermanentRedirect, set s3.region to eu-west-1, denied",
        "400, AuthorizationHeaderMalformed, set s3.region to eu-west-1, denied",
        "403, AccessDenied, s3.secretRef, s3.region",
        "503, SlowDown, status 503, denied",
        "507, StorageFull, status 507, s3.secretRef"
    })
    void anErrorKeepsItsMessageAndNamesOnlyItsOwnRemedy(int status, String code, String named, String notNamed) {
        assertThat(errorOfAList(status, code, "the words of the store").getMessage())
                .contains(code, "the words of the store", named)
                .doesNotContain(notNamed);
    }

    @ParameterizedTest
    @CsvSource({"SignatureDoesNotMatch", "KMS.DisabledException"})
    void aMessageIsShortAndHasNoCredentials(String code) {
        String echo = "signed\nthe-key-id the-secret-key the-session-token " + "x".repeat(5000);

        StorageException error = errorOfAList(403, code, echo);

        assertThat(stackTrace(error)).doesNotContain("the-session-token");
        assertThat(error.getMessage())
                .contains("signed")
                .doesNotContain("the-key-id", "the-secret-key", "the-session-token", "\n")
                .hasSizeLessThan(1000);
    }

    @Test
    void aDownloadThatCannotResumeSaysWhy() throws IOException {
        server.createContext("/", exchange -> {
            if (exchange.getRequestHeaders().containsKey("Range")) {
                refuse(exchange, 400, "ExpiredToken", "the-session-token has expired");
            } else {
                exchange.sendResponseHeaders(200, 100);
                exchange.getResponseBody().write(new byte[10]);
                exchange.getResponseBody().flush();
                exchange.close();
            }
        });

        try (InputStream download = storage.read("file")) {
            IOException error = catchThrowableOfType(IOException.class, download::readAllBytes);

            assertThat(error).hasMessageContaining("has expired");
            assertThat(stackTrace(error)).doesNotContain("the-session-token");
        }
    }
}
