package io.redtier.benchmarks.usage;

import io.redtier.benchmarks.MemoryScans;
import io.redtier.benchmarks.Pace;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.figures.Figure;
import io.redtier.benchmarks.figures.Figures;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;

/** {@code ./redtier bench usage}: Redis with and without the operator's sampler, in alternating periods. */
@Command(
        name = SamplingBenchmark.COMMAND,
        mixinStandardHelpOptions = true,
        description = "Measures the CPU time and the latency that the sampling of keys costs a redis-server.")
public final class SamplingBenchmark implements Callable<Integer> {

    static final String COMMAND = "bench usage";

    private static final int THREADS = 2;
    private static final int READS_PER_SECOND = 5000;
    private static final Duration PERIOD = Duration.ofMillis(250);

    @Option(names = "--quick", description = "Fewer periods: about 90 s in all.")
    private boolean quick;

    @Option(
            names = "--keys",
            split = ",",
            defaultValue = "1000000,10000000",
            paramLabel = "NUMBER",
            description = "Numbers of keys; each million takes about 130 MB. Default: ${DEFAULT-VALUE}.")
    private List<Integer> sizes;

    @Mixin
    private Figures figures;

    public static void main(String[] arguments) {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        Figures.main(new SamplingBenchmark(), arguments);
    }

    @Override
    public Integer call() throws Exception {
        for (int keys : sizes) {
            try (RedisProcess server = new RedisProcess(List.of("--enable-debug-command", "yes"));
                    Jedis admin = new Jedis(server.host(), server.port(), 300_000)) {
                admin.sendCommand(
                        () -> "DEBUG".getBytes(StandardCharsets.US_ASCII),
                        "POPULATE",
                        Integer.toString(keys),
                        PausableSampler.PREFIX,
                        "32");
                try (PausableSampler sampler = new PausableSampler(server)) {
                    String size = String.format(Locale.ROOT, "%,d keys: ", keys);
                    measureLatency(size, server, keys, sampler);
                    measureCpu(size, admin, sampler);
                }
            }
        }
        figures.write();
        return 0;
    }

    private void measureCpu(String size, Jedis admin, PausableSampler sampler) throws InterruptedException {
        sampler.setRunning(false);
        double idle = cpuPercent(admin, quick ? 3 : 10);
        sampler.setRunning(true);
        long scanned = sampler.scannedKeys();
        int seconds = quick ? 8 : 30;
        double sampling = cpuPercent(admin, seconds);
        figures.add(new Figure(size + "CPU of Redis for sampling", sampling - idle, "%", 1));
        figures.add(Figure.reported(
                size + "keys sampled per second", Math.rint((sampler.scannedKeys() - scanned) / (double) seconds), ""));
    }

    private static double cpuPercent(Jedis admin, int seconds) throws InterruptedException {
        double before = cpuSeconds(admin);
        long start = System.nanoTime();
        Thread.sleep(seconds * 1000L);
        return 100 * (cpuSeconds(admin) - before) / ((System.nanoTime() - start) / 1e9);
    }

    static double cpuSeconds(Jedis admin) {
        return admin.info("cpu")
                .lines()
                .filter(line -> line.startsWith("used_cpu_sys:") || line.startsWith("used_cpu_user:"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(':') + 1)))
                .sum();
    }

    /** Uses the median of the periods, so that one disturbance of the machine does not decide. */
    private void measureLatency(String size, RedisProcess server, int keys, PausableSampler sampler) throws Exception {
        int pairs = quick ? 35 : 175;
        double[][] p99 = new double[2][pairs];
        try (RedisClient client = RedisClient.create(server.host(), server.port());
                MemoryScans scans = new MemoryScans()) {
            sampler.setRunning(true);
            p99Micros(client, keys, scans, Duration.ofSeconds(3));
            for (int period = 0; period < 2 * pairs; period++) {
                sampler.setRunning(period % 2 == 1);
                p99[period % 2][period / 2] = p99Micros(client, keys, scans, PERIOD);
            }
        }
        double without = median(p99[0]);
        figures.add(Figure.reported(size + "p99 of GET without sampling", without, "µs"));
        figures.add(new Figure(size + "p99 with sampling, as a ratio", median(p99[1]) / without, "", 1.1));
    }

    /** Leaves out the requests that a memory scan of the kernel delayed. */
    private static double p99Micros(RedisClient client, int keys, MemoryScans scans, Duration time) throws Exception {
        long[] nanos = Pace.run(
                        any -> client.get(PausableSampler.PREFIX + ":"
                                + ThreadLocalRandom.current().nextInt(keys)),
                        THREADS,
                        READS_PER_SECOND,
                        time)
                .stream()
                .filter(read -> !scans.disturbed(read.due(), read.done()))
                .mapToLong(read -> read.done() - read.due())
                .sorted()
                .toArray();
        return nanos.length == 0 ? Double.POSITIVE_INFINITY : nanos[(int) (nanos.length * 0.99)] / 1000.0;
    }

    private static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }
}
