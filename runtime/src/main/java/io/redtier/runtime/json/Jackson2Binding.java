package io.redtier.runtime.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.io.IOException;

/** Writes and reads one type with Jackson 2. Thread-safe. */
final class Jackson2Binding implements JsonBinding {
    private final ObjectReader reader;
    private final ObjectWriter writer;
    private final boolean checksFractions;

    Jackson2Binding(ObjectMapper mapper, JavaType type, boolean allowsLoss) {
        this(mapper.readerFor(type), mapper.writerFor(type), !allowsLoss && isJson(mapper));
    }

    private Jackson2Binding(ObjectReader reader, ObjectWriter writer, boolean checksFractions) {
        this.reader = reader.without(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE);
        this.writer = writer;
        this.checksFractions = checksFractions;
    }

    static boolean isJson(ObjectMapper mapper) {
        return JsonFactory.FORMAT_NAME_JSON.equals(mapper.getFactory().getFormatName());
    }

    /** Returns the bindings of an application's mapper; null if its format is not JSON. */
    static ApplicationMapper.Bindings of(ObjectMapper mapper, boolean allowsLoss) {
        if (!isJson(mapper)) {
            return null;
        }
        ObjectMapper unnamed = withoutNamingStrategy(mapper);
        return (type, naming) -> new Jackson2Binding(
                (naming ? mapper : unnamed)
                        .readerFor(type)
                        .withFeatures(
                                DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                                DeserializationFeature.FAIL_ON_INVALID_SUBTYPE)
                        .withoutFeatures(
                                DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL,
                                DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE),
                mapper.writerFor(type),
                !allowsLoss);
    }

    private static ObjectMapper withoutNamingStrategy(ObjectMapper mapper) {
        try {
            return mapper.copy().setPropertyNamingStrategy(null);
        } catch (IllegalStateException subclassWithoutCopy) {
            return mapper;
        }
    }

    @Override
    public byte[] write(Object value, boolean zones) throws IOException {
        return (zones ? WholeJson.withZones(writer) : writer).writeValueAsBytes(value);
    }

    @Override
    public Object read(byte[] json, boolean lenient) throws IOException {
        ObjectReader configured = lenient ? reader.without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES) : reader;
        if (!checksFractions) {
            return configured.readValue(json);
        }
        try (JsonParser parser = new WholeNumbers(configured.createParser(json))) {
            return configured.readValue(parser);
        }
    }
}
