package io.redtier.runtime.identity;

import io.redtier.runtime.Time;
import io.redtier.runtime.mask.Masks;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the keys of one URL up to date. Each URL has a dedicated thread, so an issuer that hangs delays neither requests
 * nor other issuers. The last downloaded keys stay in use while downloads fail. Thread-safe.
 */
final class RemoteKeys implements KeySource, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteKeys.class);

    /**
     * When keys are downloaded.
     *
     * @param period  between downloads if nothing requests one
     * @param minimum between downloads, however many tokens with unknown keys arrive; also the delay after a failure
     */
    record Intervals(Duration period, Duration minimum) {
        static final Intervals DEFAULT = new Intervals(Duration.ofMinutes(1), Duration.ofSeconds(5));
    }

    private final KeyDownload download;
    private final Intervals intervals;
    private final ScheduledExecutorService thread = Time.system().scheduler("redtier-jwks", 1);
    private final CountDownLatch firstAttempt = new CountDownLatch(1);
    private final AtomicBoolean requested = new AtomicBoolean();

    private volatile PublicKeys keys;
    private volatile String error;

    // Only the thread uses these two.
    private long lastAttempt;
    private Future<?> next;

    RemoteKeys(KeyDownload download, Intervals intervals) {
        this.download = download;
        this.intervals = intervals;
        thread.execute(this::refresh);
    }

    @Override
    public PublicKeys keys() {
        return keys;
    }

    @Override
    public Optional<String> error() {
        return Optional.ofNullable(error);
    }

    @Override
    public void requestRefresh() {
        if (!requested.get() && requested.compareAndSet(false, true)) {
            Future<?> unused = submit(() -> schedule(intervals.minimum()), 0);
        }
    }

    /** Waits until the first download has succeeded or failed, at most until a value of {@link System#nanoTime}. */
    void awaitFirstAttempt(long deadline) throws InterruptedException {
        boolean unused = firstAttempt.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    private void refresh() {
        requested.set(false);
        String previous = error;
        try {
            PublicKeys loaded = download.run();
            if (keys == null || !keys.byText().keySet().equals(loaded.byText().keySet())) {
                keys = loaded;
                LOG.info("loaded {} signing keys from {}", loaded.byText().size(), Masks.text(download.url()));
            }
            error = loaded.byText().isEmpty() ? NO_KEYS : null;
        } catch (IOException | RuntimeException e) {
            error = Objects.requireNonNullElse(
                    Masks.text(e.getMessage()), e.getClass().getSimpleName());
        }
        if (error != null && !error.equals(previous)) {
            LOG.warn("cannot load signing keys from {}: {}", Masks.text(download.url()), error);
        }
        lastAttempt = System.nanoTime();
        firstAttempt.countDown();
        schedule(error == null ? intervals.period() : intervals.minimum());
    }

    private void schedule(Duration afterLastAttempt) {
        if (next != null) {
            next.cancel(false);
        }
        next = submit(this::refresh, lastAttempt + afterLastAttempt.toNanos() - System.nanoTime());
    }

    /** Returns null after {@link #close}. */
    private Future<?> submit(Runnable task, long delayNanos) {
        try {
            return thread.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            return null;
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
