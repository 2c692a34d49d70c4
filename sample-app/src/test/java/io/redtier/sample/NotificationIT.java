package io.redtier.sample;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(ShopBackends.class)
class NotificationIT {
    @TestHTTPResource("/api/v1/notifications")
    URI address;

    @BeforeEach
    void connected() {
        ShopBackends.awaitConnected();
    }

    @Test
    void aBrowserHearsOfWhatIsForItsUser() throws IOException, InterruptedException {
        ShopUser ann = ShopUser.open("ann");
        ShopUser bob = ShopUser.open("bob");
        HttpRequest request = HttpRequest.newBuilder(address)
                .header("Cookie", ShopUser.COOKIE + "=" + ann.session())
                .header("X-User-Id", ann.name())
                .build();
        List<String> lines = new CopyOnWriteArrayList<>();
        try (Stream<String> events = HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofLines())
                .body()) {
            Thread browser = new Thread(() -> read(events, lines), "browser");
            browser.setDaemon(true);
            browser.start();
            awaitLine(lines, "event:listening");
            send(bob, bob.name(), "not for ann");
            send(bob, ann.name(), "<b>tea</b>?");
            awaitLine(lines, "event:notification");
            awaitLine(
                    lines,
                    "data:{\"to\":\"" + ann.name() + "\",\"from\":\"" + bob.name() + "\",\"text\":\"<b>tea</b>?\"}");
        }
        assertThat(lines).noneMatch(line -> line.contains("not for ann"));
    }

    private static void read(Stream<String> events, List<String> lines) {
        try {
            events.forEach(lines::add);
        } catch (UncheckedIOException e) {
            // The test has closed the connection.
        }
    }

    private static void send(ShopUser from, String to, String text) {
        from.request()
                .body("{\"to\": \"%s\", \"text\": \"%s\"}".formatted(to, text))
                .post("/api/v1/notifications")
                .then()
                .statusCode(202);
    }

    private static void awaitLine(List<String> lines, String line) {
        eventually(line).untilAsserted(() -> assertThat(lines)
                .anyMatch(found -> found.replace(": ", ":").equals(line)));
    }
}
