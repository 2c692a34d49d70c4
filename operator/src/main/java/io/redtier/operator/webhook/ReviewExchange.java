package io.redtier.operator.webhook;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/** One request to the webhook, whose body and response count against a budget of bytes. Runs on the request's event loop. */
final class ReviewExchange {

    /** Kubernetes' own limit of an object in a request. */
    static final int MAX_BODY = 3 << 20;

    /** The least that a request costs, so that the budget also bounds the number of requests. */
    static final int MIN_COST = 16 << 10;

    private final HttpServerRequest request;
    private final CallerBudget budget;
    private final String caller;
    private final Context eventLoop = Vertx.currentContext();
    private final Promise<Void> received = Promise.promise();
    private Optional<CallerBudget.Hold> hold = Optional.empty();
    private long cost;

    /** Null after the response or an eviction. */
    private volatile Buffer body;

    ReviewExchange(HttpServerRequest request, CallerBudget budget) {
        this.request = request;
        this.budget = budget;
        this.caller = WebhookConnections.caller(request.connection());
    }

    String caller() {
        return caller;
    }

    /** Returns the received body to any thread, or throws if nobody waits for the response any more. */
    String body() {
        Buffer present = body;
        if (present == null) {
            throw new CancellationException();
        }
        return present.toString();
    }

    /**
     * Reads the body. After a success, the request keeps its part of the budget until it is answered, even if its caller
     * disconnects. After a failure, it needs no answer.
     */
    Future<Void> receive(Duration timeout) {
        String declared = request.getHeader("Content-Length");
        long length = declared == null ? MAX_BODY : Long.parseLong(declared);
        if (length > MAX_BODY) {
            rejectAsTooLarge();
        } else if (reserve(Math.max(length, MIN_COST))) {
            body = Buffer.buffer();
            long timer = eventLoop.owner().setTimer(timeout.toMillis(), id -> abort());
            received.future().onComplete(result -> eventLoop.owner().cancelTimer(timer));
            request.handler(this::append).endHandler(end -> received.tryComplete());
            request.exceptionHandler(failure -> {
                if (!received.future().isComplete()) {
                    abort();
                }
            });
        }
        request.resume();
        return received.future();
    }

    void answer(String json) {
        Buffer response = Buffer.buffer(json);
        if (body != null && (response.length() <= cost || reserve(response.length()))) {
            request.response().putHeader("Content-Type", "application/json");
            end(response);
        }
    }

    void reject(int status, String message) {
        request.response().setStatusCode(status);
        end(Buffer.buffer(message));
    }

    private void append(Buffer chunk) {
        if (body == null) {
            return;
        }
        if (body.length() + chunk.length() > Math.min(cost, MAX_BODY)) {
            rejectAsTooLarge();
        } else {
            body.appendBuffer(chunk);
        }
    }

    private void rejectAsTooLarge() {
        reject(413, "the AdmissionReview exceeds 3 MiB; reduce the size of the pod");
    }

    private boolean reserve(long bytes) {
        release();
        cost = bytes;
        hold = budget.take(caller, bytes, () -> eventLoop.runOnContext(evicted -> abort()));
        if (hold.isEmpty()) {
            request.response().putHeader("Retry-After", "1");
            reject(429, "Redtier's webhook has too many reviews in progress from " + caller + "; retry later");
        }
        return hold.isPresent();
    }

    private void end(Buffer response) {
        discardBody();
        request.response().end(response).onComplete(sent -> release());
    }

    private void abort() {
        discardBody();
        release();
        WebhookConnections.abort(request.connection());
    }

    private void discardBody() {
        body = null;
        received.tryFail("the body was not read");
    }

    private void release() {
        hold.ifPresent(CallerBudget.Hold::release);
    }
}
