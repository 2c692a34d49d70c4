package io.redtier.benchmarks.capacity;

import io.redtier.benchmarks.CpuMeter;
import io.redtier.benchmarks.Pause;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * Calls that arrive at random times, at a given mean rate. Each client has one thread and waits for each reply, so a
 * client never batches these calls. A machine that is too slow reaches a lower rate.
 */
final class Traffic implements AutoCloseable {
    private static final int ATTEMPTS = 3;
    private static final double MAX_FAILED_SHARE = 0.01;

    private final List<Thread> threads = new ArrayList<>();
    private final LongAdder calls = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private volatile Exception lastFailure;
    private volatile boolean stopped;

    /** One call of the client with this index. */
    interface Action {
        void run(int client) throws IOException;
    }

    /** One kind of call, with its rate over all clients and the counter of its completed operations. */
    record Flow(double perSecond, Action action, LongAdder completed) {
        /** Returns a flow whose operations are complete when their call returns. */
        static Flow of(double perSecond, int operationsPerCall, Action action) {
            LongAdder completed = new LongAdder();
            Action counted = client -> {
                action.run(client);
                completed.add(operationsPerCall);
            };
            return new Flow(perSecond / operationsPerCall, counted, completed);
        }
    }

    /** For how long the calls run before and during a measurement. */
    record Turn(long leadMillis, long millis) {}

    /** The completed operations per second of each flow, and the cores of each group of processes. */
    record Sample<K>(Map<K, Double> rates, Map<String, Double> cores) {}

    private Traffic(int clients, List<Flow> flows) {
        for (int i = 0; i < clients && !flows.isEmpty(); i++) {
            int client = i;
            threads.add(new Thread(() -> drive(client, clients, flows), "client-" + i));
        }
        threads.forEach(Thread::start);
    }

    /** Measures one turn, and repeats it if calls fail. */
    static <K> Sample<K> measure(int clients, Map<K, Flow> flows, Map<String, List<Long>> processes, Turn turn) {
        Exception failure = null;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try (Traffic traffic = new Traffic(clients, List.copyOf(flows.values()))) {
                Pause.millis(turn.leadMillis());
                traffic.calls.reset();
                traffic.failures.reset();
                Sample<K> sample = sample(flows, processes, turn.millis());
                if (!sample.rates().containsValue(0.0)
                        && traffic.failures.doubleValue() <= MAX_FAILED_SHARE * traffic.calls.doubleValue()) {
                    return sample;
                }
                failure = traffic.lastFailure;
                System.err.println("Discarded a turn of " + flows.keySet() + "; last failure: " + failure);
            }
        }
        throw new IllegalStateException("calls of " + flows.keySet() + " keep failing or do not complete", failure);
    }

    private static <K> Sample<K> sample(Map<K, Flow> flows, Map<String, List<Long>> processes, long millis) {
        Map<String, CpuMeter> meters = new HashMap<>();
        Map<K, Double> rates = new HashMap<>();
        Map<String, Double> cores = new HashMap<>();
        processes.forEach((name, pids) -> meters.put(name, new CpuMeter(pids)));
        flows.forEach((key, flow) -> rates.put(key, flow.completed().doubleValue()));
        long start = System.nanoTime();
        Pause.millis(millis);
        double seconds = (System.nanoTime() - start) / 1e9;
        rates.replaceAll((key, before) -> (flows.get(key).completed().doubleValue() - before) / seconds);
        meters.forEach((name, meter) -> cores.put(name, meter.cores()));
        return new Sample<>(rates, cores);
    }

    private void drive(int client, int clients, List<Flow> flows) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        double total = flows.stream().mapToDouble(Flow::perSecond).sum();
        long due = System.nanoTime();
        while (true) {
            due += (long) (random.nextExponential() * 1e9 * clients / total);
            while (!stopped && due - System.nanoTime() > 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            if (stopped) {
                return;
            }
            try {
                pick(flows, random.nextDouble(total)).action().run(client);
            } catch (IOException | RuntimeException e) {
                lastFailure = e;
                failures.increment();
            }
            calls.increment();
        }
    }

    private static Flow pick(List<Flow> flows, double position) {
        double sum = 0;
        for (Flow flow : flows) {
            sum += flow.perSecond();
            if (position < sum) {
                return flow;
            }
        }
        return flows.get(flows.size() - 1);
    }

    @Override
    public void close() {
        stopped = true;
        threads.forEach(LockSupport::unpark);
        Await.until("the last calls", () -> threads.stream().noneMatch(Thread::isAlive));
    }
}
