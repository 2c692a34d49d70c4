package io.redtier.benchmarks.features;

import static io.redtier.benchmarks.features.Rows.amount;
import static io.redtier.benchmarks.features.Rows.each;
import static io.redtier.benchmarks.features.Rows.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.type.TypeReference;
import io.redtier.benchmarks.Policies;
import io.redtier.benchmarks.features.Inputs.Catalog;
import io.redtier.benchmarks.features.Inputs.Product;
import io.redtier.benchmarks.features.Rows.Side;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Decision;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.NewJob;
import io.redtier.runtime.Queue;
import io.redtier.runtime.RateLimiter;
import io.redtier.runtime.Redtier;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Pipeline;

/** The caller of the Java library. */
public final class LibraryRows {
    /** The number of refunds or cancellations in one call. */
    private static final int UNDONE = 20;

    private static final byte[] STREAM = "jobs".getBytes(UTF_8);

    private final Rows rows = new Rows("Jedis");
    private final Inputs inputs = Inputs.ofThisProcess();
    private final PlainJedis peer = new PlainJedis();
    private final Redtier redtier;

    private LibraryRows() {
        Map<String, String> properties = new HashMap<>();
        System.getProperties().forEach((name, value) -> properties.put(name.toString(), value.toString()));
        redtier = Policies.connected(
                Redtier.builder().declaredPolicies(properties).commandTimeout(Duration.ofSeconds(5)));
    }

    public static void main(String[] arguments) throws Exception {
        LibraryRows library = new LibraryRows();
        IntStream.of(1, 5_000).forEach(library::values);
        IntStream.of(100, 10_000).forEach(library::bulk);
        IntStream.of(10, 900).forEach(library::hashes);
        IntStream.of(10, 1_000).forEach(library::bulkHashes);
        IntStream.of(1, 1_000).forEach(library::tags);
        IntStream.of(10, 1_000).forEach(library::writeBehind);
        IntStream.of(1, 100).forEach(library::locks);
        library.limit();
        IntStream.of(10, 2_000).forEach(library::refunds);
        IntStream.of(100, 10_000).forEach(library::queues);
        try (Redtier _ = library.redtier) {
            library.rows.serve();
        }
    }

    private void values(int size) {
        Cache<Catalog> cache = redtier.cache("values", Catalog.class);
        Catalog value = new Catalog(inputs.products(size));
        String input = amount(size, "record");
        rows.add("hit, " + input, hit(cache, value), _ -> {
            peer.put("key", value);
            return _ -> require(peer.get("key", Catalog.class) != null);
        });
        rows.add(
                "miss, " + input,
                _ -> i -> require(cache.get("key" + i, _ -> value).source() == Lookup.Source.LOADED),
                _ -> i -> {
                    require(peer.get("key" + i, Catalog.class) == null);
                    peer.put("key" + i, value);
                });
        rows.add("put, " + input, _ -> i -> require(cache.put("key" + i, value)), _ -> i -> peer.put("key" + i, value));
    }

    private static <T> Side hit(Cache<T> cache, T value) {
        return _ -> {
            require(cache.put("key", value));
            return _ -> require(cache.get("key", _ -> value).source() == Lookup.Source.HIT);
        };
    }

    private void bulk(int size) {
        Cache<Product> cache = redtier.cache("values", Product.class);
        String input = amount(size, "key");
        rows.add("getAll, hits, " + input, hits(cache, size), peerHits(size));
        rows.add("getAll, misses, " + input, misses(cache, size), peerMisses(size));
        rows.add("putAll, " + input, batches(size, values -> require(cache.putAll(values))), batches(size, this::put));
        rows.add(
                "invalidateAll, " + input,
                batches(
                        size,
                        values -> require(cache.putAll(values)),
                        values -> require(cache.invalidateAll(values.keySet()))),
                batches(
                        size,
                        this::put,
                        values -> require(peer.jedis.del(values.keySet().toArray(String[]::new)) == size)));
    }

    private interface BatchCall {
        void run(Map<String, Product> values) throws Exception;
    }

    private Side batches(int size, BatchCall call) {
        return batches(size, _ -> {}, call);
    }

    /** Gives each call its own keys. */
    private Side batches(int size, BatchCall before, BatchCall call) {
        return each(i -> {
            Map<String, Product> values = inputs.productsByKey(i, size);
            before.run(values);
            return _ -> call.run(values);
        });
    }

    private void put(Map<String, Product> values) throws Exception {
        peer.putAll(values, List.of());
    }

    private Side hits(Cache<Product> cache, int size) {
        Map<String, Product> values = inputs.productsByKey(0, size);
        return _ -> {
            require(cache.putAll(values));
            return _ -> getAll(cache, values, Lookup.Source.HIT);
        };
    }

    private Side misses(Cache<Product> cache, int size) {
        return batches(size, values -> getAll(cache, values, Lookup.Source.LOADED));
    }

    private static void getAll(Cache<Product> cache, Map<String, Product> values, Lookup.Source expected) {
        Map<String, Lookup<Product>> found = cache.getAll(values.keySet(), _ -> values);
        require(found.size() == values.size());
        found.values().forEach(lookup -> require(lookup.source() == expected));
    }

    private Side peerHits(int size) {
        Map<String, Product> values = inputs.productsByKey(0, size);
        return _ -> {
            put(values);
            return _ -> require(peer.getAll(values.keySet(), Product.class).size() == size);
        };
    }

    private Side peerMisses(int size) {
        return batches(size, values -> {
            require(peer.getAll(values.keySet(), Product.class).isEmpty());
            put(values);
        });
    }

