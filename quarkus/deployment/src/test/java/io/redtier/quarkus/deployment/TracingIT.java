package io.redtier.quarkus.deployment;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.trace.Span;
import io.quarkus.builder.Version;
import io.quarkus.cache.CacheResult;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.testing.Instances;
import io.redtier.testredis.Slow;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The library in an application with quarkus-opentelemetry, which the other tests of this module do not have. */
@Slow
class TracingIT {
    @RegisterExtension
    static final QuarkusUnitTest APP = RealRedis.attachTo(new QuarkusUnitTest()
            .withApplicationRoot(app -> app.addClasses(Traces.class, Endpoints.class, RealRedis.class))
            .setForcedDependencies(List.of(Dependency.of("io.quarkus", "quarkus-opentelemetry", Version.getVersion())))
            .overrideConfigKey("quarkus.otel.traces.exporter", "none")
            .overrideConfigKey("redtier.command-timeout", "10s")
            .overrideConfigKey("redtier.caches.traces.ttl", "1h"));

    /** Each method returns the trace in which it ran. */
    @ApplicationScoped
    public static class Traces {
        @CacheResult(cacheName = "traces")
        String blocking(String key) {
            return current();
        }

        @CacheResult(cacheName = "traces")
        Uni<String> reactive(String key) {
            return Uni.createFrom().item(current());
        }

        static String current() {
            return Span.current().getSpanContext().getTraceId();
        }
    }

    /** Each endpoint returns the trace of the load, and the trace after the call. */
    @Path("/traces")
    public static class Endpoints {
        @Inject
        Traces traces;

        @Inject
        Redtier redtier;

        @GET
        @Path("blocking/{key}")
        public String blocking(@PathParam("key") String key) {
            return traces.blocking(key) + " " + Traces.current();
        }

        @GET
        @Path("reactive/{key}")
        public Uni<String> reactive(@PathParam("key") String key) {
            return traces.reactive(key).map(loaded -> loaded + " " + Traces.current());
        }

        @GET
        @Path("stage/{key}")
        public CompletionStage<String> stage(@PathParam("key") String key) {
            return redtier.asyncCache("traces", String.class)
                    .get(key, same -> CompletableFuture.completedFuture(Traces.current()))
                    .thenApply(loaded -> loaded.value() + " " + Traces.current());
        }
    }

    @Inject
    Redtier redtier;

    @Test
    void loadersAndCallbacksRunInTheirRequestsTrace() {
        Instances.awaitConnected(redtier);

        for (String kind : List.of("blocking", "reactive", "stage")) {
            IntStream.range(0, 10).forEach(i -> {
                String trace = UUID.randomUUID().toString().replace("-", "");
                String seen = given().header("traceparent", "00-" + trace + "-00f067aa0ba902b7-01")
                        .get("/traces/" + kind + "/" + trace)
                        .asString();
                assertThat(seen).as(kind).isEqualTo(trace + " " + trace);
            });
        }
    }
}
