package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Collections;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** By default, the HTTP client of Java asks for HTTP/2 with its first request, even if that is an upload. */
class UpgradeWithBodyIT {
    private SidecarProcess sidecar;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        sidecar = new SidecarProcess(directory);
        sidecar.origin.answer("/upload", request -> {
            if (request.headers().contains("Expect")) {
                request.response().writeContinue();
            }
            request.pause().endHandler(end -> request.response().end(request.bytesRead() + " bytes"));
            sidecar.origin.after(request.query() == null ? 1 : 2000, request::resume);
        });
    }

    @AfterEach
    void stop() {
        sidecar.close();
    }

    @Test
    void anUploadLargerThanTheHeapWaitsForTheApp() throws Exception {
        BodyPublisher chunked = BodyPublishers.ofByteArrays(Collections.nCopies(100, new byte[1_000_000]));
        BodyPublisher sized = BodyPublishers.fromPublisher(chunked, 100_000_000);

        for (BodyPublisher body : new BodyPublisher[] {sized, chunked}) {
            assertThat(send(HttpClient.newHttpClient(), post("/upload?slow", body))
                            .body())
                    .isEqualTo("100000000 bytes");
        }
    }

    @Test
    void aClientThatAwaitsContinueIsServedAndASmallRequestStillUpgrades() throws Exception {
        HttpClient client = HttpClient.newHttpClient();
        HttpRequest.Builder small = post("/upload", BodyPublishers.ofString("hello"));

        assertThat(send(client, small.copy().expectContinue(true)).body()).isEqualTo("5 bytes");
        assertThat(send(client, small).body()).isEqualTo("5 bytes");
        assertThat(send(HttpClient.newHttpClient(), small))
                .returns("5 bytes", HttpResponse::body)
                .returns(HttpClient.Version.HTTP_2, HttpResponse::version);
    }

    @Test
    void laterUploadsOfAnUpgradedConnectionCountInTheMemoryBudget() throws Exception {
        HttpClient client = HttpClient.newHttpClient();
        assertThat(send(client, post("/upload", BodyPublishers.noBody())).version())
                .isEqualTo(HttpClient.Version.HTTP_2);
        sidecar.origin.answer("/unread", HttpServerRequest::pause);
        BodyPublisher large = BodyPublishers.ofByteArrays(Collections.nCopies(100, new byte[1_000_000]));
        for (int i = 0; i < 20; i++) {
            var unused = client.sendAsync(post("/unread", large).build(), BodyHandlers.discarding());
        }

        // Each has a stalled connection to the app, and at least half a flow control window of its body.
        ApiWorld.patiently().until(() -> sidecar.metric("memory_reserved_bytes") > 20 * (128 + 32) * 1024);
    }

    private HttpRequest.Builder post(String target, BodyPublisher body) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + sidecar.port + target))
                .POST(body);
    }

    private static HttpResponse<String> send(HttpClient client, HttpRequest.Builder request) throws Exception {
        return client.sendAsync(request.build(), BodyHandlers.ofString()).get(3, TimeUnit.MINUTES);
    }
}
