package io.redtier.apps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.runtime.testing.OneRedis;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** docs/add-redtier.md does what it says: its files are pasted into an empty folder, and its commands are run. */
@Timeout(300)
class AddRedtierPageIT {

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    /** What the build has made, before it is in anybody's repository. */
    @TempDir
    static Path repository;

    @TempDir
    Path folder;

    private static Page page;

    @BeforeAll
    static void read() throws IOException {
        page = Page.read(Path.of("..", "..", "docs", "add-redtier.md"));
        new LocalRepository(repository).addLibraries();
    }

    private PageApp app(String section) throws IOException {
        return page.app(section, folder, repository, REDIS.server().address());
    }

    @Test
    @Slow
    void plainJava() throws Exception {
        assertThat(app("Plain Java").runToItsEnd())
                .containsSubsequence(
                        "lamp 42 LOADED, allowed: true", "lamp 42 HIT, allowed: true", "lamp 42 HIT, allowed: false");
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.2.1", "3.5.16"})
    @Slow
    void springBoot(String version) throws Exception {
        PageApp shop = app("Spring Boot");
        shop.replace("pom.xml", "<version>4.2.1</version>", "<version>" + version + "</version>");
        servesAndLimits(shop);
    }

    @Test
    @Slow
    void quarkus() throws Exception {
        servesAndLimits(app("Quarkus"));
    }

    /** Also shows that the Quarkus BOM, whose Protocol Buffers are too old for the compiler, does not reach it. */
    @Test
    @Slow
    void quarkusDevModeFollowsKubernetesManifests() throws Exception {
        String arguments = app("Quarkus").arguments();
        PageApp shop = new PageApp(folder, repository, null, arguments);
        shop.replace("pom.xml", "<artifactId>quarkus-rest</artifactId>", """
                <artifactId>quarkus-rest</artifactId></dependency><dependency><groupId>io.redtier</groupId>
                <artifactId>redtier-testkit-yaml</artifactId><version>%s</version><scope>provided</scope>
                """.formatted(LocalRepository.VERSION));
        Files.writeString(
                Files.createDirectories(folder.resolve("src/main/resources")).resolve("application.properties"),
                "quarkus.redtier.devservices.manifests=k8s");
        Files.copy(
                Path.of("../../crds/examples/shop.yaml"),
                Files.createDirectory(folder.resolve("k8s")).resolve("shop.yaml"));

        try (PageApp.Running running = shop.start()) {
            assertThat(running.get("/reports/bob").statusCode()).isEqualTo(200);
            assertThat(running.get("/products/42").body())
                    .isEqualTo(running.get("/products/42").body());

            shop.replace("k8s/shop.yaml", "limit: 20", "limit: 0");
            AtomicInteger user = new AtomicInteger();
            await().atMost(Duration.ofMinutes(1))
                    .until(() ->
                            running.get("/reports/" + user.incrementAndGet()).statusCode() != 200);
        }
    }

    private static void servesAndLimits(PageApp shop) throws Exception {
        try (PageApp.Running running = shop.start()) {
            String product = running.get("/products/42").body();
            assertThat(product).startsWith("lamp 42, read at ");
            assertThat(running.get("/products/42").body()).isEqualTo(product);

            assertThat(running.get("/reports/bob").body()).isEqualTo("report of bob");
            assertThat(running.get("/reports/bob").statusCode()).isEqualTo(200);
            HttpResponse<String> third = running.get("/reports/bob");
            assertThat(third.statusCode()).isEqualTo(429);
            assertThat(third.headers().firstValue("Retry-After")).isPresent();
            assertThat(third.headers().firstValue("Content-Type"))
                    .hasValueSatisfying(type -> assertThat(type).startsWith("application/problem+json"));
            assertThat(running.get("/reports/ann").statusCode()).isEqualTo(200);
        }
    }
}
