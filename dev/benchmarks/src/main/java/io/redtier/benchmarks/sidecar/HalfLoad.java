package io.redtier.benchmarks.sidecar;

import io.redtier.benchmarks.Contest.Effort;
import io.redtier.benchmarks.HttpConnections;
import io.redtier.benchmarks.Load;
import io.redtier.benchmarks.Load.Operation;
import io.redtier.benchmarks.MemoryScans;
import io.redtier.benchmarks.Pace;
import io.redtier.benchmarks.sidecar.Servers.Server;
import java.time.Duration;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/**
 * How long requests take at half of what the sidecar can do: through it, without it, and through nginx, which also has to
 * show what it does at half of its own throughput. A machine may be a third slower within minutes, so each round finds out
 * anew what half is. Requests that the machine itself has held up ({@link MemoryScans}) are told apart from the others.
 */
final class HalfLoad {
    /** The goal of {@link #againstNginx}: at most 1.5 times nginx's p99. */
    static final double OF_NGINX = 0.667;

    private final Times direct = new Times();
    private final Times sidecar = new Times();
    private final Times nginx = new Times();
    private final Times nginxAtItsHalf = new Times();
    private final int threads;
    private final Duration slice;
    private final MemoryScans scans;
    private double rates;
    private double nginxRates;
    private int rounds;

    private HalfLoad(int threads, Duration slice, MemoryScans scans) {
        this.threads = threads;
        this.slice = slice;
        this.scans = scans;
    }

    /**
     * Takes a turn with each of them in every round.
     *
     * @param path  what is asked for
     * @param paths how many there are of it
     * @param nginx null: there is none
     */
    static HalfLoad measure(
            int threads, Effort effort, String path, int paths, Server app, Server sidecar, Server nginx)
            throws Exception {
        try (HttpConnections direct = new HttpConnections(app.port(), path, paths);
                HttpConnections through = new HttpConnections(sidecar.port(), path, paths);
                HttpConnections peer = new HttpConnections(nginx == null ? app.port() : nginx.port(), path, paths)) {
            return measure(threads, effort, direct, through, nginx == null ? null : peer);
        }
    }

    /** Does the same with given requests to the app, to the sidecar, and to nginx or null. */
    static HalfLoad measure(int threads, Effort effort, Operation direct, Operation through, Operation nginx)
            throws Exception {
        try (MemoryScans scans = new MemoryScans()) {
            HalfLoad half = new HalfLoad(threads, effort.slice(), scans);
            // Some of what was compiled for full load is compiled anew for half of it.
            Pace.run(through, threads, half.of(through), effort.warmUp());
            while (half.rounds < effort.rounds()) {
                half.round(direct, through, nginx);
            }
            return half;
        }
    }

    private void round(Operation app, Operation through, Operation peer) throws Exception {
        rounds++;
        double rate = of(through);
        rates += rate;
        run(app, rate, direct);
        run(through, rate, sidecar);
        if (peer != null) {
            run(peer, rate, nginx);
            double its = of(peer);
            nginxRates += its;
            run(peer, its, nginxAtItsHalf);
        }
    }

    /** Half of its throughput at this moment, requests/s. */
    private double of(Operation connections) {
        return Load.run(connections, threads, slice.dividedBy(2)).opsPerSecond() / 2;
    }

    private void run(Operation connections, double rate, Times times) throws Exception {
        for (Pace.Time time : Pace.run(connections, threads, rate, slice)) {
            long nanos = Math.max(0, Math.min(time.done() - time.due(), Times.SLOWEST_NANOS));
            times.all.recordValue(nanos);
            if (!scans.disturbed(time.due(), time.done())) {
                times.undisturbed.recordValue(nanos);
            }
        }
    }

    /** By how much a percentile is longer than without the sidecar while the machine disturbs neither, ms. */
    double added(double percentile) {
        return sidecar.millis(percentile) - direct.millis(percentile);
    }

    /**
     * How many times as long a percentile is through nginx at half of its own throughput; from 1 on the sidecar adds no more.
     * All requests count, also those that the machine has held up.
     */
    double againstNginx(double percentile) {
        return nginxAtItsHalf.allMillis(percentile) / sidecar.allMillis(percentile);
    }

    /** What was measured of a percentile. */
    String describe(double percentile) {
        String line = String.format(
                Locale.ROOT,
                "  p%.0f at half load, %.0f requests/s: %s, of which %.2f ms are added",
                percentile,
                rates / rounds,
                sidecar.describe(percentile),
                added(percentile));
        return nginxRates == 0
                ? line
                : line
                        + String.format(
                                Locale.ROOT,
                                "; nginx: %s, and %s at its own half load of %.0f requests/s",
                                nginx.describe(percentile),
                                nginxAtItsHalf.describe(percentile),
                                nginxRates / rounds);
    }

    /** Returns the mean number of requests per second that the sidecar got. */
    double rate() {
        return rates / rounds;
    }

    /** Which part of all requests was disturbed. */
    double disturbed() {
        return 1 - (double) sidecar.undisturbed.getTotalCount() / sidecar.all.getTotalCount();
    }

    private static final class Times {
        private static final long SLOWEST_NANOS = 60_000_000_000L;

        private final Histogram all = new Histogram(SLOWEST_NANOS, 3);
        private final Histogram undisturbed = new Histogram(SLOWEST_NANOS, 3);

        private double millis(double percentile) {
            return undisturbed.getValueAtPercentile(percentile) / 1e6;
        }

        private double allMillis(double percentile) {
            return all.getValueAtPercentile(percentile) / 1e6;
        }

        private String describe(double percentile) {
            String figure = String.format(Locale.ROOT, "%.2f ms", millis(percentile));
            return all.getTotalCount() == undisturbed.getTotalCount()
                    ? figure
                    : figure + String.format(Locale.ROOT, " (%.2f with all)", allMillis(percentile));
        }
    }
}
