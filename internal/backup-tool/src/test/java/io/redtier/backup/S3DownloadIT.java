package io.redtier.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Random;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** An object store that drops each connection after 10,000 bytes. */
class S3DownloadIT {

    private final byte[] content = new byte[95_000];

    @Test
    void resumesAsLongAsItMakesProgress() throws IOException {
        assertThat(download(true)).isEqualTo(content);
    }

    /** An EOFException would be reported as a corrupt backup. */
    @Test
    void failsIfTheStoreIgnoresTheRange() {
        assertThatThrownBy(() -> download(false))
                .isInstanceOf(IOException.class)
                .isNotInstanceOf(EOFException.class);
    }

    private byte[] download(boolean ranges) throws IOException {
        new Random(1).nextBytes(content);
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> answer(exchange, ranges));
        server.start();
        try (S3Client client = S3Client.builder()
                        .endpointOverride(URI.create(
                                "http://127.0.0.1:" + server.getAddress().getPort()))
                        .forcePathStyle(true)
                        .region(Region.US_EAST_1)
                        .credentialsProvider(AnonymousCredentialsProvider.create())
                        .httpClientBuilder(UrlConnectionHttpClient.builder())
                        .build();
                InputStream in = new S3Download(client, "backups", "file")) {
            return in.readAllBytes();
        } finally {
            server.stop(0);
        }
    }

    private void answer(HttpExchange exchange, boolean ranges) throws IOException {
        String range = exchange.getRequestHeaders().getFirst("Range");
        int start = ranges && range != null ? Integer.parseInt(range.replaceAll("\\D", "")) : 0;
        exchange.sendResponseHeaders(start == 0 ? 200 : 206, content.length - start);
        exchange.getResponseBody().write(content, start, Math.min(10_000, content.length - start));
        exchange.getResponseBody().flush();
        exchange.getResponseBody().close();
    }
}
