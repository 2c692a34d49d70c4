package io.redtier.sidecar.memory;

import io.netty.buffer.Unpooled;
import io.redtier.runtime.thread.DaemonThreads;
import io.redtier.runtime.thread.Sleep;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Exits when network buffers or threads run out. The JVM's {@code ExitOnOutOfMemoryError} covers neither. */
public final class OutOfMemoryExit {
    private static final Logger LOG = LoggerFactory.getLogger(OutOfMemoryExit.class);
    /** The same as that of {@code ExitOnOutOfMemoryError}. */
    private static final int STATUS = 3;
    /** What the buffer pool allocates at a time. */
    private static final int CHUNK_BYTES = 256 << 10;

    private static final int MAX_FAILURES = 3;
    private static final long PAUSE_MILLIS = 1000;

    private OutOfMemoryExit() {}

    /** Starts to watch the process. */
    public static void install() {
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            if (failure instanceof OutOfMemoryError) {
                exit(failure);
            }
            LOG.error("the thread {} has failed", thread.getName(), failure);
        });
        DaemonThreads.create(OutOfMemoryExit::watchBuffers, "redtier-memory").start();
    }

    /** Netty reports a failed allocation only to the operation that needed it, so this thread allocates for itself. */
    private static void watchBuffers() {
        int failures = 0;
        while (!Thread.currentThread().isInterrupted()) {
            Sleep.forMillis(PAUSE_MILLIS);
            try {
                Unpooled.directBuffer(CHUNK_BYTES).release();
                failures = 0;
            } catch (OutOfMemoryError e) {
                if (++failures == MAX_FAILURES) {
                    exit(e);
                }
            }
        }
    }

    private static void exit(Throwable cause) {
        try {
            LOG.error("exiting because memory has run out; raise the container's memory limit", cause);
        } finally {
            Runtime.getRuntime().halt(STATUS);
        }
    }
}
