package io.redtier.sidecar.proxy;

import io.redtier.sidecar.memory.MemoryBudget;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Bounds the copies of request bodies that are kept in case the app refuses a request. Thread-safe. */
final class KeptBodies {
    /** More than most servers accept before they have refused a stream. */
    private static final int MAX_BYTES = 256 << 10;
    /** A body may keep this much even if large ones have taken the whole share. */
    private static final int ALWAYS_BYTES = 4 << 10;
    /** The objects that hold a part. */
    private static final int PART_BYTES = 128;

    private final MemoryBudget memory;
    private final AtomicLong used = new AtomicLong();

    KeptBodies(MemoryBudget memory) {
        this.memory = memory;
    }

    /** The parts of one body, from its first byte. For one event loop; to be released. */
    final class Copy {
        private final List<Buffer> parts = new ArrayList<>(1);
        private long bytes;

        /** Returns false if there is no room for the part. */
        boolean tryAdd(Buffer part) {
            long more = (long) part.length() + PART_BYTES;
            if (bytes + more > MAX_BYTES
                    || (bytes + more > ALWAYS_BYTES && used.get() + more > memory.shareOfKeptBodies())) {
                return false;
            }
            parts.add(part);
            count(more);
            return true;
        }

        List<Buffer> parts() {
            return List.copyOf(parts);
        }

        void release() {
            count(-bytes);
        }

        private void count(long more) {
            if (more != 0) {
                bytes += more;
                used.addAndGet(more);
                memory.reserve(more);
            }
        }
    }
}
