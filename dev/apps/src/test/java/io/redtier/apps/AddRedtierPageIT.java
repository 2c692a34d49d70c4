package io.redtier.apps;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.OneRedis;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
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
