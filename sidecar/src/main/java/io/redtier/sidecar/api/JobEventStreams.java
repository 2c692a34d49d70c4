package io.redtier.sidecar.api;

import io.redtier.runtime.JobEvent;
import io.redtier.runtime.Listening;
import io.redtier.runtime.Queue;
import io.redtier.runtime.RawJson;
import io.redtier.sidecar.memory.MemoryBudget;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Streams the events of a queue's jobs to a caller. For one event loop. */
final class JobEventStreams {
    /** The memory for the unsent events of one stream. Further events wait in Redis. */
    private static final int UNSENT_BYTES = 256 << 10;
    /** What the pending write of a line takes in addition to its text. */
    private static final int BYTES_PER_WRITE = 1024;

    private final MemoryBudget budget;
    private final Handles handles;
    private final Capacity capacity;
    private final Duration transfer;

    /** @param transfer a caller that reads nothing for this long is disconnected */
    JobEventStreams(Handles handles, Capacity capacity, Duration transfer, MemoryBudget budget) {
        this.budget = budget;
        this.transfer = transfer;
        this.handles = handles;
        this.capacity = capacity;
    }

    List<Route> routes() {
        return List.of(Route.of(HttpMethod.GET, "/v1/queues/{queue}/events", this::open));
    }

    private void open(Call call) {
        Queue<RawJson> queue = handles.queue(call.name());
        capacity.takeFor(call);
        budget.reserve(UNSENT_BYTES);
        call.onFinish(() -> budget.release(UNSENT_BYTES));
        new Subscriber(call).start(queue);
    }

    private static Buffer line(JobEvent event) {
        JsonObject json = type(event.type().name().toLowerCase(Locale.ROOT))
                .put("id", event.id())
                .put("attempt", event.attempt())
                .put("progress", event.progress());
        if (event.error() != null) {
            json.put("error", event.error());
        }
        Buffer whole = event.result() == null
                ? json.toBuffer()
                : JsonSplice.with(json, "result", event.result().getBytes(StandardCharsets.UTF_8));
        return Buffer.buffer(oneLine(whole.toString()));
    }

    /** In JSON, CR and LF can only be whitespace. Unicode's separators, at which Node splits lines, can only be text. */
    private static String oneLine(String json) {
        return json.replace('\n', ' ')
                .replace('\r', ' ')
                .replace("\u2028", "\\u2028")
                .replace("\u2029", "\\u2029");
    }

    private static JsonObject type(String type) {
        return new JsonObject().put("type", type);
    }

    private final class Subscriber {
        private final Call call;
        private final Semaphore memory = new Semaphore(UNSENT_BYTES);
        private LineStream stream;
        /** For the subscription's thread. No event may follow one that was dropped. */
        private boolean dropped;

        Subscriber(Call call) {
            this.call = call;
        }

        void start(Queue<RawJson> queue) {
            Listening listening = queue.onEvent(
                    event -> send(line(event)), () -> send(type("subscribed").toBuffer()));
            call.onFinish(() -> call.blocking(() -> {
                listening.close();
                return null;
            }));
            stream = new LineStream(call, () -> stream.heartbeat(type("heartbeat")));
        }

        /** Runs in the subscription's thread, and waits while the caller is behind. */
        private void send(Buffer line) {
            int bytes = Math.min(UNSENT_BYTES, line.length() + BYTES_PER_WRITE);
            if (!dropped && reserve(bytes)) {
                call.context().runOnContext(now -> stream.write(line).onComplete(done -> memory.release(bytes)));
            } else if (!dropped) {
                dropped = true;
                call.context().runOnContext(now -> call.abort());
            }
        }

        private boolean reserve(int bytes) {
            try {
                return memory.tryAcquire(bytes, transfer.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }
}
