package io.redtier.quarkus.deployment;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.cache.Cache;
import io.quarkus.cache.CacheName;
import io.quarkus.cache.CacheResult;
import io.quarkus.test.QuarkusUnitTest;
import io.redtier.runtime.RateLimited;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.testing.Instances;
import io.redtier.testredis.Slow;
import io.smallrye.common.vertx.ContextLocals;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An application whose properties declare its policies, on a real Redis. */
@Slow
class CachedValuesIT {
    @RegisterExtension
    static final QuarkusUnitTest APP = RealRedis.attachTo(new QuarkusUnitTest())
            .withApplicationRoot(app -> app.addClasses(
                    Service.class, Visitor.class, Greetings.class, CatchAll.class, Product.class, RealRedis.class))
            .overrideConfigKey("quarkus.cache.type", "redtier")
            .overrideConfigKey("redtier.command-timeout", "10s")
            .overrideConfigKey("redtier.cache.fallback", "local")
            .overrideConfigKey("redtier.caches.sharedValues.ttl", "1h")
            .overrideConfigKey("redtier.caches.sharedValues.storage.compress-above", "4Ki")
            .overrideConfigKey("redtier.limits.once.algorithm", "fixed-window")
            .overrideConfigKey("redtier.limits.once.rate.limit", "1")
            .overrideConfigKey("redtier.limits.once.rate.window", "1h")
            .overrideConfigKey("redtier.limits.once.key", "Principal")
            .overrideConfigKey("redtier.limits.once.when.by-name-only", "true");

    /** A plain record. */
    public record Product(String name) {}

    /** State of one request. */
    @RequestScoped
    public static class Visitor {
        private String language;

        void speak(String chosen) {
            language = chosen;
        }

        String language() {
            return language;
        }
    }

    /** Methods of several types on one cache. */
    @Singleton
    public static class Service {
        @Inject
        Visitor visitor;

        @CacheResult(cacheName = "sharedValues")
        Optional<UUID> optional(String id, Locale locale) {
            return Optional.of(UUID.randomUUID());
        }

        @CacheResult(cacheName = "sharedValues")
        Product product(String id) {
            return new Product(id);
        }

        @CacheResult(cacheName = "sharedValues")
        int length(String id) {
            return id.length();
        }

        @CacheResult(cacheName = "sharedValues")
        Uni<String> greeting(String id) {
            return Uni.createFrom()
                    .item(visitor.language() + " " + ContextLocals.get("trace").orElse("no trace"));
        }

        @CacheResult(cacheName = "unnamed")
        Object unnamed() {
            return new Object();
        }
    }

    /** Calls the cache from an event loop. */
    @Path("/")
    public static class Greetings {
        @Inject
        Visitor visitor;

        @Inject
        Service service;

        @GET
        @Path("greetings/{id}/{language}")
        public Uni<String> greeting(String id, String language) {
            visitor.speak(language);
            ContextLocals.put("trace", "trace of " + id);
            return service.greeting(id);
        }

        @GET
        @Path("report")
        @RateLimited("once")
        public String report() {
            return "report";
        }
    }

    /** Must not turn a rejection into 500. */
    @Provider
    public static class CatchAll implements ExceptionMapper<Exception> {
        @Override
        public Response toResponse(Exception failure) {
            return Response.serverError().entity(failure.toString()).build();
        }
    }

    @Inject
    Redtier redtier;

    @Inject
    Service service;

    @Inject
    @CacheName("sharedValues")
    Cache cache;

    @BeforeEach
    void connected() {
        Instances.awaitConnected(redtier);
    }

    @Test
    void optionalsAndUsualKeysAreCached() {
        assertThat(service.optional("a", Locale.FRANCE))
                .isEqualTo(service.optional("a", Locale.FRANCE))
                .isNotEqualTo(service.optional("a", Locale.JAPAN));
    }

    @Test
    void anEntryOfAnotherMethodIsAMiss() {
        assertThat(service.product("lamp")).isEqualTo(new Product("lamp"));
        assertThat(service.length("lamp")).isEqualTo(4);
        assertThat(service.product("lamp")).isEqualTo(new Product("lamp"));
    }

    @Test
    void theInjectedCacheSharesTypedValuesWithTheMethods() {
        cache.get("chair", id -> new Product("injected")).await().indefinitely();

        assertThat(service.product("chair")).isEqualTo(new Product("injected"));
        assertThat(cache.<String, Object>get("chair", id -> "missed").await().indefinitely())
                .isEqualTo(new Product("injected"));
    }

    @Test
    void aUniMethodHasTheRequestScopeAndLocalsOfItsCaller() {
        for (String language : new String[] {"fr", "de", "ja"}) {
            assertThat(given().get("/greetings/" + language + "/" + language).asString())
                    .isEqualTo(language + " trace of " + language);
        }
        assertThat(given().get("/greetings/fr/en").asString()).isEqualTo("fr trace of fr");
    }

    @Test
    void aCacheWithoutAPolicyUsesTheFallback() {
        assertThat(service.unnamed()).isSameAs(service.unnamed());
    }

    @Test
    void aCatchAllMapperDoesNotHideTheStatus() {
        given().get("/report").then().statusCode(200);
        given().get("/report").then().statusCode(429);
    }
}
