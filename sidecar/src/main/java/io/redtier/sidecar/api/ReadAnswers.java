package io.redtier.sidecar.api;

import io.redtier.runtime.Lookup;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.proxy.CacheSteps.Found;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Writes the responses to reads of a cache. For one event loop. */
final class ReadAnswers {
    /** Values of this size and above need the budget, and a caller that reads them in time. */
    static final int LARGE = 8 << 10;

    private static final byte[] NULL = "null".getBytes(StandardCharsets.UTF_8);

    private final Duration transfer;

    /** @param transfer how long a caller may take to read a large value */
    ReadAnswers(Duration transfer) {
        this.transfer = transfer;
    }

    /** Answers with a value. The lease may be null. */
    void send(Call call, Found<RawJson> found, String lease) {
        byte[] value = found.value() == null ? NULL : found.value().toBytes();
        if (value.length >= LARGE) {
            call.after(transfer, call::abort);
        }
        String status = found.source() == Lookup.Source.STALE ? "stale" : "hit";
        call.trace().readResult(status);
        call.json(200, JsonSplice.with(outcome(status, lease), "value", value));
    }

    /** Answers without a value. The lease may be null. */
    static void answer(Call call, String status, String lease) {
        call.trace().readResult(status);
        call.json(200, outcome(status, lease));
    }

    private static JsonObject outcome(String status, String lease) {
        JsonObject outcome = new JsonObject().put("status", status);
        return lease == null ? outcome : outcome.put("lease", lease);
    }
}
