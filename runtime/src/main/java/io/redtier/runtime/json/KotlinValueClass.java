package io.redtier.runtime.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.Module.SetupContext;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.Deserializers;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import io.redtier.runtime.reflect.InstanceFields;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import kotlin.Metadata;
import kotlin.jvm.JvmClassMappingKt;

/** Reads a boxed Kotlin value class, such as an element of a list, which Jackson 2 writes as an object. Thread-safe. */
final class KotlinValueClass extends StdDeserializer<Object> {
    private static final long serialVersionUID = 1L;

    private final JavaType contentType;
    private final String property;

    private KotlinValueClass(JavaType type, ObjectMapper library) {
        super(type);
        Field content = content(type.getRawClass());
        this.contentType = library.getTypeFactory().resolveMemberType(content.getGenericType(), type.getBindings());
        this.property = ReadingMapper.writtenName(library, type.getRawClass(), content.getName());
    }

    static void addTo(SetupContext context, ObjectMapper library) {
        context.addDeserializers(new Deserializers.Base() {
            @Override
            public JsonDeserializer<?> findBeanDeserializer(
                    JavaType type, DeserializationConfig config, BeanDescription bean) {
                return is(type.getRawClass()) ? new KotlinValueClass(type, library) : null;
            }
        });
        context.addKeyDeserializers(
                (type, config, bean) -> is(type.getRawClass()) ? new KotlinValueClass(type, library).new Keys() : null);
    }

    static boolean is(Class<?> type) {
        return type.isAnnotationPresent(Metadata.class)
                && JvmClassMappingKt.getKotlinClass(type).isValue();
    }

    /** Returns the instance of a value class for its content, which the class's {@code init} blocks check. */
    static Object box(Class<?> type, Object content) throws ReflectiveOperationException {
        Object result = content;
        for (String step : List.of("constructor-impl", "box-impl")) {
            Method method = type.getDeclaredMethod(step, content(type).getType());
            method.setAccessible(true);
            result = method.invoke(null, result);
        }
        return result;
    }

    private static Field content(Class<?> type) {
        return InstanceFields.of(type).get(0);
    }

    @Override
    public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
        if (!in.hasToken(JsonToken.START_OBJECT) && !in.hasToken(JsonToken.FIELD_NAME)) {
            return create(context, context.readValue(in, contentType));
        }
        Object content = null;
        for (String name = in.hasToken(JsonToken.FIELD_NAME) ? in.currentName() : in.nextFieldName();
                name != null;
                name = in.nextFieldName()) {
            JsonToken value = in.nextToken();
            if (!name.equals(property)) {
                handleUnknownProperty(in, context, handledType(), name);
            } else if (value != JsonToken.VALUE_NULL) {
                content = context.readValue(in, contentType);
            }
        }
        return create(context, content);
    }

    private Object create(DeserializationContext context, Object content) throws IOException {
        try {
            return box(handledType(), content);
        } catch (ReflectiveOperationException e) {
            throw context.instantiationException(handledType(), e.getCause());
        }
    }

    /** Reads the key of a map, which Jackson 2 writes with {@code toString}, as in {@code OrderId(value=7)}. */
    private final class Keys extends KeyDeserializer {
        @Override
        public Object deserializeKey(String key, DeserializationContext context) throws IOException {
            String start =
                    handledType().getSimpleName() + "(" + content(handledType()).getName() + "=";
            String text =
                    key.startsWith(start) && key.endsWith(")") ? key.substring(start.length(), key.length() - 1) : key;
            Object value = create(
                    context, context.findKeyDeserializer(contentType, null).deserializeKey(text, context));
            if (!value.toString().equals(key)) {
                throw context.weirdKeyException(handledType(), key, "it is not the text of a value");
            }
            return value;
        }
    }
}
