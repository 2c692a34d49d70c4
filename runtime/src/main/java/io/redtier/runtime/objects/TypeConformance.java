package io.redtier.runtime.objects;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.redtier.runtime.json.JsonShape;
import io.redtier.runtime.reflect.InstanceFields;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks that a method could have returned a value, including the type arguments that a cast does not check. Pure. */
final class TypeConformance {
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    private TypeConformance() {}

    static boolean conforms(Object value, JavaType type) {
        if (value == null) {
            return !type.isPrimitive();
        }
        return type.hasGenericTypes() || type.isArrayType()
                ? new TypeConformance().check(value, type)
                : JsonShape.boxed(type.getRawClass()).isInstance(value);
    }

    private boolean check(Object value, JavaType type) {
        if (value == null || type == null) {
            return true;
        }
        if (!JsonShape.boxed(type.getRawClass()).isInstance(value)) {
            return false;
        }
        if (value instanceof Object[] array && type.isArrayType()) {
            return all(Arrays.asList(array), type.getContentType());
        }
        if (!type.hasGenericTypes() || !seen.add(value)) {
            return true;
        }
        if (value instanceof Optional<?> optional) {
            return check(optional.orElse(null), type.containedType(0));
        }
        if (value instanceof Map<?, ?> map) {
            return all(map.keySet(), argument(type, Map.class, 0)) && all(map.values(), argument(type, Map.class, 1));
        }
        if (value instanceof Collection<?> elements) {
            return all(elements, argument(type, Iterable.class, 0));
        }
        return fields(value, type);
    }

    private boolean fields(Object value, JavaType type) {
        try {
            JavaType actual = TypeFactory.defaultInstance().constructSpecializedType(type, value.getClass(), true);
            for (Field field : InstanceFields.of(value.getClass())) {
                if (!(field.getGenericType() instanceof Class)
                        && !check(InstanceFields.read(field, value), JsonShape.typeOf(field, actual))) {
                    return false;
                }
            }
            return true;
        } catch (IllegalArgumentException bindsOtherTypeArguments) {
            return false;
        }
    }

    private static JavaType argument(JavaType type, Class<?> of, int index) {
        JavaType generic = type.findSuperType(of);
        return generic == null ? null : generic.containedType(index);
    }

    private boolean all(Collection<?> elements, JavaType type) {
        return elements.stream().allMatch(element -> check(element, type));
    }
}
