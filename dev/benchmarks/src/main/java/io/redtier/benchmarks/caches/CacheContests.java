package io.redtier.benchmarks.caches;

import com.github.benmanes.caffeine.cache.Caffeine;
import glide.api.GlideClient;
import io.redtier.benchmarks.Contest;
import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.Pause;
import io.redtier.benchmarks.Peers;
import io.redtier.benchmarks.Policies;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.Report;
import io.redtier.benchmarks.SharedLettuce;
import io.redtier.benchmarks.caches.CacheHits.Product;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.Redtier;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import redis.clients.jedis.RedisClient;

/** Cache hits against a bare GET with the same decoding and against Caffeine. */
public final class CacheContests {
    private static final int NEAR_HITS = 100;
    private static final int CONNECTIONS = 64;
    private static final String GET = "GET and the same decoding";
    private static final String LETTUCE = "the same through Lettuce";
    private static final String GLIDE = "the same through Valkey GLIDE";

    private final RedisProcess redis;
    private final Effort effort;
    private final Report report;

    public CacheContests(RedisProcess redis, Effort effort, Report report) {
        this.redis = redis;
        this.effort = effort;
        this.report = report;
    }

    /** Runs those whose name contains {@code part}: all for an empty one. */
    public void run(String part) throws IOException, ExecutionException {
        for (int threads : new int[] {1, 16, 64, 400}) {
            if (("cache-hit-" + threads).contains(part)) {
                hit(threads);
            }
        }
        for (int threads : new int[] {1, 16}) {
            if (("near-hit-" + threads).contains(part)) {
                nearHit(threads);
            }
        }
        for (int threads : new int[] {1, 64}) {
            if (("tagged-hit-" + threads).contains(part)) {
                taggedHit(threads);
            }
        }
        for (int threads : new int[] {1, 64}) {
            if (("tracing-" + threads).contains(part)) {
                new TracedHits(redis, effort, report).run(threads);
            }
        }
        for (int threads : new int[] {1, 16}) {
            if (("recording-" + threads).contains(part)) {
                new RecordedCalls(redis, effort, report).run(threads);
            }
        }
        if ("misses".contains(part)) {
            new Misses(redis, report).run();
        }
    }

    /** A hundred at a time, since one takes less than to look at the clock. */
    private void nearHit(int threads) throws IOException {
        redis.empty();
        try (Redtier redtier = Policies.redtier(redis, threads, Map.of())) {
            Cache<Product> cache = redtier.cache("near", Product.class);
            com.github.benmanes.caffeine.cache.Cache<String, Product> caffeine = Caffeine.newBuilder()
                    .maximumSize(Policies.NEAR.maxEntries())
                    .expireAfterWrite(Policies.NEAR.ttl())
                    .build();
            String[] ids = new String[CacheHits.ENTRIES];
            for (int i = 0; i < CacheHits.ENTRIES; i++) {
                Product product = Product.of(i);
                ids[i] = product.id();
                caffeine.put(product.id(), product);
                cache.put(product.id(), product);
            }
            // The first call begins to listen for changes; from then on what is read is kept.
            while (cache.get(ids[0], CacheHits.UNEXPECTED).source() != Lookup.Source.NEAR_HIT) {
                Pause.millis(10);
            }
            for (String id : ids) {
                cache.get(id, CacheHits.UNEXPECTED);
            }
            IntFunction<Contest> withThreads = count -> new Contest("100 near hits of 10 000 keys", count)
                    .with("Caffeine", start -> {
                        for (int i = 0; i < NEAR_HITS; i++) {
                            Objects.requireNonNull(caffeine.getIfPresent(ids[(start + i) % CacheHits.ENTRIES]));
                        }
                    })
                    .with("Redtier", start -> {
                        for (int i = 0; i < NEAR_HITS; i++) {
                            Lookup<Product> hit = cache.get(ids[(start + i) % CacheHits.ENTRIES], CacheHits.UNEXPECTED);
                            if (hit.source() != Lookup.Source.NEAR_HIT) {
                                throw new IllegalStateException("it was to be in memory");
                            }
                        }
                    });
            // Many busy threads would leave the JIT compiler no CPU time, and the code would stay unoptimized.
            withThreads.apply(1).run(new Effort(Duration.ofSeconds(4), 1, Duration.ofSeconds(1)));
            Contest contest = withThreads.apply(threads).run(effort);
            report.raw(contest);
            report.add("near-hit", contest, "Redtier", "Caffeine", 0.6);
            report.addAllocation("near-hit-allocation", contest, "Redtier", "Caffeine");
        }
    }

    /** The log holds 10 000 invalidated tags, and each value has one of them. */
    private void taggedHit(int threads) {
        redis.empty();
        try (Redtier redtier = Policies.redtier(redis, threads, Map.of())) {
            Map<String, Product> products = new LinkedHashMap<>();
            IntStream.range(0, CacheHits.ENTRIES)
                    .mapToObj(Product::of)
                    .forEach(product -> products.put(product.id(), product));
            String[] ids = products.keySet().toArray(String[]::new);
            Cache<Product> plain = redtier.cache("products", Product.class);
            Cache<Product> tagged = redtier.cache("tagged", Product.class)
                    .taggedBy((id, product) -> List.of(id, "category:" + product.price() % 100, "catalog"));
            tagged.invalidateTags(ids);
            plain.putAll(products);
            tagged.putAll(products);
            Contest contest = new Contest("Cache hit with three tags, 10 000 keys", threads)
                    .with("Redtier without tags", i -> plain.get(ids[i], CacheHits.UNEXPECTED))
                    .with("Redtier", i -> tagged.get(ids[i], CacheHits.UNEXPECTED))
                    .run(effort);
            report.raw(contest);
            report.add("tagged-hit", contest, "Redtier", "Redtier without tags", 0.85);
        }
    }

    private void hit(int threads) throws IOException, ExecutionException {
        redis.empty();
        int connections = Math.min(threads, CONNECTIONS);
        try (RedisClient jedis = Peers.jedis(redis, connections);
                SharedLettuce lettuce = new SharedLettuce(redis);
                GlideClient glide = Peers.glide(redis);
                Redtier redtier = Policies.redtier(redis, connections, Map.of());
                Redtier notShared = Policies.redtier(redis, connections, Map.of(), false)) {
            CacheHits hits = new CacheHits(jedis, redtier);
            Contest contest = new Contest("Cache hit, 10 000 keys", threads)
                    .with(GET, hits.get(jedis))
                    .with(LETTUCE, hits.get(lettuce.commands()))
                    .with(GLIDE, hits.get(glide))
                    .with("Redtier", hits.hit(redtier))
                    .with("Redtier, not shared", hits.hit(notShared))
                    .run(effort);
            report.raw(contest);
            report.add("cache-hit", contest, "Redtier", GET, threads >= CONNECTIONS ? 2.0 : 1.0);
            report.add("cache-hit", contest, "Redtier", LETTUCE, threads == CONNECTIONS ? 3.0 : 1.0);
            report.add("cache-hit", contest, "Redtier", GLIDE, 1.0);
            report.add("cache-hit-per-connection", contest, "Redtier, not shared", GET, 0.95);
        }
    }
}
