package io.redtier.runtime.recording;

import static io.redtier.runtime.redis.script.ScriptValues.bytes;

import io.redtier.runtime.recording.format.RecordingRequest;
import io.redtier.runtime.recording.format.Upload;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptValues;
import java.util.Arrays;
import java.util.List;

/**
 * Writes the fields of one instance to the hash of a recording. Its methods throw if Redis is unavailable.
 *
 * @param id   identifies the instance
 * @param name of the instance in reports
 */
record Uploader(RedisConnection redis, String key, RecordingRequest request, String id, String name) {
    private static final Script PUT = Script.load("recording_put");

    /** Requests share the connection, and wait for one part at most. */
    private static final int PART_BYTES = 32 << 10;

    /** Tells the operator to expect an upload. */
    void register() {
        put(id, bytes("0 " + name));
    }

    /** Returns false if Redis has no room for the upload. */
    boolean upload(Upload upload) {
        byte[] text = upload.write();
        int parts = 0;
        for (int at = 0; at < text.length; at += PART_BYTES) {
            if (!put(id + "/" + parts++, Arrays.copyOfRange(text, at, Math.min(text.length, at + PART_BYTES)))) {
                return false;
            }
        }
        return put(id, bytes(parts + " " + name));
    }

    private boolean put(String field, byte[] value) {
        byte[] expiry = bytes(request.endMillis() + RecordingRequest.RETENTION.toMillis());
        return ScriptValues.isOne(redis.eval(
                PUT, List.of(key), List.of(bytes(request.startMillis()), expiry, bytes(field), value), Repeat.SAFE));
    }
}
