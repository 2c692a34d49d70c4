package io.redtier.runtime.load;

import java.util.concurrent.CompletableFuture;

/** A caller that waits for the loads of a key. */
public record Waiter(Caller caller, Kind kind, CompletableFuture<Turn> turn) {

    /** Why a caller waits. */
    public enum Kind {
        /** It holds the key's lease in Redis, so its load can be stored. */
        LEASED,
        /** Another caller holds the lease, so the value may be in Redis when the running load has ended. */
        OUTWAITED,
        /** It expects nothing of Redis. */
        UNCACHED,
        /** It loads many keys in one call, so it waits only while a load of the key runs. */
        BULK
    }
}
