package io.redtier.benchmarks.size;

import static io.redtier.benchmarks.figures.Growth.FULL;
import static io.redtier.benchmarks.figures.Growth.TENTH;

import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.Policies;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.figures.Growth;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A policy document with many names, each a limit for a path of its own: to read it, to keep it, and to find a request's limits. */
final class DocumentNames {
    private static final int NAMES = 10_000;
    private static final String SIZE = "10 000 names in a document";

    private DocumentNames() {}

    static void measure(RedisProcess redis, Effort effort, Consumer<Growth> found) {
        byte[] few = document(redis, NAMES / 10);
        byte[] many = document(redis, NAMES);
        Contest reads = new Contest("reads of a document", 1)
                .with(TENTH, i -> PolicyDocuments.read(few))
                .with(FULL, i -> PolicyDocuments.read(many))
                .run(effort);
        found.accept(Growth.time(SIZE, "reading it, per name", reads, NAMES / 10.0, NAMES));
        found.accept(Growth.of(
                SIZE, "memory, per name", memory(few) / (NAMES / 10.0), memory(many) / (double) NAMES, "bytes"));
        try (Redtier small = redtier(few);
                Redtier large = redtier(many)) {
            Contest searches = new Contest("limits of a request", 1)
                    .with(TENTH, i -> small.internals().limiter().isLimited(request(i % (NAMES / 10))))
                    .with(FULL, i -> large.internals().limiter().isLimited(request(i)))
                    .run(effort);
            found.accept(Growth.time(SIZE, "finding a request's limits", searches, 1, 1));
            // Tells more steps from a processor's cache that holds a tenth of the names and not all.
            Contest same = new Contest("limits of the same requests", 1)
                    .with(TENTH, i -> small.internals().limiter().isLimited(request(i % (NAMES / 10))))
                    .with(FULL, i -> large.internals().limiter().isLimited(request(i % (NAMES / 10))))
                    .run(effort);
            found.accept(Growth.time(SIZE, "the same for the same 1000 paths", same, 1, 1));
        }
    }

    private static byte[] document(RedisProcess redis, int names) {
        Map<String, LimitEntry> limits = new TreeMap<>();
        for (int i = 0; i < names; i++) {
            LimitEntry.When when = new LimitEntry.When(List.of("/api/" + i + "/**"), List.of());
            String name = "limit-" + i;
            limits.put(name, Policies.limit(name, LimitEntry.Algorithm.TokenBucket, 1000, Duration.ofMinutes(1), when));
        }
        return PolicyDocuments.write(Policies.document(redis.address(), limits, false));
    }

    private static Redtier redtier(byte[] document) {
        return Redtier.builder().document(PolicyDocuments.read(document)).build();
    }

    private static RequestAttributes request(int name) {
        return RequestAttributes.builder()
                .method("GET")
                .path("/api/" + name + "/orders")
                .build();
    }

    private static long memory(byte[] json) {
        long before = used();
        PolicyDocument document = PolicyDocuments.read(json);
        long after = used();
        if (document.limits().isEmpty()) {
            throw new IllegalStateException("it was to have limits");
        }
        return after - before;
    }

    private static long used() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
