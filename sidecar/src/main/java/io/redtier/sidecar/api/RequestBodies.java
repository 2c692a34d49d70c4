package io.redtier.sidecar.api;

import io.micrometer.core.instrument.Counter;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.document.values.Durations;
import io.redtier.sidecar.memory.MemoryBudget;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads request bodies within the memory budget. For one event loop. */
final class RequestBodies {
    /** For bodies that only carry parameters. */
    private static final int MAX_PARAMETERS = 512 << 10;

    private final ApiLimits limits;
    private final ByteBudget budget;
    private final Capacity waiting;

    RequestBodies(ApiLimits limits, MemoryBudget memory, Counter shed) {
        this.limits = limits;
        this.budget = new ByteBudget(limits.bodyBytes(), memory);
        this.waiting = new Capacity(limits.uploads(), "request bodies that wait for memory", shed);
    }

    /**
     * Reads a JSON value; null for JSON {@code null}. Must be called before the request handler returns.
     *
     * @param remedy ends the message for a body above {@code maxBytes}
     */
    Future<RawJson> json(Call call, long maxBytes, String remedy) {
        return read(call, (int) Math.min(maxBytes, limits.bodyBytes()), remedy).map(body -> parseJson(body.getBytes()));
    }

    /** @throws ApiException unless the body is one JSON value in UTF-8 */
    static RawJson parseJson(byte[] body) {
        try {
            RawJson json = RawJson.parse(body);
            requireUtf8(body);
            return json;
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest("the body must be one JSON value, but " + e.getMessage());
        }
    }

    /**
     * Rejects the malformed UTF-8 that Jackson accepts, such as overlong forms and encoded surrogates. Different IDs would
     * become the same, and one stored value would make a response with several values unreadable.
     */
    static void requireUtf8(byte[] body) {
        if (!ByteBufUtil.isText(Unpooled.wrappedBuffer(body), StandardCharsets.UTF_8)) {
            throw ApiException.badRequest("the body is not valid UTF-8; encode the JSON in UTF-8");
        }
    }

    /** Reads a JSON object that has no other members than these. */
    Future<JsonObject> object(Call call, String... members) {
        return read(call, MAX_PARAMETERS, "send less in one call").map(body -> {
            String expected = "the body must be a JSON object with the members " + String.join(", ", members);
            try {
                JsonObject object = new JsonObject(body);
                requireUtf8(body.getBytes());
                if (!List.of(members).containsAll(object.fieldNames())) {
                    throw ApiException.badRequest(expected + ", and no others");
                }
                return object;
            } catch (DecodeException e) {
                throw ApiException.badRequest(expected);
            }
        });
    }

    /** Reads the body of a call for many keys, without checking its content. */
    Future<Buffer> bulk(Call call) {
        return read(call, limits.bodyBytes(), "send fewer keys in one call");
    }

    /** Reads a body without checking its content. */
    Future<Buffer> read(Call call, int maxBytes, String remedy) {
        Upload upload = new Upload(call, maxBytes, remedy);
        String header = call.request().getHeader(HttpHeaders.CONTENT_LENGTH);
        long announced = header == null ? 0 : Long.parseLong(header);
        if (announced > maxBytes) {
            return Future.failedFuture(upload.tooLarge());
        }
        upload.start((int) announced);
        return upload.result.future();
    }

    private final class Upload {
        private final Promise<Buffer> result = Promise.promise();
        private final Call call;
        private final int maxBytes;
        private final String remedy;
        private ByteBudget.Reservation reservation;
        private Buffer body;
        private boolean queued;

        Upload(Call call, int maxBytes, String remedy) {
            this.call = call;
            this.maxBytes = maxBytes;
            this.remedy = remedy;
        }

        void start(int announced) {
            reservation = budget.reserve(call, announced);
            if (!reservation.granted().isComplete()) {
                waiting.take();
                reservation.granted().onComplete(granted -> leaveQueue());
                call.onFinish(this::leaveQueue);
                queued = true;
                call.request().pause();
            }
            call.request().exceptionHandler(broken -> result.tryFail(incomplete()));
            call.onHangUp(() -> result.tryFail(incomplete()));
            call.then(reservation.granted(), granted -> receive(announced));
        }

        private void leaveQueue() {
            if (queued) {
                queued = false;
                waiting.release();
            }
        }

        private void receive(int announced) {
            body = Buffer.buffer(announced);
            long timer = call.after(
                    limits.transfer(),
                    () -> result.tryFail(new ApiException(
                            "timeout",
                            "Request timeout",
                            408,
                            "the body did not arrive within " + Durations.format(limits.transfer()))));
            call.request().handler(this::append).endHandler(end -> {
                call.cancel(timer);
                result.tryComplete(body);
            });
            call.request().resume();
        }

        private void append(Buffer part) {
            if (result.future().isComplete()) {
                return;
            }
            int length = body.length() + part.length();
            if (length > maxBytes) {
                result.fail(tooLarge());
            } else if (!reservation.tryGrowTo(length)) {
                result.fail(ApiException.overloaded(
                        "the local API has no memory for a body of unknown length; try again, or send Content-Length"));
            } else {
                body.appendBuffer(part);
            }
        }

        private ApiException incomplete() {
            return ApiException.badRequest("the body is incomplete or malformed");
        }

        ApiException tooLarge() {
            return ApiException.tooLarge("the body exceeds " + maxBytes + " bytes; " + remedy);
        }
    }
}
