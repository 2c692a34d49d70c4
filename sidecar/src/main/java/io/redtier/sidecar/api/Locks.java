package io.redtier.sidecar.api;

import io.redtier.runtime.AsyncLock;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.LockNotAcquiredException;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Holds a lock for as long as the response of its call stays open. For one event loop. */
final class Locks {
    private final Handles handles;
    private final Capacity capacity;

    Locks(Handles handles, Capacity capacity) {
        this.handles = handles;
        this.capacity = capacity;
    }

    List<Route> routes() {
        return List.of(Route.of(HttpMethod.POST, "/v1/locks/{lock}/keys/{key}", this::acquire, "wait"));
    }

    private void acquire(Call call) {
        AsyncLock lock = handles.lock(call.name());
        boolean waits = call.target().flag("wait", true);
        capacity.takeFor(call);
        call.then(acquire(call, lock, waits), handle -> new Holder(call, handle).start());
    }

    /** Stops waiting if the caller hangs up. */
    static Future<LockHandle> acquire(Call call, AsyncLock lock, boolean waits) {
        if (!waits) {
            return call.async(lock.tryAcquire(call.key()))
                    .map(attempt -> attempt.orElseThrow(() -> new LockNotAcquiredException(call.name(), call.key())));
        }
        CompletableFuture<LockHandle> acquiring = lock.acquire(call.key()).toCompletableFuture();
        call.onHangUp(() -> acquiring.cancel(false));
        return call.async(acquiring);
    }

    private static final class Holder {
        private final Call call;
        private final LockHandle handle;
        private LineStream stream;

        Holder(Call call, LockHandle handle) {
            this.call = call;
            this.handle = handle;
        }

        void start() {
            call.onFinish(handle::close);
            if (call.hasHungUp()) {
                call.finish();
                return;
            }
            handle.fencingToken()
                    .ifPresent(token ->
                            call.request().response().putHeader("Redtier-Fencing-Token", Long.toString(token)));
            stream = new LineStream(call, this::report);
            handle.onLost(() -> call.context().runOnContext(now -> report()));
            report();
        }

        private void report() {
            if (handle.isHeld()) {
                stream.heartbeat(line("held"));
            } else {
                stream.end(line("lost"));
            }
        }

        private JsonObject line(String state) {
            JsonObject line = new JsonObject().put("state", state);
            handle.fencingToken().ifPresent(token -> line.put("fencingToken", token));
            return line;
        }
    }
}
