package io.redtier.sidecar.api;

import io.micrometer.core.instrument.Counter;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts one kind of work up to its limit. Changed on the event loop; other threads may read it. */
final class Capacity {
    private final int limit;
    private final String what;
    private final Counter shed;
    private final AtomicInteger used = new AtomicInteger();

    Capacity(int limit, String what, Counter shed) {
        this.limit = limit;
        this.what = what;
        this.shed = shed;
    }

    /** @throws ApiException if the limit is reached */
    void take() {
        if (used.get() >= limit) {
            throw exceeded();
        }
        used.incrementAndGet();
    }

    /** Takes one unit until the call has finished. */
    void takeFor(Call call) {
        take();
        call.onFinish(this::release);
    }

    void release() {
        used.decrementAndGet();
    }

    int used() {
        return used.get();
    }

    ApiException exceeded() {
        shed.increment();
        return ApiException.overloaded("the local API has reached its limit of " + limit + " " + what
                + "; try again later, or add replicas of the app");
    }
}
