package io.redtier.quarkus.deployment;

import static io.redtier.testredis.Waits.eventually;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.arc.Arc;
import io.quarkus.builder.Version;
import io.quarkus.cache.Cache;
import io.quarkus.cache.CacheName;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.QuarkusUnitTest;
import io.redtier.quarkus.deployment.ExistingApp.Mail;
import io.redtier.quarkus.deployment.ExistingApp.Money;
import io.redtier.runtime.Queue;
import io.redtier.runtime.RateLimitedException;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.testing.Instances;
import io.redtier.testredis.Waits;
import jakarta.enterprise.context.control.ActivateRequestContext;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.eclipse.microprofile.context.spi.ThreadContextProvider;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The extension in an application that has Caffeine caches, a thread context, a JSON mapper and a REST client. */
class ExistingAppIT {

    @RegisterExtension
    static final QuarkusUnitTest APP = RealRedis.attachTo(new QuarkusUnitTest())
            .withApplicationRoot(app -> app.addClasses(ExistingApp.class, RealRedis.class)
                    .addAsServiceProvider(ThreadContextProvider.class, ExistingApp.Tenants.class))
            .setForcedDependencies(List.of(Dependency.of("io.quarkus", "quarkus-rest-client", Version.getVersion())))
            .overrideConfigKey("quarkus.rest-client.quotes.url", "http://localhost:${quarkus.http.test-port}")
            .overrideConfigKey("quarkus.cache.\"shop.prices\".type", "redtier")
            .overrideConfigKey("quarkus.cache.refreshed.type", "redtier")
            .overrideConfigKey("redtier.command-timeout", "10s")
            .overrideConfigKey("redtier.caches.\"shop.prices\".ttl", "1h")
            .overrideConfigKey("redtier.caches.\"shop.prices\".tags.enabled", "true")
            .overrideConfigKey("redtier.caches.\"shop.prices\".on-redis-failure.purge-on-overflow", "true")
            .overrideConfigKey("redtier.caches.\"forgotten.names\".ttl", "1h")
            .overrideConfigKey("redtier.caches.refreshed.ttl", "1s")
            .overrideConfigKey("redtier.caches.refreshed.strategy", "RefreshAhead")
            .overrideConfigKey("redtier.caches.refreshed.refresh-ahead.threshold", "500ms")
            .overrideConfigKey("redtier.locks.quotes.lease", "30s")
            .overrideConfigKey("redtier.queues.payments.workers", "1")
            .overrideConfigKey("redtier.queues.tenants.workers", "1")
            .overrideConfigKey("redtier.queues.mail.workers", "1")
            .overrideConfigKey("redtier.limits.once.algorithm", "token-bucket")
            .overrideConfigKey("redtier.limits.once.rate.limit", "1")
            .overrideConfigKey("redtier.limits.once.rate.window", "1h")
            .overrideConfigKey("redtier.limits.once.key", "Principal")
            .overrideConfigKey("redtier.limits.once.when.by-name-only", "true")
            .overrideConfigKey("redtier.limits.office.algorithm", "fixed-window")
            .overrideConfigKey("redtier.limits.office.rate.limit", "0")
            .overrideConfigKey("redtier.limits.office.rate.window", "1h")
            .overrideConfigKey("redtier.limits.office.key", "ClientIp")
            .overrideConfigKey("redtier.limits.office.when.not-client-cidrs", "127.0.0.0/8,::1/128,203.0.113.0/24")
            .setLogRecordPredicate(line -> line.getLoggerName().startsWith("io.redtier.quarkus")
                    && line.getLevel().intValue() == Level.WARNING.intValue())
            .assertLogRecords(ExistingAppIT::assertWarnsOfOtherBackends);

    @Inject
    Redtier redtier;

    @Inject
    ExistingApp.Catalog catalog;

    @RestClient
    ExistingApp.Quotes quotes;

    @CacheName("shop.prices")
    Cache prices;

