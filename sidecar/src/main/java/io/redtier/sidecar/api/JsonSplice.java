package io.redtier.sidecar.api;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;

/** Adds a value that is already JSON to an object, without parsing the value. Pure functions. */
final class JsonSplice {
    private JsonSplice() {}

    /** @param object must not be empty */
    static Buffer with(JsonObject object, String member, byte[] json) {
        String head = object.encode();
        return Buffer.buffer(head.length() + member.length() + json.length + 8)
                .appendString(head.substring(0, head.length() - 1) + ",\"" + member + "\":")
                .appendBytes(json)
                .appendByte((byte) '}');
    }
}
