package io.redtier.runtime.cache.format;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import io.redtier.runtime.json.TypeStructure;
import io.redtier.runtime.redis.script.ScriptValues;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The order in which a type writes its properties. Redis returns a Hash with a long field in any order, and JSON in the order of its
 * type is much cheaper to verify. Immutable.
 */
final class FieldOrder {
    private final Map<ByteBuffer, Integer> ranks = new HashMap<>();

    FieldOrder(ObjectMapper json, JavaType type) {
        ranks.put(ByteBuffer.wrap(HashFields.METADATA), 0);
        for (BeanPropertyDefinition property : properties(json, type)) {
            ranks.putIfAbsent(ByteBuffer.wrap(ScriptValues.bytes(property.getName())), ranks.size());
        }
    }

    private static List<BeanPropertyDefinition> properties(ObjectMapper json, JavaType type) {
        try {
            return type.isContainerType() || TypeStructure.isPlain(type)
                    ? List.of()
                    : json.getSerializationConfig().introspect(type).findProperties();
        } catch (IllegalArgumentException | IllegalStateException noBean) {
            return List.of();
        }
    }

    /** Returns the names and values of a Hash in this order, or unchanged if a field is not a property of the type. */
    List<byte[]> sort(List<byte[]> parts) {
        byte[][] places = new byte[2 * ranks.size()][];
        for (int i = 0; i < parts.size(); i += 2) {
            Integer rank = ranks.get(ByteBuffer.wrap(parts.get(i)));
            if (rank == null) {
                return parts;
            }
            places[2 * rank] = parts.get(i);
            places[2 * rank + 1] = parts.get(i + 1);
        }
        List<byte[]> sorted = new ArrayList<>(parts.size());
        for (byte[] part : places) {
            if (part != null) {
                sorted.add(part);
            }
        }
        return sorted;
    }
}
