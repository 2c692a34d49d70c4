package io.redtier.sidecar.api;

import io.redtier.runtime.AsyncLock;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.lock.ManualLease;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** Holds locks by ID, until the app releases them or does not renew them within the policy's lease. For one event loop. */
final class LockLeases {
    private static final String LEASES = "/v1/locks/{lock}/keys/{key}/leases";

    private final Vertx vertx;
    private final Handles handles;
    private final Capacity capacity;
    /** Other threads may read its size. */
    private final Map<String, Held> held = new ConcurrentHashMap<>();

    private static final class Held {
        private final String id = UUID.randomUUID().toString();
        private final String lock;
        private final String key;
        private final LockHandle handle;
        private final ManualLease lease;
        private long timer = -1;

        Held(Call call, LockHandle handle) {
            this.lock = call.name();
            this.key = call.key();
            this.handle = handle;
            this.lease = (ManualLease) handle;
        }
    }

    LockLeases(Vertx vertx, Handles handles, Capacity capacity) {
        this.vertx = vertx;
        this.handles = handles;
        this.capacity = capacity;
    }

    List<Route> routes() {
        return List.of(
                Route.of(HttpMethod.POST, LEASES, this::acquire, "wait"),
                Route.of(HttpMethod.POST, LEASES + "/{lease}/renew", this::renew),
                Route.of(HttpMethod.DELETE, LEASES + "/{lease}", this::release));
    }

    boolean isEmpty() {
        return held.isEmpty();
    }

    private void acquire(Call call) {
        AsyncLock lock = handles.lock(call.name());
        boolean waits = call.target().flag("wait", true);
        capacity.take();
        AtomicBoolean granted = new AtomicBoolean();
        call.onFinish(() -> {
            if (!granted.get()) {
                capacity.release();
            }
        });
        call.then(Locks.acquire(call, lock, waits), handle -> {
            Held one = new Held(call, handle);
            held.put(one.id, one);
            granted.set(true);
            if (call.hasHungUp()) {
                expire(one);
                call.finish();
            } else {
                answer(call, one, 201);
            }
        });
    }

    private void renew(Call call) {
        Held one = find(call);
        Future<Held> renewed = call.blocking(() -> {
            one.lease.renew();
            return one;
        });
        call.then(renewed, same -> answer(call, one, 200));
    }

    private void answer(Call call, Held one, int status) {
        long millis = one.lease.remaining().toMillis();
        if (millis == 0 || !held.containsKey(one.id)) {
            expire(one);
            throw lost(call);
        }
        vertx.cancelTimer(one.timer);
        one.timer = vertx.setTimer(millis + 1, late -> expire(one));
        JsonObject json = new JsonObject().put("id", one.id).put("leaseMillis", millis);
        one.handle.fencingToken().ifPresent(token -> json.put("fencingToken", token));
        call.json(status, json);
    }

    private void release(Call call) {
        Held one = find(call);
        boolean wasHeld = one.handle.isHeld();
        forget(one);
        Future<Held> released = call.blocking(() -> {
            one.lease.release();
            return one;
        });
        call.then(released.onFailure(failure -> one.handle.close()), same -> {
            if (!wasHeld) {
                throw lost(call);
            }
            call.noContent();
        });
    }

    private void expire(Held one) {
        forget(one);
        one.handle.close();
    }

    private void forget(Held one) {
        if (held.remove(one.id) != null) {
            vertx.cancelTimer(one.timer);
            capacity.release();
        }
    }

    private Held find(Call call) {
        Held one = held.get(call.target().segments().get(6));
        if (one == null || !one.lock.equals(call.name()) || !one.key.equals(call.key())) {
            handles.lock(call.name());
            throw lost(call);
        }
        return one;
    }

    private static ApiException lost(Call call) {
        return new ApiException(
                "lock-lost",
                "Lock lost",
                409,
                "this ID does not hold lock \"" + call.name()
                        + "\": its lease has expired, it was released, or it belongs to"
                        + " another key or sidecar. Stop the work; to keep a lock, renew it within leaseMillis");
    }
}
