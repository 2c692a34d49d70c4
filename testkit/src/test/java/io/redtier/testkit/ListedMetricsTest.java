package io.redtier.testkit;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.QueueStats;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.Workers;
import io.redtier.runtime.WriteBehind;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The library serves the metrics that docs/metrics.md lists, and no others. */
class ListedMetricsTest {

    /** The first cell of a row. */
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `redtier_[^|]*");

    /** The first word of a line that is no comment. */
    private static final Pattern SERIES = Pattern.compile("(?m)^redtier_[a-z_]+");

    private static final Pattern NAME = Pattern.compile("redtier_[a-z_]+");

    private static final QueueStats EMPTY = new QueueStats(0, 0, 0, 0, Duration.ZERO);

    /** Others see to them: it takes replicas, a lost worker, a flood, a token issuer or a forged document, and some are the sidecar's. */
    private static final Set<String> RARE = Set.of(
            "redtier_document_errors_total",
            "redtier_limit_in_memory_total",
            "redtier_limit_tokens_cached",
            "redtier_limit_tokens_total",
            "redtier_queue_lost_total",
            "redtier_queue_dead_letters_deleted_total",
            "redtier_ratelimit_checks_total",
            "redtier_redis_reads_total",
            "redtier_sidecar_memory_cached_bytes",
            "redtier_sidecar_memory_reserved_bytes",
            "redtier_sidecar_open_requests",
            "redtier_sidecar_shed_total");

    private static final PolicyDocument POLICIES = PolicyDocuments.read("""
            {"schemaVersion": 1, "generation": 1,
             "workload": {"namespace": "shop", "kind": "Deployment", "name": "catalog"},
             "clusters": {"shop/shop": {"mode": "Standalone", "endpoints": ["127.0.0.1:6379"]}},
             "caches": {"views": {PLACE, "ttl": "1h", "strategy": "WriteBehind", "writeBehind": {"flushInterval": "500ms"}}},
             "locks": {"payment": {PLACE, "lease": "30s"}},
             "queues": {"mail": {PLACE}},
             "limits": {"orders": {"cluster": "shop/shop", "policy": "shop/catalog", "keyPrefix": "rl:shop:catalog:orders:",
                                   "algorithm": "FixedWindow", "rate": {"limit": 1, "window": "1h"},
                                   "responseCost": {"header": "X-Cost"}, "key": [{"from": "ClientIp"}]}}}
            """.replace(
                    "PLACE", "\"cluster\": \"shop/shop\", \"policy\": \"shop/catalog\", \"keyPrefix\": \"catalog:\"")
            .getBytes(StandardCharsets.UTF_8));

    @Test
    void theLibraryServesWhatIsListed() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        Set<String> listed = listed();
        try (InMemoryRedtier kit = InMemoryRedtier.start(POLICIES, settings -> settings.meterRegistry(registry))) {
            use(kit);

            Set<String> served = names(SERIES, registry.scrape());
            assertThat(listed).containsAll(served);
            assertThat(served)
                    .containsAll(
                            listed.stream().filter(name -> !RARE.contains(name)).toList());
        }
    }

    private static Set<String> listed() {
        try {
            String section = Files.readString(Path.of("../docs/metrics.md"))
                    .replaceAll("(?s)\\A.*\n## Library and sidecar\n|\n## .*", "");
            return names(ROW, section);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Set<String> names(Pattern lines, String text) {
        return lines.matcher(text)
                .results()
                .flatMap(line -> NAME.matcher(line.group()).results())
                .map(name -> name.group().replaceFirst("_(count|sum|max|bucket)$", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static void use(InMemoryRedtier kit) {
        Redtier redtier = kit.redtier();
        kit.apply(POLICIES);
        redtier.cache("views", String.class).get("42", key -> "seven");
        redtier.cache("views", String.class).put("42", "eight");
        WriteBehind<String> changes = redtier.writeBehind("views", String.class);
        changes.flushWith(batch -> {});
        kit.time().advance(Duration.ofSeconds(1));
        eventually("the change is written").until(() -> changes.stats().pending(), count -> count == 0);
        try (LockHandle payment = redtier.lock("payment").acquire("7")) {
            assertThat(payment.isHeld()).isTrue();
        }
        redtier.queue("mail", String.class).add("hello");
        try (Workers workers = redtier.queue("mail", String.class).work(job -> {})) {
            eventually("the mail is sent")
                    .until(() -> redtier.queue("mail", String.class).stats().equals(EMPTY) && workers.running() == 0);
        }
        redtier.limiter().charge(redtier.limiter().check("orders", "bob", 1), 2);
        kit.stopRedis();
        assertThat(redtier.limiter().check("orders", "bob", 1).degraded()).isTrue();
    }
}
