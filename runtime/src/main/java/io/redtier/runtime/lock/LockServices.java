package io.redtier.runtime.lock;

import io.redtier.runtime.Time;
import io.redtier.runtime.context.AppContext;
import io.redtier.runtime.redis.ScheduledCalls;
import java.util.concurrent.ScheduledExecutorService;

/** Holds what all locks of a process share. Thread-safe. */
public final class LockServices {
    private final ScheduledCalls maintenance;
    private final OrphanedLockOwners orphans;
    private final AppContext app;

    /** @param executor its threads are those that talk to Redis; closed by who made it */
    public LockServices(Time time, ScheduledExecutorService executor, AppContext app) {
        this.app = app;
        this.maintenance = new ScheduledCalls(time, executor);
        this.orphans = new OrphanedLockOwners(maintenance);
    }

    AppContext app() {
        return app;
    }

    ScheduledCalls maintenance() {
        return maintenance;
    }

    OrphanedLockOwners orphans() {
        return orphans;
    }
}
