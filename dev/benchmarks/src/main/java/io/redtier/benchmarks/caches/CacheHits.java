package io.redtier.benchmarks.caches;

import com.fasterxml.jackson.databind.ObjectMapper;
import glide.api.GlideClient;
import glide.api.models.GlideString;
import io.lettuce.core.api.sync.RedisCommands;
import io.redtier.benchmarks.Load.Operation;
import io.redtier.runtime.Cache;
import io.redtier.runtime.CacheLoader;
import io.redtier.runtime.Redtier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import redis.clients.jedis.RedisClient;

/** Reads of 10 000 products that are all in Redis, by the library and by bare calls. */
public final class CacheHits {
    static final int ENTRIES = 10_000;
    /** For what has to be a hit. */
    static final CacheLoader<Product> UNEXPECTED = key -> {
        throw new IllegalStateException(key + " was to be a hit");
    };

    private static final ObjectMapper JSON = new ObjectMapper();

    private final byte[][] keys = new byte[ENTRIES][];

    /** Stores the products, for both. */
    public CacheHits(RedisClient jedis, Redtier redtier) throws IOException {
        Cache<Product> cache = redtier.cache("products", Product.class);
        for (int i = 0; i < ENTRIES; i++) {
            Product product = Product.of(i);
            keys[i] = ("raw:products:{p" + i + "}").getBytes(StandardCharsets.UTF_8);
            jedis.set(keys[i], JSON.writeValueAsBytes(product));
            cache.put(product.id(), product);
        }
    }

    /** What is cached. */
    public record Product(String id, String name, int price, String description) {
        static Product of(int i) {
            return new Product("p" + i, "Product " + i, i, "x".repeat(100));
        }
    }

    /** A GET and the same decoding as the library's. */
    public Operation get(RedisClient jedis) {
        return i -> JSON.readValue(jedis.get(keys[i]), Product.class);
    }

    /** The same through Lettuce. */
    public Operation get(RedisCommands<byte[], byte[]> lettuce) {
        return i -> JSON.readValue(lettuce.get(keys[i]), Product.class);
    }

    /** The same through GLIDE. */
    public Operation get(GlideClient glide) {
        return i -> JSON.readValue(glide.get(GlideString.of(keys[i])).get().getBytes(), Product.class);
    }

    /** A cache hit of the library. */
    public Operation hit(Redtier redtier) {
        return storedHit(redtier);
    }

    /** Returns a cache hit of the library, for products that are already stored. */
    public static Operation storedHit(Redtier redtier) {
        String[] ids =
                IntStream.range(0, ENTRIES).mapToObj(i -> Product.of(i).id()).toArray(String[]::new);
        Cache<Product> cache = redtier.cache("products", Product.class);
        return i -> cache.get(ids[i], UNEXPECTED);
    }
}
