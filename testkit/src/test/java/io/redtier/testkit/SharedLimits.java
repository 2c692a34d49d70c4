package io.redtier.testkit;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import io.redtier.testredis.Waits;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.awaitility.core.ConditionFactory;

/** Instances that share the limits l0, l1 and so on, an in-memory Redis, and one clock that only the test advances. */
final class SharedLimits implements AutoCloseable {
    static final RequestAttributes ANN = request("ann", "192.0.2.1");

    final InMemoryRedtier kit;
    /** Leaves every decision to Redis, as versions before 0.3.0 do. */
    final ProxyRateLimiter exact;
    /** Of all instances that decide in memory. */
    final MeterRegistry meters = new SimpleMeterRegistry();

    private final List<Redtier> instances = new ArrayList<>();

    /** @param limits the fields of each limit, as JSON with single quotes; the default key is the header X-User */
    SharedLimits(String... limits) {
        kit = InMemoryRedtier.start(document(limits), settings -> settings.commandTimeout(Duration.ofSeconds(10)));
        exact = kit.redtier().internals().limiter();
    }

    static PolicyDocument document(String... limits) {
        StringJoiner entries = new StringJoiner(",");
        for (int i = 0; i < limits.length; i++) {
            String key = limits[i].contains("'key'") ? "" : "'key': [{'from': 'Header', 'name': 'X-User'}], ";
            entries.add("'l" + i + "': {'cluster': 'shop/a', 'keyPrefix': 'rl:l" + i + ":', " + key + limits[i] + "}");
        }
        return PolicyDocuments.read(
                """
                {'schemaVersion': 1, 'generation': 1,
                 'workload': {'namespace': 'shop', 'kind': 'Deployment', 'name': 'catalog'},
                 'clusters': {'shop/a': {'mode': 'Standalone', 'endpoints': ['127.0.0.1:1']}}, 'limits': {LIMITS}}
                """.replace("LIMITS", entries.toString()).replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    static RequestAttributes request(String user, String address) {
        return RequestAttributes.builder()
                .method("GET")
                .path("/")
                .header("X-User", user)
                .clientIp(address)
                .build();
    }

    static ConditionFactory eventually() {
        return Waits.eventually().pollInSameThread().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(2));
    }

    /** Starts an instance with the default settings. */
    Redtier instance() {
        Redtier instance = Redtier.builder()
                .document(kit.redtier().document().orElseThrow())
                .time(kit.time())
                .meterRegistry(meters)
                .commandTimeout(Duration.ofSeconds(10))
                .build();
        instances.add(instance);
        eventually().until(() -> !instance.health().clusters().containsValue(false));
        return instance;
    }

    /** Changes the limits, and waits until all instances have them. */
    void apply(String... limits) {
        kit.apply(document(limits));
        eventually().until(() -> instances.stream()
                .allMatch(one -> one.generation() == kit.redtier().generation()));
    }

    void advanceMillis(long millis) {
        kit.time().advance(Duration.ofMillis(millis));
    }

    /** Returns what Redis has left for ann in a limit. */
    long remaining(String limit) {
        return exact.peek(limit, "ann", 1).limits().get(0).remaining();
    }

    long inMemory(String result) {
        return (long)
                meters.counter("redtier.limit.in.memory", "result", result).count();
    }

    @Override
    public void close() {
        instances.forEach(Redtier::close);
        kit.close();
    }
}
