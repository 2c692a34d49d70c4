package io.redtier.operator.rediscluster.sentinel.accidents;

import java.util.BitSet;

/** Replication in the model: links that time out late, a limited backlog, and full syncs, loads and rewrites that take time. */
final class Replication {

    /** The default of repl-timeout, after which Redis closes a link that carries no data. */
    private static final int TIMEOUT_TICKS = 30;

    private final Ledger ledger;

    /** How long the transfer of a snapshot takes. */
    int syncTicks;

    int loadTicks;
    int rewriteTicks;

    /** The data of a primary at the start of a full sync. */
    record Snapshot(BitSet data, String history, long offset, int era) {}

    Replication(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Advances the load of a running Redis node, or else its first rewrite. */
    static void advanceFiles(RedisPod node) {
        if (node.loading > 0) {
            node.loading--;
        } else if (node.files.isRewriting() && !node.diskFull) {
            node.files.advanceRewrite();
            node.sync();
        }
    }

    /** @param source the pod that has the address which the replica follows, or null */
    void advance(RedisPod replica, RedisPod source) {
        if (replica.frozen) {
            // A process that hangs notices the loss of its link only when it resumes.
            replica.lingering |= replica.linked;
            replica.linked = false;
            replica.idle++;
        } else if (replica.diskFull || !replica.reaches(source) || !source.isPrimary() && !source.linked) {
            boolean silent = source != null
                    && (source.frozen || source.machine.off || source.machine.side != replica.machine.side);
            replica.copying = 0;
            replica.incoming = null;
            disconnect(replica, (replica.linked || replica.lingering) && silent && replica.idle < TIMEOUT_TICKS);
        } else if (replica.loading > 0) {
            disconnect(replica, false);
        } else if (replica.copying == 0 && (replica.canResumeFrom(source) || isServedBy(replica, source))) {
            replica.copy(source);
        } else {
            disconnect(replica, false);
            transfer(replica, source);
        }
    }

    private static boolean isServedBy(RedisPod replica, RedisPod source) {
        return replica.incoming != null && replica.incoming.history().equals(source.history);
    }

    /** A primary forks only once at a time, so the transfer waits for the primary's rewrite. */
    private void transfer(RedisPod replica, RedisPod source) {
        source.offset = Math.max(source.offset, Tier.HELLO_BYTES);
        if (!isServedBy(replica, source)) {
            replica.copying = 0;
            if (source.files.isRewriting() && !source.diskFull) {
                return;
            }
            replica.incoming = new Snapshot((BitSet) source.memory.clone(), source.history, source.offset, source.era);
        }
        if (++replica.copying > syncTicks) {
            load(replica, source);
        }
    }

    /** Redis deletes its keys before it reads the version of the snapshot. */
    private void load(RedisPod replica, RedisPod source) {
        replica.copying = 0;
        if (replica.version < source.version) {
            ledger.drop(replica, source, () -> {
                replica.flushed = true;
                replica.incoming = null;
                replica.memory.clear();
            });
        } else {
            ledger.drop(replica, source, () -> replica.load(replica.incoming, rewriteTicks));
            replica.loading = loadTicks;
            if (loadTicks == 0) {
                replica.copy(source);
            }
        }
    }

    private static void disconnect(RedisPod replica, boolean unnoticed) {
        replica.linked = false;
        replica.lingering = unnoticed;
        replica.idle++;
        replica.unlinked += unnoticed || replica.unlinked == RedisPod.NEVER ? 0 : 1;
    }
}
