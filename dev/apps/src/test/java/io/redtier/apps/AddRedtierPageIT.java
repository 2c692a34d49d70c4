package io.redtier.apps;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.OneRedis;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** docs/add-redtier.md does what it says: its files are pasted into an empty folder, and its commands are run. */
@Timeout(600)
class AddRedtierPageIT {

    private static final String ORDERS = "Add a lock and a queue";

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
    void firstStepInstallsOnlyTheLibraries(@TempDir Path installed) throws Exception {
        Process copy = new ProcessBuilder(
                        "bash",
                        "-o",
                        "pipefail",
                        "-c",
                        "tar -cC ../.. --exclude={target,.git,.redtier,node_modules} . | tar -xC \"$0\"",
                        folder.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(copy.waitFor()).as("status of copying the sources").isZero();

        new PageApp(folder, installed, null, page.installArguments()).runToItsEnd();

        // Maven also builds the dependency of the tests that it skips.
        assertThat(installed.resolve("io/redtier").toFile().list())
                .containsExactlyInAnyOrder(
                        "redtier-parent",
                        "redtier-testredis",
                        "redtier-runtime",
                        "redtier-spring-boot-starter",
                        "redtier-testkit",
                        "redtier-quarkus",
                        "redtier-quarkus-deployment");
        assertThat(folder.resolve("runtime/target/test-classes/io")).doesNotExist();
    }

    @Test
    @Slow
    void plainJava() throws Exception {
        cachesAndLimits(app("Plain Java").runToItsEnd());
    }

    @Test
    @Slow
    void packagedPlainJava() throws Exception {
        PageApp shop = app("Plain Java");
        page.extend(shop, ORDERS, "Orders in plain Java");
        String call = "Orders.pay(redtier, \"7\");";
        assertThat(page.text()).contains(call);
        shop.replace("src/main/java/Shop.java", "for (", call + " for (");

        onEmptyRedis(page.packaged(shop, "Plain Java"), jar -> {
            String lock = "catalog:lock:payment:{7}";
            try (Jedis redis = REDIS.server().connect()) {
                redis.set(lock, "another owner");
                assertThat(jar.runToItsEnd(1)).contains("LockNotAcquiredException");
                redis.del(lock);

                String output = jar.runToItsEnd();
                cachesAndLimits(output);
                assertThat(output).containsOnlyOnce("Thank you for order 7.");
                assertThat(redis.exists(lock)).as("the lock is still held").isFalse();
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"Spring Boot", "Quarkus"})
    @Slow
    void packagedWebApp(String section) throws Exception {
        PageApp shop = app(section);
        page.extend(shop, ORDERS, "Orders in " + section);

        onEmptyRedis(page.packaged(shop, section), jar -> {
            String lock = "app:lock:payment:{7}";
            try (PageApp.Running running = jar.start();
                    Jedis redis = REDIS.server().connect()) {
                servesAndLimits(running);

                redis.set(lock, "another owner");
                assertThat(running.send("POST", "/orders/7").statusCode()).isEqualTo(409);
                assertThat(running.send("POST", "/orders/8").body()).isEqualTo("paid 8");
                redis.del(lock);
                assertThat(running.send("POST", "/orders/7").body()).isEqualTo("paid 7");
                assertThat(redis.exists(lock)).as("the lock is still held").isFalse();

                eventually().untilAsserted(() -> assertThat(jar.output())
                        .as("output on %s", jar.java())
                        .containsOnlyOnce("Thank you for order 7.")
                        .containsOnlyOnce("Thank you for order 8."));
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.2.1", "3.5.16"})
    @Slow
    void springBoot(String version) throws Exception {
        PageApp shop = app("Spring Boot");
        shop.replace("pom.xml", "<version>4.2.1</version>", "<version>" + version + "</version>");
        servesAndLimits(shop);
    }

    /** The recipe of docs/framework-caches.md, which extends the Spring Boot app. */
    @Test
    @Slow
    void getAllSharesItsEntriesWithACacheableMethod() throws Exception {
        PageApp shop = app("Spring Boot");
        Page recipe = Page.read(Path.of("..", "..", "docs", "framework-caches.md"));
        recipe.extend(shop, "Share entries with a bulk read");
        // With the default timeout, a busy machine can make a call bypass Redis.
        shop.replace(
                "src/main/resources/application.properties",
                "redtier.redis.",
                "redtier.command-timeout=5s\nredtier.redis.");

        try (PageApp.Running running = shop.start()) {
            assertThat(running.get("/books/1").body()).contains("volume 1");
            assertThat(running.get("/books?ids=1,2,3").body()).containsSubsequence("volume 1", "volume 2", "volume 3");
            assertThat(running.get("/books/2").body()).contains("volume 2");

            // The last query marks the end of the output, which Maven forwards.
            running.get("/books/9");
            eventually().until(() -> shop.output().contains("querying [9]"));
            assertThat(shop.output().lines().filter(line -> line.startsWith("querying ")))
                    .containsExactly("querying [1]", "querying [2, 3]", "querying [9]");
            assertThat(recipe.text()).contains("querying [1]\nquerying [2, 3]\n");
        }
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
                "quarkus.cache.type=redtier\nquarkus.redtier.devservices.manifests=k8s");
        Files.copy(
                Path.of("../../crds/examples/shop.yaml"),
                Files.createDirectory(folder.resolve("k8s")).resolve("shop.yaml"));

        try (PageApp.Running running = shop.start()) {
            assertThat(running.get("/reports/bob").statusCode()).isEqualTo(200);
            assertThat(running.get("/products/42").body())
                    .isEqualTo(running.get("/products/42").body());

            shop.replace("k8s/shop.yaml", "limit: 20", "limit: 0");
            AtomicInteger user = new AtomicInteger();
            eventually()
                    .until(
                            () -> running.get("/reports/" + user.incrementAndGet())
                                    .statusCode(),
                            seen -> seen != 200);
        }
    }

    private static void onEmptyRedis(PageApp jar, ThrowingConsumer<PageApp> check) {
        try (Jedis redis = REDIS.server().connect()) {
            redis.flushAll();
        }
        assertThat(jar).satisfies(check);
    }

    private static void cachesAndLimits(String output) {
        assertThat(output)
                .containsSubsequence(
                        "lamp 42 LOADED, allowed: true", "lamp 42 HIT, allowed: true", "lamp 42 HIT, allowed: false")
                .doesNotContain("No SLF4J providers");
        redisHasValueAndCounter("lamp 42");
    }

    private static void redisHasValueAndCounter(String product) {
        try (Jedis redis = REDIS.server().connect()) {
            assertThat(redis.keys("*:products:{42}")).singleElement().satisfies(key -> {
                assertThat(redis.get(key)).contains(product);
                assertThat(redis.ttl(key)).as("the policy's TTL, with jitter").isBetween(2700L, 4500L);
            });
            assertThat(redis.keys("*per-user*")).isNotEmpty();
        }
    }

    private static void servesAndLimits(PageApp shop) throws Exception {
        try (PageApp.Running running = shop.start()) {
            servesAndLimits(running);
        }
    }

    private static void servesAndLimits(PageApp.Running running) throws Exception {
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
        redisHasValueAndCounter(product);
    }
}
