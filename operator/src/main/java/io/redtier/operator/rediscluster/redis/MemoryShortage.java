package io.redtier.operator.rediscluster.redis;

/**
 * Whether a primary rejects writes for lack of memory. At {@code maxmemory} that changes with every key, so a shortage
 * lasts until 5% is free, or until no write was rejected for a minute. Healthy caches may never leave 5% free. Immutable.
 *
 * @param rejectedWrites the server's count of OOM errors
 * @param confirmedAtMillis the server's uptime at the last sign of the shortage
 */
record MemoryShortage(boolean active, long rejectedWrites, long confirmedAtMillis) {

    static final MemoryShortage NONE = new MemoryShortage(false, 0, 0);

    private static final long QUIET_MILLIS = 60_000;

    /** Returns the state after another observation. */
    MemoryShortage after(Info info) {
        String policy = info.text("maxmemory_policy");
        boolean neverEvicts = policy.equals("noeviction");
        boolean mayReject = info.reply().isPrimary() && (neverEvicts || policy.startsWith("volatile-"));
        if (!mayReject || !info.memory().isUsedUp(active)) {
            return NONE;
        }
        long rejected = info.reply().number("errorstat_OOM", "count");
        boolean rejectsNow = info.memory().isUsedUp(false) && (neverEvicts || !canFreeMemory(info));
        if (rejectsNow || (active && rejected > rejectedWrites)) {
            return new MemoryShortage(true, rejected, info.uptimeMillis());
        }
        long quietMillis = info.uptimeMillis() - confirmedAtMillis;
        return quietMillis >= 0 && quietMillis < QUIET_MILLIS ? this : NONE;
    }

    /** A server with a volatile policy is often slightly above maxmemory, and accepts writes while it can evict. */
    private static boolean canFreeMemory(Info info) {
        return info.number("lazyfree_pending_objects") > 0
                || info.reply().databases().keySet().stream()
                        .anyMatch(database -> info.reply().number("db" + database, "expires") > 0);
    }
}
