package io.redtier.quarkus.deployment;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.quarkus.arc.Arc;
import io.quarkus.cache.CacheInvalidate;
import io.quarkus.cache.CacheKey;
import io.quarkus.cache.CacheResult;
import io.quarkus.jackson.ObjectMapperCustomizer;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.redtier.runtime.CacheTags;
import io.redtier.runtime.CacheTtl;
import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import io.redtier.runtime.Redtier;
import io.smallrye.common.vertx.ContextLocals;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.Status;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.eclipse.microprofile.context.spi.ThreadContextProvider;
import org.eclipse.microprofile.context.spi.ThreadContextSnapshot;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/** The beans of {@link ExistingAppIT}. */
public final class ExistingApp {
    static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    private ExistingApp() {}

    /** Describes the context of the current thread. */
    static String context() {
        return TENANT.get()
                + (Arc.container().requestContext().isActive() ? " request" : "")
                + (QuarkusTransaction.getStatus() == Status.STATUS_NO_TRANSACTION ? "" : " transaction");
    }

    /** Propagates the tenant. */
    public static class Tenants implements ThreadContextProvider {
        @Override
        public ThreadContextSnapshot currentContext(Map<String, String> properties) {
            return snapshot(TENANT.get());
        }

        @Override
        public ThreadContextSnapshot clearedContext(Map<String, String> properties) {
            return snapshot(null);
        }

        private static ThreadContextSnapshot snapshot(String tenant) {
            return () -> {
                String previous = TENANT.get();
                TENANT.set(tenant);
                return () -> TENANT.set(previous);
            };
        }

        @Override
        public String getThreadContextType() {
            return "Tenant";
        }
    }

    /** Cached methods of both backends. */
    @Singleton
    public static class Catalog {
        @CacheResult(cacheName = "shop.prices")
        @CacheTags("price:{#id}")
        @CacheTtl("#seconds")
        String price(@CacheKey int id, int seconds, String row) {
            return row;
        }

        /** Caches the old row before it ends, as a concurrent reader would. */
        @CacheInvalidate(cacheName = "shop.prices")
        void change(int id) {
            price(id, 600, "old");
        }

        @CacheResult(cacheName = "local")
        @CacheTtl("#seconds")
        String local(@CacheKey int id, int seconds, Supplier<String> row) {
            return row.get();
        }

        @CacheResult(cacheName = "forgotten.names")
        String name(String id) {
            return id;
        }

        @CacheResult(cacheName = "refreshed")
        Uni<String> refreshed(@CacheKey String key, Supplier<String> row) {
            return Uni.createFrom().item(row);
        }
    }

    /** The endpoints, which the application also calls itself. */
    @Path("/")
    public static class Endpoints {
        @Inject
        Catalog catalog;

        @GET
        @Path("quote")
        public String quote() {
            return UUID.randomUUID().toString();
        }

        @GET
        @Path("context")
        public Uni<String> onEventLoop() {
            ContextLocals.put("region", "eu");
            TENANT.set("acme");
            try {
                return catalog.refreshed("loop", () -> ContextLocals.get("region", "none") + " " + context())
                        .invoke(() -> {
                            if (!Arc.container().requestContext().isActive()) {
                                throw new IllegalStateException("the caller has lost its request scope");
                            }
                        });
            } finally {
                TENANT.remove();
            }
        }
    }

    /** A REST client whose annotations name its parameters. */
    @RegisterRestClient(configKey = "quotes")
    @Path("/quote")
    public interface Quotes {
        @GET
        @CacheResult(cacheName = "shop.prices")
        @CacheTags("quote:{#symbol}")
        @CacheTtl("#seconds")
        String get(@QueryParam("symbol") String symbol, @QueryParam("seconds") int seconds);

        @GET
        @RateLimited(value = "once", key = "#symbol")
        @Locked(value = "quotes", key = "#symbol")
        @InvalidateTags("quote:{#symbol}")
        String renew(@QueryParam("symbol") String symbol);
    }

    /** A payload that only the application's mapper can read. */
    public static final class Money {
        private final long value;

        private Money(long euros, long rest) {
            this.value = euros * 100 + rest;
        }

        static Money of(long cents) {
            return new Money(cents / 100, cents % 100);
        }

        public long getCents() {
            return value;
        }
    }

    interface MoneyMixIn {
        @JsonCreator
        static Money of(@JsonProperty("cents") long cents) {
            return Money.of(cents);
        }
    }

    /** A payload whose property the application's mapper would rename. */
    public record Mail(String firstName) {}

    /** Configures the application's mapper, and depends on Redtier as any bean may. */
    @Singleton
    public static class Json implements ObjectMapperCustomizer {
        @Inject
        Redtier redtier;

        @Override
        public void customize(ObjectMapper mapper) {
            mapper.addMixIn(Money.class, MoneyMixIn.class)
                    .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
        }
    }
}
