package io.redtier.operator.apiclient;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.stream.Stream;

/** Reads lists and watch events even if one object exceeds the parser's limits or does not fit its Java type. Thread-safe. */
public final class TolerantSerialization extends KubernetesSerialization {

    /** Binding and copying are recursive, and the threads have small stacks. */
    static final int MAX_DEPTH = 100;

    /** The parser keeps the field names that it has seen. */
    static final int MAX_NAME_CHARACTERS = 1024;

    private static final JsonFactory UNLIMITED = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /** @param findsKinds whether to search the class path for the Java types of kinds */
    public TolerantSerialization(ObjectMapper mapper, boolean findsKinds) {
        super(mapper, findsKinds);
        mapper.registerModule(UnreadableFields.module());
        mapper.getFactory()
                .setStreamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(MAX_DEPTH)
                        .maxNameLength(4 * MAX_NAME_CHARACTERS)
                        .build());
    }

    @Override
    public <T> T unmarshal(InputStream input, TypeReference<T> type) {
        try {
            return super.unmarshal(input, type);
        } catch (KubernetesClientException e) {
            boolean exceedsLimit = Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                    .anyMatch(StreamConstraintsException.class::isInstance);
            if (exceedsLimit && input instanceof ByteArrayInputStream bytes) {
                bytes.reset();
                return super.unmarshal(withinLimits(bytes), type);
            }
            throw e;
        }
    }

    /** Cuts deep values and long names, but leaves enough of them for {@link UnreadableFields} to report. */
    private static InputStream withinLimits(InputStream input) {
        ByteArrayOutputStream result = new ByteArrayOutputStream();
        try (JsonParser parser = UNLIMITED.createParser(input);
                JsonGenerator output = UNLIMITED.createGenerator(result)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token.isStructStart() && parser.getParsingContext().getNestingDepth() > MAX_DEPTH) {
                    parser.skipChildren();
                    output.writeNull();
                } else if (token == JsonToken.FIELD_NAME && parser.currentName().length() > MAX_NAME_CHARACTERS) {
                    output.writeFieldName(parser.currentName().substring(0, MAX_NAME_CHARACTERS + 1));
                } else {
                    output.copyCurrentEventExact(parser);
                }
            }
        } catch (IOException e) {
            throw KubernetesClientException.launderThrowable(e);
        }
        return new ByteArrayInputStream(result.toByteArray());
    }
}
