package io.redtier.runtime.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.CacheEntry.Strategy;
import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import io.redtier.runtime.document.LimitEntry.Rate;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EntryBuildersTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final PolicyDocument DOCUMENT = PolicyDocuments.read("""
            {"schemaVersion": 1, "generation": 1, "workload": {"namespace": "a", "kind": "Deployment", "name": "a"},
             "clusters": {"a/a": {"mode": "Standalone", "endpoints": ["redis:6379"]}},
             "caches": {
               "plain": {"cluster": "a/a", "keyPrefix": "a:", "ttl": "1h"},
               "through": {"cluster": "a/a", "keyPrefix": "a:", "ttl": "1h", "strategy": "WriteThrough"}},
             "limits": {"plain": {"cluster": "a/a", "keyPrefix": "rl:a:", "algorithm": "FixedWindow",
               "rate": {"limit": 2, "window": "1h"}, "key": [{"from": "ClientIp"}]}}}
            """.getBytes(StandardCharsets.UTF_8));

    private static CacheEntryBuilder cache() {
        return CacheEntry.builder("a/a", "a:", HOUR);
    }

    private static LimitEntryBuilder limit() {
        List<KeyPart> key = List.of(new KeyPart(KeyPart.Source.ClientIp, null));
        return LimitEntry.builder("a/a", "rl:a:", Algorithm.FixedWindow, new Rate(2, HOUR, null), key);
    }

    @Test
    void haveTheDefaultsOfThePolicyDocument() {
        assertThat(cache().build()).isEqualTo(DOCUMENT.caches().get("plain"));
        assertThat(cache().strategy(Strategy.WriteThrough).build())
                .isEqualTo(DOCUMENT.caches().get("through"));
        assertThat(limit().build()).isEqualTo(DOCUMENT.limits().get("plain"));
    }

    @Test
    void setAndCopyEveryComponent() throws ReflectiveOperationException {
        CacheEntryBuilder cache = cache();
        List<Object> cacheValues = setAll(CacheEntry.class, cache);
        LimitEntryBuilder limit = limit();
        List<Object> limitValues = setAll(LimitEntry.class, limit);

        CacheEntry onlyCopy = cache.build().toBuilder().build();
        assertThat(onlyCopy.onlyCopy()).isTrue();
        assertThat(onlyCopy.ttlJitterPercent()).isZero();
        // The last component is onlyCopy, which would hide the jitter.
        cacheValues.set(cacheValues.size() - 1, false);
        assertThat(components(cache.onlyCopy(false).build().toBuilder().build()))
                .isEqualTo(cacheValues);
        assertThat(components(limit.build().toBuilder().build())).isEqualTo(limitValues);
    }

    private static List<Object> setAll(Class<?> entry, Object builder) throws ReflectiveOperationException {
        List<Object> values = new ArrayList<>();
        for (RecordComponent component : entry.getRecordComponents()) {
            Object value = sample(component.getType(), values.size() + 2);
            builder.getClass()
                    .getMethod(component.getName(), component.getType())
                    .invoke(builder, value);
            values.add(value);
        }
        return values;
    }

    private static List<Object> components(Record entry) throws ReflectiveOperationException {
        List<Object> values = new ArrayList<>();
        for (RecordComponent component : entry.getClass().getRecordComponents()) {
            values.add(entry.getClass().getMethod(component.getName()).invoke(entry));
        }
        return values;
    }

    /** Returns a value that is not a default. Values of one type differ by the number. */
    private static Object sample(Class<?> type, int number) throws ReflectiveOperationException {
        if (type.isEnum()) {
            return type.getEnumConstants()[type.getEnumConstants().length - 1];
        }
        if (type.isRecord()) {
            Class<?>[] types = Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new);
            Object[] values = new Object[types.length];
            for (int i = 0; i < types.length; i++) {
                values[i] = sample(types[i], number);
            }
            return type.getConstructor(types).newInstance(values);
        }
        return switch (type.getSimpleName()) {
            case "String" -> "text" + number;
            case "Duration" -> Duration.ofSeconds(number);
            case "List" -> List.of("item" + number);
            case "Map" -> Map.of();
            case "int", "Integer", "double" -> Integer.valueOf(number);
            case "long", "Long" -> Long.valueOf(number);
            case "boolean", "Boolean" -> true;
            default -> null;
        };
    }
}
