package io.redtier.kubectl.queue;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.text.SafeText;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.QueueEntry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * A job that still has its payload. Pure.
 *
 * @param error empty if no attempt has failed
 */
public record StoredJob(String id, String state, String error, String payload) {
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .build())
            .build();

    public static String key(QueueEntry queue, String name, String id) {
        return KeySchema.queueKey(queue.keyPrefix(), name) + ":job:" + id;
    }

    /** Returns the arguments of {@code redis-cli} that print a job, with each field quoted on its own line. */
    public static List<String> query(String key, boolean sharded) {
        List<String> arguments = new ArrayList<>(sharded ? List.of("-c") : List.of());
        arguments.addAll(List.of("--no-raw", "HMGET", key, "state", "error", "payload"));
        return arguments;
    }

    /** Reads the output of {@link #query}; empty if the job is unknown or completed. */
    public static Optional<StoredJob> parse(String id, String output) {
        List<String> fields = output.lines()
                .filter(line -> line.matches("[123]\\) .*"))
                .map(line -> line.substring("1) ".length()))
                .toList();
        if (fields.size() != 3) {
            throw new PluginFailure(ExitCode.FAILED, "Redis did not return the job; try again");
        }
        return fields.getLast().startsWith("\"")
                ? Optional.of(new StoredJob(id, unquote(fields.get(0)), unquote(fields.get(1)), unquote(fields.get(2))))
                : Optional.empty();
    }

    private static String unquote(String field) {
        if (!field.startsWith("\"")) {
            return "";
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int next = 1;
        while (next < field.length() - 1) {
            char character = field.charAt(next++);
            if (character != '\\') {
                bytes.write(character);
            } else if (field.charAt(next) == 'x') {
                bytes.write(HexFormat.fromHexDigits(field, next + 1, next + 3));
                next += 3;
            } else {
                char escaped = field.charAt(next++);
                int control = "nrtab".indexOf(escaped);
                bytes.write(control < 0 ? escaped : "\n\r\t\007\b".charAt(control));
            }
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** Returns the payload on one line that is safe for a terminal. A payload that is not JSON becomes a JSON string. */
    public String payloadJson() {
        return SafeText.ofJson(
                isJson() ? payload.strip() : TextNode.valueOf(payload).toString());
    }

    /** Returns the whole job, as {@link #payloadJson} does. */
    public String json() {
        return SafeText.ofJson(JsonNodeFactory.instance
                .objectNode()
                .put("id", id)
                .put("state", state)
                .put("error", error.isEmpty() ? null : error)
                .putRawValue("payload", new RawValue(payloadJson()))
                .toString());
    }

    private boolean isJson() {
        try (JsonParser parser = JSON.createParser(payload)) {
            return parser.nextToken() != null && parser.skipChildren().nextToken() == null;
        } catch (IOException e) {
            return false;
        }
    }
}
