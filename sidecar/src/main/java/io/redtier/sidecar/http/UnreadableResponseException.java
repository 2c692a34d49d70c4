package io.redtier.sidecar.http;

import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.IOException;

/** The app has responded, but the response's headers cannot be read. The message never quotes the response. */
public final class UnreadableResponseException extends IOException {
    /** Leaves room for both tag headers, each with 1000 tags of 256 characters of three bytes. */
    public static final int MAX_HEADER_BYTES = 2 << 20;

    /** Netty has no exception type for headers that exceed the limit so far that it closes the connection. */
    private static final String HTTP2_TOO_LARGE = "Header size exceeded max allowed size";

    private final boolean tooLarge;

    private UnreadableResponseException(boolean tooLarge) {
        this(
                tooLarge,
                tooLarge
                        ? "the response headers exceed " + (MAX_HEADER_BYTES >> 20)
                                + " MiB; send fewer or shorter tags and headers"
                        : "the status line or a header is not valid HTTP/1.1; check what the app sends");
    }

    private UnreadableResponseException(boolean tooLarge, String message) {
        super(message);
        this.tooLarge = tooLarge;
    }

    /** Returns the failure of a response whose headers do not fit into the sidecar's memory at the moment. */
    public static UnreadableResponseException ofMemory() {
        return new UnreadableResponseException(
                true,
                "too many responses with large headers are in progress; send fewer or shorter tags and headers,"
                        + " or increase the sidecar's heap");
    }

    /** @param cause the failure of the HTTP/1.1 decoder; null if the decoder has accepted the response */
    public static UnreadableResponseException ofDecoder(Throwable cause) {
        return new UnreadableResponseException(cause instanceof TooLongFrameException);
    }

    /** Returns the failure of a request to the app as this exception, or null if the failure has another cause. */
    public static UnreadableResponseException of(Throwable failure) {
        if (failure instanceof UnreadableResponseException unreadable) {
            return unreadable;
        }
        return failure instanceof Http2Exception
                        && String.valueOf(failure.getMessage()).startsWith(HTTP2_TOO_LARGE)
                ? new UnreadableResponseException(true)
                : null;
    }

    /** Returns whether a request to the app has failed because the response's headers exceed the limit. */
    public static boolean isTooLarge(Throwable failure) {
        UnreadableResponseException unreadable = of(failure);
        return unreadable != null && unreadable.tooLarge;
    }
}
