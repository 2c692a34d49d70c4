package io.redtier.runtime.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.redtier.runtime.reflect.InstanceFields;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The structure of a type whose values JSON can describe without class names.
 *
 * @param text     names and types of all properties. Classes appear by their simple names, so two applications that
 *                 each declare the same record have the same shape
 * @param fidelity how far the JSON of this type can be trusted
 */
public record JsonShape(String text, Fidelity fidelity) {
    private static final Set<Class<?>> SCALARS = Set.of(
            String.class,
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            BigInteger.class,
            BigDecimal.class,
            UUID.class,
            URI.class,
            Currency.class);
    /** Jackson's defaults can lose a zone, a subclass or a variant of these. */
    private static final Set<Class<?>> LOSSY_SCALARS =
            Set.of(ZonedDateTime.class, OffsetDateTime.class, Date.class, Locale.class);

    private static final int MAX_DEPTH = 32;

    /** In descending order. */
    public enum Fidelity {
        /** Every value survives: scalars, and records and lists of them. */
        EXACT,
        /** All data survives, but a set or map may lose its comparator. */
        DATA,
        /** A value may lose data, so each one must be checked. */
        UNKNOWN
    }

    /** Returns the shape of a type; empty if the type leaves the class of some value open, as {@code Object} and interfaces do. */
    public static Optional<JsonShape> of(JavaType type) {
        Builder builder = new Builder();
        return builder.add(type, 0)
                ? Optional.of(new JsonShape(builder.text.toString(), builder.fidelity))
                : Optional.empty();
    }

    /** Returns the wrapper class of a primitive type, and any other class unchanged. */
    public static Class<?> boxed(Class<?> type) {
        return type.isPrimitive() ? MethodType.methodType(type).wrap().returnType() : type;
    }

    private static final class Builder {
        private final StringBuilder text = new StringBuilder();
        private final Set<JavaType> described = new HashSet<>();
        private Fidelity fidelity = Fidelity.EXACT;

        boolean add(JavaType type, int depth) {
            Class<?> raw = boxed(type.getRawClass());
            text.append(raw.getSimpleName());
            if (depth > MAX_DEPTH) {
                return false;
            }
            if (LOSSY_SCALARS.contains(raw)) {
                return atBest(Fidelity.UNKNOWN);
            }
            if (raw.isEnum()) {
                return true;
            }
            if (raw.isArray()) {
                return add(type.getContentType(), depth + 1) && addElementFidelity(type);
            }
            if (InstanceFields.isJdk(raw)) {
                return SCALARS.contains(raw) || raw.getPackageName().equals("java.time") || addContainer(type, depth);
            }
            return !Modifier.isAbstract(raw.getModifiers()) && (!described.add(type) || addFields(type, depth));
        }

        private boolean addElementFidelity(JavaType array) {
            return array.getContentType().isFinal() || atBest(Fidelity.UNKNOWN);
        }

        private boolean addContainer(JavaType type, int depth) {
            Class<?> raw = type.getRawClass();
            boolean known =
                    raw == Optional.class || Collection.class.isAssignableFrom(raw) || Map.class.isAssignableFrom(raw);
            if (!known || type.containedTypeCount() == 0) {
                return false;
            }
            atBest(
                    raw == List.class
                            ? Fidelity.EXACT
                            : raw == Set.class || raw == Map.class ? Fidelity.DATA : Fidelity.UNKNOWN);
            for (JavaType parameter : type.getBindings().getTypeParameters()) {
                text.append('<');
                if (!add(parameter, depth + 1)) {
                    return false;
                }
                text.append('>');
            }
            return true;
        }

        private boolean addFields(JavaType type, int depth) {
            Class<?> raw = type.getRawClass();
            if (!raw.isRecord() || changesJson(raw.getAnnotations()) || hasAnnotatedMethods(raw)) {
                atBest(Fidelity.UNKNOWN);
            }
            text.append('{');
            for (Field field : InstanceFields.of(raw)) {
                if (InstanceFields.isGenerated(field)) {
                    continue;
                }
                if (changesJson(field.getAnnotations())) {
                    atBest(Fidelity.UNKNOWN);
                }
                JsonProperty renamed = field.getAnnotation(JsonProperty.class);
                text.append(renamed == null || renamed.value().isEmpty() ? field.getName() : renamed.value())
                        .append(':');
                if (!add(typeOf(field, type), depth + 1)) {
                    return false;
                }
                text.append(',');
            }
            text.append('}');
            return true;
        }

        private static boolean hasAnnotatedMethods(Class<?> type) {
            return List.of(type.getDeclaredMethods()).stream().anyMatch(method -> changesJson(method.getAnnotations()));
        }

        /** Renaming a property, or omitting it when null, loses nothing. */
        private static boolean changesJson(Annotation[] annotations) {
            for (Annotation annotation : annotations) {
                boolean harmless = annotation instanceof JsonProperty property
                                && property.access() == JsonProperty.Access.AUTO
                        || annotation instanceof JsonInclude include && include.value() == JsonInclude.Include.NON_NULL;
                if (!harmless && annotation.annotationType().getName().startsWith("com.fasterxml.jackson.")) {
                    return true;
                }
            }
            return false;
        }

        private boolean atBest(Fidelity limit) {
            if (limit.compareTo(fidelity) > 0) {
                fidelity = limit;
            }
            return true;
        }
    }

    /** Returns the type of a field with the type arguments of its owner filled in. */
    public static JavaType typeOf(Field field, JavaType owner) {
        JavaType declaring = owner.findSuperType(field.getDeclaringClass());
        return TypeFactory.defaultInstance().resolveMemberType(field.getGenericType(), declaring.getBindings());
    }
}
