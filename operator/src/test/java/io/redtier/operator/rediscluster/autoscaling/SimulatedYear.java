package io.redtier.operator.rediscluster.autoscaling;

import io.redtier.testredis.Tier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/**
 * A year of a Redis Cluster whose load follows days and weeks, with data that doubles within an hour and requests that grow by
 * a hundred within a minute now and then. Nodes start, and slots move, as fast as on the embedded cluster.
 */
final class SimulatedYear {
    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");
    private static final int STEP_SECONDS = 15;
    private static final Duration CALM = Duration.ofMinutes(30);
    private static final long STEPS = Duration.ofDays(Tier.isFull() ? 365 : 42).toSeconds() / STEP_SECONDS;
    private static final int DAY = (int) Duration.ofDays(1).toSeconds();
    private static final int HOUR = 3600;

    /** How full a node is to be, and may be. */
    private static final double TARGET = 0.8;

    private static final double FULL = 0.9;

    /** Of 2 GiB each, at 25 000 keys of 1 KiB a second. */
    private static final double NODE_MOVED_SECONDS = 68;

    private static final double POD_STARTS_SECONDS = 10;
    /** What a processor has left at its target of 70 %. */
    private static final double SATURATED = 1 / 0.7;

    static final int MIN = 3;
    static final int MAX = 64;

    /** Says how many nodes there are to be, of the loads so far, by its own memory of what it said before. */
    interface Scaler {
        int decide(int nodes, double serving, List<Load> loads);
    }

    /**
     * How it went.
     *
     * @param fullest share of its memory that the fullest node ever used
     * @param busyMinutes with more work than the target allows
     * @param outThenIn the least time between more nodes and fewer
     * @param inThenOut the same the other way
     * @param nodes on average
     * @param perfect the same with foresight
     */
    record Outcome(
            double fullest, double busyMinutes, Duration outThenIn, Duration inThenOut, double nodes, double perfect) {}

    private final Random random;
    private double data;
    private double dataWanted;
    private double spike = 1;
    private long spikeEnds;

    SimulatedYear(long seed) {
        this.random = new Random(seed);
    }

    Outcome run(Scaler scaler) {
        Deque<Load> recent = new ArrayDeque<>();
        int nodes = MIN;
        double serving = MIN;
        double speed = 0;
        double startsIn = 0;
        double fullest = 0;
        long busy = 0;
        double sum = 0;
        double perfect = 0;
        long lastOut = Long.MIN_VALUE / 2;
        long lastIn = Long.MIN_VALUE / 2;
        long outThenIn = Long.MAX_VALUE / 2;
        long inThenOut = Long.MAX_VALUE / 2;
        for (long step = 0; step < STEPS; step++) {
            long second = step * STEP_SECONDS;
            double memory = memory(second);
            double work = work(second);
            // Nodes that do all they can do no more.
            double seen = Math.min(work, serving * SATURATED);
            recent.addLast(new Load(
                    BEGIN.plusSeconds(second),
                    memory,
                    seen >= serving * SATURATED * 0.95 ? Math.max(seen, 2 * serving) : seen));
            while (recent.getFirst().at().isBefore(BEGIN.plusSeconds(second).minus(CALM))) {
                recent.removeFirst();
            }
            int next = scaler.decide(nodes, serving, new ArrayList<>(recent));
            if (next > nodes) {
                inThenOut = Math.min(inThenOut, second - lastIn);
                lastOut = second;
                startsIn = POD_STARTS_SECONDS;
            } else if (next < nodes) {
                outThenIn = Math.min(outThenIn, second - lastOut);
                lastIn = second;
                startsIn = 0;
            }
            if (next != nodes) {
                nodes = next;
                double moved = Math.abs(nodes - serving) / Math.max(nodes, serving) * memory * TARGET;
                speed = Math.abs(nodes - serving) / Math.max(1, moved * NODE_MOVED_SECONDS);
            }
            startsIn -= STEP_SECONDS;
            if (startsIn <= 0) {
                double change = speed * STEP_SECONDS;
                serving = serving < nodes ? Math.min(nodes, serving + change) : Math.max(nodes, serving - change);
            }
            fullest = Math.max(fullest, memory / serving * TARGET);
            busy += work > serving * 1.0001 ? 1 : 0;
            sum += Math.max(nodes, serving);
            perfect += Math.min(MAX, Math.max(MIN, Math.ceil(Math.max(memory * TARGET / FULL, work))));
        }
        return new Outcome(
                fullest,
                busy * STEP_SECONDS / 60.0,
                Duration.ofSeconds(outThenIn),
                Duration.ofSeconds(inThenOut),
                sum / STEPS,
                perfect / STEPS);
    }

    private static double wave(long second) {
        double day = Math.sin(2 * Math.PI * (second % DAY) / DAY - Math.PI / 2);
        return (second / DAY % 7 < 5 ? 1 : 0.6) * (1 + 0.6 * day);
    }

    /** Follows what is wanted, and at most doubles within an hour. */
    private double memory(long second) {
        if (second == 0) {
            data = 2;
            dataWanted = 1;
        }
        if (second % HOUR == 0 && random.nextInt(24 * 10) == 0) {
            dataWanted = 1 + 4 * random.nextDouble();
        }
        double wanted = 6 * wave(second) * dataWanted + 2;
        double most = Math.pow(2, (double) STEP_SECONDS / HOUR);
        data = Math.max(data / most, Math.min(data * most, wanted));
        return data;
    }

    private double work(long second) {
        if (second >= spikeEnds && random.nextInt(4 * 60 * 24 * 3) == 0) {
            spike = 1;
            spikeEnds = second + 300 + random.nextInt(3000);
        }
        // Within a minute a hundred times as much, or back.
        double step = Math.pow(100, STEP_SECONDS / 60.0);
        spike = second < spikeEnds ? Math.min(100, spike * step) : Math.max(1, spike / step);
        return 0.3 * wave(second) * spike + 3 * wave(second);
    }
}
