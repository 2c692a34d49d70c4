package io.redtier.spring;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.HttpContract;
import io.redtier.testredis.Slow;
import io.redtier.testredis.Waits;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

@Slow
class WebFluxConnectionsIT {

    private static HttpContract contract;
    private static ConfigurableApplicationContext app;

    @RestController
    static class Routes {
        @GetMapping("/later")
        Mono<String> later() {
            return Mono.delay(Duration.ofMillis(50)).thenReturn("body later\n");
        }

        @GetMapping("/now")
        String now() {
            return "body now\n";
        }
    }

    @BeforeAll
    static void start() {
        contract = new HttpContract();
        RedtierBuilderCustomizer policies = redtier -> redtier.document(contract.policies());
        app = Applications.start(new SpringApplicationBuilder(Applications.Base.class, Routes.class)
                .web(WebApplicationType.REACTIVE)
                .initializers(context -> ((GenericApplicationContext) context).registerBean(SpringWebFluxIT.netty()))
                .initializers(context -> context.getBeanFactory().registerSingleton("policies", policies))
                .properties("spring.main.banner-mode=off", "server.address=127.0.0.1", "server.port=0"));
    }

    @AfterAll
    static void stop() throws IOException {
        app.close();
        contract.close();
    }

    /** Pipelining always queues the second request. Without pipelining, only a race with the first response does. */
    @Test
    void keepsReadingAfterAQueuedRequestIsAnsweredImmediately() throws IOException {
        int port = app.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout((int) Waits.LIMIT.toMillis());
            BufferedReader responses = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
            for (int round = 0; round < 3; round++) {
                socket.getOutputStream().write((request("/later") + request("/now")).getBytes(US_ASCII));

                assertThat(responses
                                .lines()
                                .filter(line -> line.startsWith("body "))
                                .limit(2))
                        .containsExactly("body later", "body now");
            }
        }
    }

    @Test
    void servesAMockRequestThatHasNoConnection() {
        WebTestClient client = WebTestClient.bindToApplicationContext(app)
                .configureClient()
                .responseTimeout(Waits.LIMIT)
                .build();

        assertThat(status(client, "/now")).isEqualTo(200);
        assertThat(status(client, "/contract/private")).isEqualTo(401);
    }

    /** The assertions of {@code expectStatus} are not binary compatible between Spring 6 and 7. */
    private static int status(WebTestClient client, String path) {
        return client.get()
                .uri(path)
                .exchange()
                .expectBody()
                .returnResult()
                .getStatus()
                .value();
    }

    private static String request(String path) {
        return "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
    }
}
