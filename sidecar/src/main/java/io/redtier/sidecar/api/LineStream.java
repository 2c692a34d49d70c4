package io.redtier.sidecar.api;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import java.time.Duration;

/** A response that stays open and carries one JSON object per line. For one event loop. */
final class LineStream {
    private static final Duration HEARTBEAT = Duration.ofSeconds(1);

    private final Call call;
    private final HttpServerResponse response;
    private boolean open = true;

    /** Starts the response. Its call finishes when the stream ends or the caller hangs up. */
    LineStream(Call call, Runnable everySecond) {
        this.call = call;
        this.response = call.request().response();
        response.setChunked(true).putHeader(HttpHeaders.CONTENT_TYPE, "application/x-ndjson");
        long timer = call.context().owner().setPeriodic(HEARTBEAT.toMillis(), tick -> everySecond.run());
        call.onFinish(() -> {
            open = false;
            call.cancel(timer);
        });
        call.onHangUp(call::finish);
    }

    Future<Void> write(Buffer json) {
        return open ? response.write(json.appendByte((byte) '\n')) : Future.succeededFuture();
    }

    /** Skips the line if the caller does not read, so that heartbeats take no memory. */
    void heartbeat(JsonObject line) {
        if (open && !call.hasHungUp() && call.channel().isWritable()) {
            write(line.toBuffer());
        }
    }

    void end(JsonObject lastLine) {
        if (open) {
            response.end(lastLine.toBuffer().appendByte((byte) '\n'));
            call.finish();
        }
    }
}
