package io.redtier.sidecar.proxy;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.List;

/** Edits the headers that describe how a response of the app has arrived on an HTTP/1 connection. Stateless. */
final class ResponseFraming {
    private ResponseFraming() {}

    /**
     * Removes {@code Transfer-Encoding}, because the decoder has removed the chunks, and the proxy rejects other spellings.
     *
     * @return false for a coding that the request did not offer, and that the client could not read
     */
    static boolean removeChunked(HttpHeaders headers) {
        if (!headers.contains(HttpHeaderNames.TRANSFER_ENCODING)) {
            return true;
        }
        for (String coding : headers.getAll(HttpHeaderNames.TRANSFER_ENCODING)) {
            if (!HttpHeaderValues.CHUNKED.contentEqualsIgnoreCase(coding)) {
                return false;
            }
        }
        headers.remove(HttpHeaderNames.TRANSFER_ENCODING);
        return true;
    }

    /** Keeps the connection out of the pool. Vert.x reads the first line of {@code Connection} when the response ends. */
    static void markLast(HttpHeaders headers) {
        List<String> options = headers.getAll(HttpHeaderNames.CONNECTION);
        headers.set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE).add(HttpHeaderNames.CONNECTION, options);
    }
}
