package io.redtier.sidecar.api;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.redtier.runtime.NewJob;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.document.values.Durations;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/** Parses the body that adds several jobs. Payloads keep their exact bytes. Pure. */
final class BulkJobs {
    private static final int MAX_JOBS = 1000;
    private static final String EXPECTED =
            "the body must be JSON in UTF-8, such as {\"jobs\": [{\"payload\": 1, \"id\": \"a\", \"delay\": \"5m\"}]}";
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .build();

    private BulkJobs() {}

    /** @throws ApiException if any job is invalid */
    static List<NewJob<RawJson>> parse(byte[] body) {
        List<NewJob<RawJson>> jobs = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(body)) {
            require(parser.nextToken() == JsonToken.START_OBJECT
                    && "jobs".equals(parser.nextFieldName())
                    && parser.nextToken() == JsonToken.START_ARRAY);
            while (parser.nextToken() == JsonToken.START_OBJECT) {
                if (jobs.size() == MAX_JOBS) {
                    throw ApiException.tooLarge("the body has more than " + MAX_JOBS + " jobs; send fewer in one call");
                }
                jobs.add(job(parser, body));
            }
            require(parser.currentToken() == JsonToken.END_ARRAY
                    && parser.nextToken() == JsonToken.END_OBJECT
                    && parser.nextToken() == null);
            RequestBodies.requireUtf8(body);
            return jobs;
        } catch (IOException e) {
            throw ApiException.badRequest(EXPECTED);
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest("jobs[" + jobs.size() + "]: " + e.getMessage() + "; no job was added");
        }
    }

    private static void require(boolean condition) {
        if (!condition) {
            throw ApiException.badRequest(EXPECTED);
        }
    }

    private static NewJob<RawJson> job(JsonParser parser, byte[] body) throws IOException {
        String id = null;
        String delay = null;
        RawJson payload = null;
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String member = parser.currentName();
            parser.nextToken();
            switch (member) {
                case "id" -> id = text(parser, member);
                case "delay" -> delay = text(parser, member);
                case "payload" -> payload = raw(parser, body);
                default -> throw new IllegalArgumentException("a job can have only the members payload, id and delay");
            }
        }
        return new NewJob<>(
                id == null ? UUID.randomUUID().toString() : id,
                payload,
                delay == null ? Duration.ZERO : Durations.parseExtended(delay));
    }

    private static String text(JsonParser parser, String member) throws IOException {
        if (parser.currentToken() != JsonToken.VALUE_STRING && parser.currentToken() != JsonToken.VALUE_NULL) {
            throw new IllegalArgumentException("the member " + member + " must be a string");
        }
        String text = parser.getValueAsString();
        // Redis would store half a character as a question mark, so different IDs would become the same.
        if (text != null && !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw new IllegalArgumentException("the member " + member + " has an unpaired surrogate");
        }
        return text;
    }

    /** Returns the value that starts at the current token; null for JSON {@code null}. */
    static RawJson raw(JsonParser parser, byte[] body) throws IOException {
        int start = (int) parser.currentTokenLocation().getByteOffset();
        parser.skipChildren();
        parser.finishToken();
        return RawJson.parse(
                Arrays.copyOfRange(body, start, (int) parser.currentLocation().getByteOffset()));
    }
}
