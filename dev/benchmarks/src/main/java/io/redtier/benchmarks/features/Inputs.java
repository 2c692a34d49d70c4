package io.redtier.benchmarks.features;

import java.io.Serializable;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/** The values of all interfaces. The seed determines their content, but not their number. */
public record Inputs(long seed) {
    static final String SEED_PROPERTY = "bench.seed";

    /** About 120 bytes of JSON. */
    public record Product(long id, String name, String sku, BigDecimal price, int stock, Instant updated)
            implements Serializable {}

    public record Catalog(List<Product> products) {}

    /** Returns the inputs of a caller's process. */
    public static Inputs ofThisProcess() {
        return new Inputs(Long.getLong(SEED_PROPERTY));
    }

    public List<Product> products(int count) {
        Random random = new Random(seed);
        List<Product> products = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            products.add(new Product(
                    random.nextInt(1_000_000),
                    "Product " + random.nextInt(10_000),
                    "SKU-" + random.nextInt(100_000, 1_000_000),
                    BigDecimal.valueOf(random.nextInt(100, 100_000), 2),
                    random.nextInt(50),
                    Instant.ofEpochSecond(1_700_000_000L + random.nextInt(100_000_000))));
        }
        return products;
    }

    public byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    /** Returns distinct keys. Different batches have no key in common. */
    public List<String> keys(int batch, int count) {
        String prefix = "p" + new Random(seed).nextInt(100, 1000) + ":" + batch + ":";
        return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
    }

    Map<String, Product> productsByKey(int batch, int count) {
        List<Product> products = products(count);
        Map<String, Product> byKey = new LinkedHashMap<>();
        keys(batch, count).forEach(key -> byKey.put(key, products.get(byKey.size())));
        return byKey;
    }

    Map<String, String> fields(int count) {
        Map<String, String> fields = new LinkedHashMap<>();
        products(count).forEach(product -> fields.put("field" + fields.size(), "value of " + product.sku()));
        return fields;
    }
}
