package io.redtier.kubectl.command;

import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.runtime.thread.Sleep;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** Waits until the operator has done what it was asked for. */
final class Patience {

    static final long POLL_MILLIS = 300;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "60s",
            converter = TargetOptions.Time.class,
            description = "How long to wait for completion. A timeout does not"
                    + " cancel the request. Default: ${DEFAULT-VALUE}.")
    private Duration timeout;

    private long pollMillis = POLL_MILLIS;

    Patience() {}

    Patience(Duration timeout) {
        this(timeout, POLL_MILLIS);
    }

    Patience(Duration timeout, long pollMillis) {
        this.timeout = timeout;
        this.pollMillis = pollMillis;
    }

    Duration timeout() {
        return timeout;
    }

    /**
     * Looks again and again.
     *
     * @param result empty as long as it is not done
     * @param otherwise what to say if it is not done in time
     * @param outdated why no operator acts; asked for only after the timeout
     */
    <T> T await(Supplier<Optional<T>> result, String otherwise, Supplier<Optional<String>> outdated) {
        return await(result, () -> otherwise, outdated);
    }

    /** Does the same with a message that depends on the last result. */
    <T> T await(Supplier<Optional<T>> result, Supplier<String> otherwise, Supplier<Optional<String>> outdated) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            Optional<T> found = result.get();
            if (found.isPresent()) {
                return found.get();
            }
            if (System.nanoTime() - deadline > 0) {
                throw new PluginFailure(
                        ExitCode.TIMED_OUT,
                        otherwise.get() + outdated.get().map(why -> "; " + why).orElse(""));
            }
            if (!Sleep.forMillis(pollMillis)) {
                throw new PluginFailure(ExitCode.TIMED_OUT, otherwise.get());
            }
        }
    }
}
