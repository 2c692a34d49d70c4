package io.redtier.spring;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Redtier;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.ResponseEntity;

/** An endpoint with a concurrency limit and a response cost, and its test for both web stacks. */
final class Chat {
    private static final BlockingQueue<CompletableFuture<ResponseEntity<String>>> OPEN = new LinkedBlockingQueue<>();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Chat() {}

    static CompletableFuture<ResponseEntity<String>> answer(String how) {
        if (how.equals("fail")) {
            throw new IllegalStateException("the test makes this request fail");
        }
        CompletableFuture<ResponseEntity<String>> later = new CompletableFuture<>();
        OPEN.add(later);
        return later;
    }

    static void verify(ConfigurableApplicationContext app) throws Exception {
        Redtier redtier = app.getBean(Redtier.class);
        CompletableFuture<HttpResponse<String>> first = get(app, "slow");
        CompletableFuture<ResponseEntity<String>> running = OPEN.poll(1, TimeUnit.MINUTES);
        assertThat(get(app, "slow").get().statusCode()).isEqualTo(429);

        running.complete(ResponseEntity.ok().header("X-Cost", "40").body("hello"));
        assertThat(first.get().body()).isEqualTo("hello");
        assertThat(first.get().headers().firstValue("X-Cost")).isEmpty();
        awaitIdle(redtier, 60);

        assertThat(get(app, "fail").get().statusCode()).isEqualTo(500);
        awaitIdle(redtier, 59);
    }

    private static void awaitIdle(Redtier redtier, long tokens) {
        eventually().untilAsserted(() -> {
            assertThat(redtier.semaphore("running").availablePermits("all")).isEqualTo(1);
            assertThat(redtier.limiter().explain("tokens", "all").now().remaining())
                    .isEqualTo(tokens);
        });
    }

    private static CompletableFuture<HttpResponse<String>> get(ConfigurableApplicationContext app, String how) {
        String base = "http://127.0.0.1:" + app.getEnvironment().getProperty("local.server.port")
                + app.getEnvironment().getProperty("server.servlet.context-path", "");
        return HTTP.sendAsync(
                HttpRequest.newBuilder(URI.create(base + "/chat/" + how))
                        .timeout(Duration.ofMinutes(1))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