    private static void assertWarnsOfOtherBackends(List<LogRecord> lines) {
        assertThat(lines)
                .extracting(LogRecord::getMessage)
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).contains("@CacheTtl", "quarkus.cache.\"local\".type=redtier"),
                        line -> assertThat(line)
                                .contains("policy", "caffeine", "quarkus.cache.\"forgotten.names\".type=redtier"));
    }

    @BeforeEach
    void connect() {
        Instances.awaitConnected(redtier);
    }

    @Test
    void aCacheWithItsOwnTypeHasTags() {
        catalog.price(1, 600, "old");
        assertThat(catalog.price(1, 600, "new")).isEqualTo("old");
        redtier.invalidateTags(List.of("price:1"));
        assertThat(catalog.price(1, 600, "new")).isEqualTo("new");
    }

    @Test
    void aCacheWithItsOwnTypeHasATtlPerValue() {
        catalog.price(2, -1, "expired");
        assertThat(catalog.price(2, 600, "new")).isEqualTo("new");
    }

    @Test
    void aCacheWithItsOwnTypeIsInvalidatedAgainAfterTheMethod() {
        catalog.change(3);
        assertThat(catalog.price(3, 600, "new")).isEqualTo("new");
    }

    @Test
    void aCaffeineCacheKeepsCachingAndPassesNoTtlToANestedRead() {
        catalog.local(4, -1, () -> prices.get(4, key -> "old").await().atMost(Waits.LIMIT));
        assertThat(catalog.local(4, -1, () -> "new")).isEqualTo("old");
        assertThat(prices.get(4, key -> "new").await().atMost(Waits.LIMIT)).isEqualTo("old");
    }

    @Test
    void annotationsOfARestClientNameItsParameters() {
        String first = quotes.get("a", 600);
        quotes.renew("b");
        assertThat(quotes.get("a", 600)).isEqualTo(first);
        quotes.renew("a");
        assertThat(quotes.get("a", 600)).isNotEqualTo(first);
        assertThatThrownBy(() -> quotes.renew("a")).isInstanceOf(RateLimitedException.class);
    }

    @Test
    @ActivateRequestContext
    void aBlockingRefreshGetsOnlyTheTenant() {
        assertContexts(() -> redtier.cache("refreshed", String.class)
                .get("blocking", key -> ExistingApp.context())
                .value());
    }

    @Test
    @ActivateRequestContext
    void anAsynchronousRefreshGetsOnlyTheTenant() {
        assertContexts(() -> redtier.asyncCache("refreshed", String.class)
                .get("async", key -> CompletableFuture.completedFuture(ExistingApp.context()))
                .toCompletableFuture()
                .join()
                .value());
    }

    @Test
    @ActivateRequestContext
    void theRefreshOfAUniMethodGetsOnlyTheTenant() {
        assertContexts(
                () -> catalog.refreshed("uni", ExistingApp::context).await().atMost(Waits.LIMIT));
    }

    @Test
    void aRefreshOnAnEventLoopKeepsContextLocals() {
        awaitRefresh(() -> given().get("/context").asString(), "eu acme");
    }

    private static void assertContexts(Supplier<String> read) {
        ExistingApp.TENANT.set("acme");
        try {
            awaitRefresh(
                    () -> QuarkusTransaction.requiringNew().call(() -> {
                        String value = read.get();
                        assertThat(ExistingApp.context()).isEqualTo("acme request transaction");
                        return value;
                    }),
                    "acme");
        } finally {
            ExistingApp.TENANT.remove();
        }
    }

    /** Waits for a value that was loaded without the request scope, which the load after a miss has. */
    private static void awaitRefresh(Supplier<String> read, String expected) {
        assertThat(read.get()).startsWith(expected + " request");
        assertThat(eventually().pollInSameThread().until(read::get, value -> !value.startsWith(expected + " request")))
                .isEqualTo(expected);
    }

    @Test
    void aJobLeavesNoContextForTheNextOne() {
        Queue<String> tenants = redtier.queue("tenants", String.class);
        List<String> found = new CopyOnWriteArrayList<>();
        List.of("a", "b", "c", "d").forEach(tenants::add);
        tenants.work(job -> {
            found.add(ExistingApp.context());
            ExistingApp.TENANT.set(job.payload());
            Arc.container().requestContext().activate();
        });
        eventually().until(found::size, size -> size == 4);
        assertThat(found).containsOnly("null");
    }

    @Test
    void aProxyInAnExemptNetworkExemptsOnlyListedClients() {
        given().header("X-Real-IP", "203.0.113.1").get("/quote").then().statusCode(200);
        given().header("X-Real-IP", "198.51.100.1").get("/quote").then().statusCode(429);
    }

    @Test
    void anUntrustedProxyWithSeveralClientsIsDetected() {
        given().header("X-Forwarded-For", "203.0.113.1").get("/quote").then().statusCode(200);
        assertThat(redtier.internals().untrustedProxies().addresses()).isEmpty();
        given().header("X-Forwarded-For", "203.0.113.2").get("/quote").then().statusCode(200);
        assertThat(redtier.internals().untrustedProxies().addresses()).hasSize(1);
    }

    @Test
    void aPayloadIsReadWithTheApplicationsMapper() {
        Queue<Money> payments = redtier.queue("payments", Money.class);
        CompletableFuture<Long> received = new CompletableFuture<>();
        payments.work(job -> received.complete(job.payload().getCents()));
        payments.add(Money.of(42));
        assertThat(received).succeedsWithin(Waits.LIMIT).isEqualTo(42L);
    }

    @Test
    void aPayloadKeepsItsPropertyNames() {
        Queue<Mail> mail = redtier.queue("mail", Mail.class);
        String id = mail.add(new Mail("Ada")).id();
        assertThat(mail.job(id).orElseThrow().payload()).isEqualTo(new Mail("Ada"));
        assertThat(redtier.queue("mail", Object.class).job(id).orElseThrow().payload())
                .isEqualTo(Map.of("firstName", "Ada"));
    }
}
