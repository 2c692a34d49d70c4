package io.redtier.runtime.policy;

import io.redtier.runtime.document.ClusterEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.thread.DaemonThreads;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Defers a policy document that names a new Redis until the kubelet has mounted that Redis's binding. The previous document
 * stays in effect meanwhile. Thread-safe.
 */
final class AwaitedCredentials implements AutoCloseable {
    /** Longer than the kubelet's periodic refresh, and shorter than the previous document's permissions last. */
    static final Duration MAX_WAIT = Duration.ofMinutes(3);

    private static final Logger LOG = LoggerFactory.getLogger(AwaitedCredentials.class);
    private static final long POLL_MILLIS = 100;
    /** The operator writes this entry for every Redis, also for a Redis without authentication. */
    private static final String MARKER = "provider";

    private final Path directory;
    private final Duration maxWait;
    private Deferred deferred;
    private boolean polling;
    private boolean closed;

    private record Deferred(long generation, Set<String> bindingPaths, long deadline, Runnable activation) {}

    AwaitedCredentials(Path directory, Duration maxWait) {
        this.directory = directory;
        this.maxWait = maxWait;
    }

    /**
     * Runs the activation of a document now, or in another thread after the wait. A newer document replaces a deferred one.
     *
     * @param present the document in effect; null if there is none
     */
    void whenMounted(PolicyDocument present, PolicyDocument offered, Runnable activation) {
        Set<String> missing = missing(present, offered);
        if (missing.isEmpty()) {
            discardUpTo(offered.generation());
            activation.run();
        } else {
            defer(offered.generation(), missing, activation);
        }
    }

    private Set<String> missing(PolicyDocument present, PolicyDocument offered) {
        // Without any marker, the operator does not write this binding, so no marker would arrive.
        if (present == null
                || offered.generation() <= present.generation()
                || bindingPaths(present).stream().noneMatch(this::isMounted)) {
            return Set.of();
        }
        Set<String> missing = bindingPaths(offered);
        missing.removeAll(bindingPaths(present));
        missing.removeIf(this::isMounted);
        return missing;
    }

    private static Set<String> bindingPaths(PolicyDocument document) {
        return document.clusters().values().stream()
                .map(ClusterEntry::bindingPath)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean isMounted(String bindingPath) {
        return Files.exists(directory.resolve(bindingPath + MARKER));
    }

    private synchronized void discardUpTo(long generation) {
        if (deferred != null && deferred.generation() <= generation) {
            deferred = null;
        }
    }

    private synchronized void defer(long generation, Set<String> missing, Runnable activation) {
        if (closed || (deferred != null && deferred.generation() > generation)) {
            return;
        }
        boolean continues = deferred != null && deferred.bindingPaths().containsAll(missing);
        if (!continues) {
            LOG.info("policy generation {} takes effect when the binding files {} are mounted", generation, missing);
        }
        deferred = new Deferred(
                generation,
                missing,
                continues ? deferred.deadline() : System.nanoTime() + maxWait.toNanos(),
                activation);
        if (!polling) {
            DaemonThreads.create(this::poll, "redtier-policy-credentials").start();
            polling = true;
        }
    }

    private void poll() {
        while (keepsPolling()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
            try {
                takeIfDue().ifPresent(Runnable::run);
            } catch (RuntimeException | Error e) {
                LOG.error("applying a deferred policy document failed", e);
            }
        }
    }

    private synchronized boolean keepsPolling() {
        polling = deferred != null;
        return polling;
    }

    private synchronized Optional<Runnable> takeIfDue() {
        if (deferred == null) {
            return Optional.empty();
        }
        if (!deferred.bindingPaths().stream().allMatch(this::isMounted)) {
            if (System.nanoTime() - deferred.deadline() < 0) {
                return Optional.empty();
            }
            LOG.warn(
                    "policy generation {} takes effect without the binding files {}; mount the whole binding Secret at {}",
                    deferred.generation(),
                    deferred.bindingPaths(),
                    directory);
        }
        Runnable activation = deferred.activation();
        deferred = null;
        return Optional.of(activation);
    }

    @Override
    public synchronized void close() {
        closed = true;
        deferred = null;
    }
}
