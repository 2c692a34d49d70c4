package io.redtier.runtime.json;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import java.io.IOException;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.MapperBuilder;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotationIntrospectorPair;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.TypeFactory;

/** Writes and reads one type with an application's mapper of Jackson 3, which is optional. Thread-safe. */
final class Jackson3Binding implements JsonBinding {
    private final ObjectReader reader;
    private final ObjectWriter writer;

    private Jackson3Binding(ObjectMapper mapper, JavaType type, boolean allowsLoss) {
        var converted = convert(type, mapper.getTypeFactory());
        ObjectReader strict = mapper.readerFor(converted)
                .with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .with(DeserializationFeature.FAIL_ON_INVALID_SUBTYPE)
                .without(EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
                .without(EnumFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
                .without(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE);
        this.reader = allowsLoss ? strict : strict.without(DeserializationFeature.ACCEPT_FLOAT_AS_INT);
        this.writer = mapper.writerFor(converted);
    }

    /** Returns a mapper with the modules on the class path. */
    static Object defaultMapper() {
        return JsonMapper.builder()
                .addModules(MapperBuilder.findModules(JsonMapper.class.getClassLoader()))
                .build();
    }

    /** Returns the bindings of an application's mapper; null if it is not a mapper of Jackson 3 for JSON. */
    static ApplicationMapper.Bindings of(Object candidate, boolean allowsLoss) {
        if (!(candidate instanceof ObjectMapper mapper && mapper.tokenStreamFactory() instanceof JsonFactory)) {
            return null;
        }
        MapperBuilder<?, ?> copy = mapper.rebuild();
        ObjectMapper unnamed = copy.propertyNamingStrategy(null)
                .annotationIntrospector(new WithoutJsonNaming(copy.annotationIntrospector()))
                .build();
        return (type, naming) -> new Jackson3Binding(naming ? mapper : unnamed, type, allowsLoss);
    }

    private static tools.jackson.databind.JavaType convert(JavaType type, TypeFactory types) {
        if (type.isArrayType()) {
            return types.constructArrayType(convert(type.getContentType(), types));
        }
        var arguments = type.getBindings().getTypeParameters().stream()
                .map(argument -> convert(argument, types))
                .toArray(tools.jackson.databind.JavaType[]::new);
        return arguments.length == 0
                ? types.constructType(type.getRawClass())
                : types.constructParametricType(type.getRawClass(), arguments);
    }

    @Override
    public byte[] write(Object value, boolean zones) throws IOException {
        ObjectWriter configured = zones
                ? writer.without(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)
                        .without(DateTimeFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE)
                        .with(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
                : writer;
        try {
            return configured.writeValueAsBytes(value);
        } catch (JacksonException e) {
            throw translate(e);
        }
    }

    @Override
    public Object read(byte[] json, boolean lenient) throws IOException {
        try {
            return (lenient ? reader.without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES) : reader)
                    .readValue(json);
        } catch (JacksonException e) {
            throw translate(e);
        }
    }

    private static JsonMappingException translate(JacksonException failure) {
        String message = failure.getOriginalMessage();
        JsonMappingException translated =
                failure instanceof tools.jackson.databind.exc.UnrecognizedPropertyException unknown
                        ? new UnrecognizedPropertyException(
                                null, message, null, unknown.getReferringClass(), unknown.getPropertyName(), null)
                        : new JsonMappingException(null, message, failure.getCause());
        List<JacksonException.Reference> path = failure.getPath();
        for (int i = path.size() - 1; i >= 0; i--) {
            JacksonException.Reference step = path.get(i);
            if (step.getPropertyName() == null) {
                translated.prependPath(step.from(), step.getIndex());
            } else {
                translated.prependPath(step.from(), step.getPropertyName());
            }
        }
        return translated;
    }

    private static final class WithoutJsonNaming extends AnnotationIntrospectorPair {
        private static final long serialVersionUID = 1L;

        WithoutJsonNaming(AnnotationIntrospector annotations) {
            super(annotations, AnnotationIntrospector.nopInstance());
        }

        @Override
        public Object findNamingStrategy(MapperConfig<?> config, AnnotatedClass type) {
            return null;
        }
    }
}
