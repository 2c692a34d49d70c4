package io.redtier.devcluster.kubelet;

import io.fabric8.kubernetes.api.model.Probe;
import io.redtier.devcluster.client.SerialExecutor;
import io.redtier.devcluster.kubelet.ProbeAction.Outcome;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;

/**
 * Runs one probe of one running container until it is stopped. Confined to the pod's tasks; the probe itself runs elsewhere.
 *
 * <p>As in the kubelet, a period starts when the probe starts, and a readiness probe runs again immediately when its container becomes
 * unready.
 *
 * <p>An eager one, until it passes for the first time, also tries between the periods, at distances that grow up to a quarter of one, so
 * that a container that is up in 100 ms counts as up in 100 ms. Such a try can only help: its failure is not counted.
 */
final class Prober {
    private static final Duration FIRST_RETRY = Duration.ofMillis(25);
    private static final int DEFAULT_PERIOD = 10;

    private final Probe probe;
    private final int patience;
    private final ProbeAction action;
    private final SerialExecutor tasks;
    private final Executor blocking;
    private final BiConsumer<ProbeTally, Outcome> counted;
    private final Duration period;
    private final boolean readiness;
    private ProbeTally tally;
    private boolean eager;
    private boolean stopped;
    private Future<?> next;

    /**
     * @param patience how many periods it waits after it has passed
     * @param tally the verdict to begin with
     * @param eager whether to try between the periods until it first passes
     * @param counted learns of each counted result and the verdict after it
     */
    Prober(
            Probe probe,
            int patience,
            ProbeTally tally,
            boolean eager,
            ProbeAction action,
            SerialExecutor tasks,
            Executor blocking,
            BiConsumer<ProbeTally, Outcome> counted) {
        this.probe = probe;
        this.patience = patience;
        this.action = action;
        this.tasks = tasks;
        this.blocking = blocking;
        this.counted = counted;
        this.period = seconds(probe.getPeriodSeconds(), DEFAULT_PERIOD);
        this.readiness = !tally.passing(); // the other probes pass until they have failed
        this.tally = tally;
        this.eager = eager;
    }

    void start() {
        Duration delay = Duration.ofSeconds(
                Optional.ofNullable(probe.getInitialDelaySeconds()).orElse(0));
        boolean counts = !eager;
        next = tasks.schedule(counts && delay.isZero() ? period : delay, () -> run(counts, FIRST_RETRY, period));
    }

    void stop() {
        stopped = true;
        if (next != null) {
            next.cancel(false);
        }
    }

    private void run(boolean counts, Duration retry, Duration untilPeriod) {
        if (stopped) {
            return;
        }
        long start = System.nanoTime();
        blocking.execute(() -> {
            try {
                Duration timeout = seconds(probe.getTimeoutSeconds(), 1);
                Outcome outcome =
                        action.run(probe.getExec(), probe.getHttpGet(), probe.getTcpSocket(), probe.getGrpc(), timeout);
                Duration left = untilPeriod.minusNanos(System.nanoTime() - start);
                tasks.execute(() -> done(outcome, counts, retry, left.isNegative() ? Duration.ZERO : left));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void done(Outcome outcome, boolean counts, Duration retry, Duration untilPeriod) {
        if (stopped) {
            return;
        }
        eager = eager && !outcome.success();
        boolean counting = counts || outcome.success();
        boolean wasPassing = tally.passing();
        if (counting) {
            tally = tally.add(outcome.success());
        }
        if (eager && retry.compareTo(untilPeriod) < 0) {
            next = tasks.schedule(retry, () -> run(false, afterwards(retry), untilPeriod.minus(retry)));
        } else if (readiness && wasPassing && !tally.passing()) {
            next = tasks.schedule(Duration.ZERO, () -> run(true, retry, untilPeriod));
        } else {
            Duration patient = outcome.success() ? period.multipliedBy(patience - 1L) : Duration.ZERO;
            next = tasks.schedule(untilPeriod.plus(patient), () -> run(true, retry, period));
        }
        if (counting) {
            counted.accept(tally, outcome);
        }
    }

    private Duration afterwards(Duration retry) {
        Duration longest = period.dividedBy(4);
        Duration doubled = retry.multipliedBy(2);
        return doubled.compareTo(longest) < 0 ? doubled : longest;
    }

    private static Duration seconds(Integer value, int otherwise) {
        return Duration.ofSeconds(Math.max(1, Optional.ofNullable(value).orElse(otherwise)));
    }
}
