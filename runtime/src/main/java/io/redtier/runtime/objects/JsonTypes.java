package io.redtier.runtime.objects;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.json.JsonShape;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The JSON types that this process has used with its caches. A label selects among them, so an entry never makes the
 * process load a class. Thread-safe.
 */
final class JsonTypes {
    private static final List<Class<?>> COMMON = List.of(
            String.class,
            Boolean.class,
            Integer.class,
            Long.class,
            Double.class,
            BigDecimal.class,
            BigInteger.class,
            UUID.class,
            Instant.class,
            Duration.class,
            LocalDate.class,
            LocalDateTime.class);

    private final ObjectMapper mapper;
    private final Map<JavaType, Optional<JsonType>> byType = new ConcurrentHashMap<>();
    private final Map<Fingerprints, JsonType> byLabel = new ConcurrentHashMap<>();
    private final Map<Long, JsonType> byShape = new ConcurrentHashMap<>();
    private volatile boolean hasCommon;

    private record Fingerprints(long shape, int name) {}

    JsonTypes(ObjectMapper mapper) {
        this.mapper = mapper;
    }

    /** Returns and remembers a type; null if its values cannot be JSON. */
    JsonType of(JavaType type) {
        JavaType boxed = type.isPrimitive() ? mapper.constructType(JsonShape.boxed(type.getRawClass())) : type;
        return byType.computeIfAbsent(boxed, this::register).orElse(null);
    }

    JsonType of(Class<?> type) {
        return of(mapper.constructType(type));
    }

    private Optional<JsonType> register(JavaType type) {
        Optional<JsonType> json = JsonType.of(type, mapper);
        json.ifPresent(known -> {
            byLabel.put(new Fingerprints(known.shape(), known.name()), known);
            byShape.putIfAbsent(known.shape(), known);
        });
        return json;
    }

    /**
     * Returns the type of a labeled entry; null if this process does not know it.
     *
     * @param declared the reader's type, or null
     */
    JsonType find(long shape, int name, JsonType declared) {
        if (declared != null && declared.shape() == shape && declared.name() == name) {
            return declared;
        }
        if (!hasCommon) {
            COMMON.forEach(this::of);
            hasCommon = true;
        }
        JsonType exact = byLabel.get(new Fingerprints(shape, name));
        if (exact != null) {
            return exact;
        }
        return declared != null && declared.shape() == shape ? declared : byShape.get(shape);
    }
}