    private void hashes(int size) {
        Cache<Map<String, String>> cache = redtier.cache("hashes", new TypeReference<Map<String, String>>() {});
        Map<String, String> fields = inputs.fields(size);
        rows.add("Hash hit, " + amount(size, "field"), hit(cache, fields), _ -> {
            peer.jedis.hset("key", fields);
            return _ -> require(peer.jedis.hgetAll("key").size() == size);
        });
        rows.add("Hash put, " + amount(size, "field"), _ -> i -> require(cache.put("key" + i, fields)), _ -> i -> {
            try (Pipeline pipeline = peer.jedis.pipelined()) {
                pipeline.hset("key" + i, fields);
                pipeline.expire("key" + i, PlainJedis.TTL_SECONDS);
            }
        });
    }

    private void bulkHashes(int size) {
        rows.add(
                "getAll, Hash hits, " + amount(size, "key"),
                "Jedis with MGET",
                hits(redtier.cache("hashes", Product.class), size),
                peerHits(size));
    }

    private void tags(int size) {
        Cache<Product> cache = redtier.cache("tagged", Product.class);
        Product value = inputs.products(1).getFirst();
        List<String> tags = inputs.keys(0, size);
        rows.add(
                "put, " + amount(size, "tag"),
                _ -> i -> require(cache.tagged(tags.toArray(String[]::new)).put("key" + i, value)),
                _ -> i -> peer.putAll(Map.of("key" + i, value), tags));
        rows.add(
                "invalidate a tag, " + amount(size, "value"),
                each(i -> {
                    require(cache.tagged("tag" + i).putAll(inputs.productsByKey(i, size)));
                    return _ -> require(cache.invalidateTags("tag" + i));
                }),
                each(i -> {
                    peer.putAll(inputs.productsByKey(i, size), List.of("tag" + i));
                    return _ -> {
                        Stream<String> keys =
                                Stream.concat(Stream.of("tag" + i), peer.jedis.smembers("tag" + i).stream());
                        require(peer.jedis.del(keys.toArray(String[]::new)) == size + 1);
                    };
                }));
    }

    private void writeBehind(int size) {
        Cache<Product> cache = redtier.cache("views", Product.class);
        String input = amount(size, "key");
        rows.add(
                "write-behind putAll, " + input,
                batches(size, values -> require(cache.putAll(values))),
                batches(size, peer::writeBehind));
        rows.add("write-behind getAll, misses, " + input, misses(cache, size), peerMisses(size));
    }

    private void locks(int size) {
        List<String> keys = inputs.keys(0, size);
        rows.add(
                "hold " + amount(size, "lock"),
                _ -> _ -> keys.stream()
                        .map(redtier.lock("payment")::acquire)
                        .toList()
                        .forEach(LockHandle::close),
                _ -> _ -> keys.stream().map(peer::lock).toList().forEach(Runnable::run));
    }

    private void limit() {
        rows.add("check a limit", _ -> _ -> check("calls", "user"), _ -> _ -> peer.checkLimit("user"));
    }

    private Decision check(String limit, String subject) {
        Decision decision = redtier.limiter().check(limit, subject, 1);
        require(decision.allowed() && !decision.degraded());
        return decision;
    }

    private void refunds(int later) {
        RateLimiter limiter = redtier.limiter();
        String remove = peer.jedis.scriptLoad(
                "redis.call('TIME') redis.call('ZREM', KEYS[1], ARGV[1]) return redis.call('ZCARD', KEYS[1])");
        rows.add(
                amount(UNDONE, "refund") + " in a log, " + amount(later, "later request"),
                each(i -> {
                    List<Decision> counted = Stream.generate(() -> check("log", "user" + i))
                            .limit(UNDONE + (long) later)
                            .toList();
                    return _ -> counted.subList(0, UNDONE).forEach(decision -> require(limiter.refund(decision)));
                }),
                each(i -> {
                    Map<String, Double> log = new HashMap<>();
                    IntStream.range(0, UNDONE + later).forEach(request -> log.put("r" + request, (double) request));
                    peer.jedis.zadd("user" + i, log);
                    return _ -> IntStream.range(0, UNDONE)
                            .forEach(request -> require((Long) peer.jedis.evalsha(remove, 1, "user" + i, "r" + request)
                                    == log.size() - request - 1L));
                }));
    }

    private void queues(int size) {
        Queue<Product> queue = redtier.queue("mails", Product.class);
        List<Product> jobs = inputs.products(size);
        rows.add("addAll, " + amount(size, "job"), _ -> _ -> addAll(queue, jobs), _ -> _ -> peer.addAll(STREAM, jobs));
        rows.add(
                "cancel " + UNDONE + " of " + amount(size, "job"),
                each(_ -> {
                    List<Queue.Added> cancelled = spread(addAll(queue, jobs));
                    return _ -> cancelled.forEach(job -> require(queue.cancel(job.id())));
                }),
                each(_ -> {
                    List<byte[]> cancelled = spread(peer.addAll(STREAM, jobs));
                    return _ -> cancelled.forEach(id -> require(peer.jedis.xdel(STREAM, id) == 1));
                }));
    }

    private static List<Queue.Added> addAll(Queue<Product> queue, List<Product> jobs) {
        List<Queue.Added> added = queue.addAll(jobs.stream().map(NewJob::of).toList());
        added.forEach(job -> require(job.isNew()));
        return added;
    }

    private static <T> List<T> spread(List<T> all) {
        return IntStream.rangeClosed(1, UNDONE)
                .mapToObj(i -> all.get(i * all.size() / UNDONE - 1))
                .toList();
    }
}
