package io.redtier.runtime.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Scope;
import io.redtier.runtime.AsyncCache;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.testredis.Slow;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Plain Java applications in their own JVMs, with and without OpenTelemetry. */
@Timeout(300)
class AgentIT {
    private static final List<String> CLASS_PATH =
            List.of(System.getProperty("java.class.path").split(File.pathSeparator));
    private static final Predicate<String> OPENTELEMETRY = jar -> jar.contains("/io/opentelemetry/");

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    @Test
    void anAppWithoutTracingNeedsNoOpenTelemetry() throws IOException {
        assertThat(run(Untraced.class, OPENTELEMETRY.negate(), List.of())).contains("read value");
    }

    @Test
    @Slow
    void withTheAgentEachLoaderRunsInItsCallersTrace() throws IOException {
        assertThat(run(Traced.class, jar -> true, agent()))
                .contains("all 200 loaders ran in their own trace", "'cache load values'");
    }

    @Test
    @Slow
    void theAgentWithoutTheApiCausesAWarning() throws IOException {
        assertThat(run(Untraced.class, OPENTELEMETRY.negate(), agent()))
                .contains("read value", "add io.opentelemetry:opentelemetry-api");
    }

    private static List<String> agent() {
        return List.of(
                "-javaagent:"
                        + CLASS_PATH.stream()
                                .filter(jar -> jar.contains("opentelemetry-javaagent"))
                                .findFirst()
                                .orElseThrow(),
                "-Dotel.traces.exporter=console",
                "-Dotel.metrics.exporter=none",
                "-Dotel.logs.exporter=none");
    }

    private static String run(Class<?> app, Predicate<String> jars, List<String> options) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1"));
        command.addAll(options);
        command.addAll(List.of(
                "-cp",
                String.join(File.pathSeparator, CLASS_PATH.stream().filter(jars).toList()),
                app.getName(),
                REDIS.server().address()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } finally {
            process.destroyForcibly();
        }
    }

    static final class Untraced {
        static Redtier redtier(String address) {
            return Redtier.builder()
                    .commandTimeout(Duration.ofSeconds(10))
                    .declaredPolicies(Map.of("redtier.redis.address", address, "redtier.caches.values.ttl", "1h"))
                    .build();
        }

        public static void main(String[] arguments) {
            // Frameworks list the methods of their beans.
            System.out.println(Redtier.class.getMethods().length + Redtier.Builder.class.getMethods().length);
            try (Redtier redtier = redtier(arguments[0])) {
                System.out.println("read "
                        + redtier.cache("values", String.class)
                                .get("key", key -> "value")
                                .value());
            }
        }

        private Untraced() {}
    }

    static final class Traced {
        public static void main(String[] arguments) throws InterruptedException {
            AtomicInteger wrong = new AtomicInteger();
            CountDownLatch done = new CountDownLatch(200);
            try (Redtier redtier = Untraced.redtier(arguments[0])) {
                AsyncCache<String> cache = redtier.asyncCache("values", String.class);
                for (int i = 0; i < 200; i++) {
                    Span request = GlobalOpenTelemetry.getTracer("shop")
                            .spanBuilder("request")
                            .startSpan();
                    String own = request.getSpanContext().getTraceId();
                    try (Scope scope = request.makeCurrent()) {
                        var unused = cache.get("key-" + i, key -> {
                                    if (!own.equals(
                                            Span.current().getSpanContext().getTraceId())) {
                                        wrong.incrementAndGet();
                                    }
                                    return CompletableFuture.completedFuture("value");
                                })
                                .whenComplete((value, failure) -> done.countDown());
                    }
                }
                done.await();
            }
            System.out.println(
                    wrong.get() == 0 ? "all 200 loaders ran in their own trace" : wrong + " loaders did not");
        }

        private Traced() {}
    }
}
