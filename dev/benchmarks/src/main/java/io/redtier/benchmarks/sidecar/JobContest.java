package io.redtier.benchmarks.sidecar;

import io.redtier.benchmarks.HttpConnections;
import io.redtier.benchmarks.Pause;
import io.redtier.benchmarks.Policies;
import io.redtier.benchmarks.Processes;
import io.redtier.benchmarks.RedisProcess;
import io.redtier.benchmarks.Report;
import io.redtier.benchmarks.sidecar.Servers.Server;
import io.redtier.runtime.NewJob;
import io.redtier.runtime.Queue;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.QueueEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;

/** Drains full queues in turn: through the sidecar and BullMQ, with one Node process and one handler, and with Java workers. */
record JobContest(RedisProcess redis, Path directory, Path jar, Path worker) {
    private static final int CONCURRENCY = 32;
    private static final int JOBS = 10_000;
    private static final int WARM_UPS = 4;
    private static final int ROUNDS = 3;
    private static final double SIDECAR_GOAL = 0.6;
    private static final double JAVA_GOAL = 1.5;
    /** BullMQ's CPU time in Redis, as a multiple of ours. */
    private static final double REDIS_GOAL = 1.25;

    private static final String TOKEN = "a-token-for-the-benchmark";
    private static final Pattern COMMAND = Pattern.compile("cmdstat_([^:]+):calls=(\\d+),usec=(\\d+)");

    /** The rate of one round, the CPU time of each process per job in microseconds, and the commands that Redis ran. */
    private record Round(
            double rate,
            double node,
            double sidecar,
            double eventLoops,
            double compilers,
            double redis,
            double javaWorkers,
            String commands) {}

    void run(Report report) throws IOException {
        int port = Processes.freePort();
        PolicyDocument document = document();
        try (Processes processes = new Processes(directory);
                Servers servers = new Servers(directory, jar);
                HttpConnections control = new HttpConnections(port, "", 1);
                Redtier producer = Policies.connected(
                        Redtier.builder().document(document).commandTimeout(Duration.ofSeconds(5)))) {
            long node = processes.start(
                    "node",
                    port,
                    Map.of("REDTIER_JOB_TOKEN", TOKEN),
                    List.of("node", worker.toString(), "" + port, "" + redis.port(), "" + CONCURRENCY));
            Server sidecar = servers.sidecar(
                    "jobs",
                    new Server(port, node),
                    document,
                    jar,
                    Map.of("REDTIER_API_PORT", "0", "REDTIER_JOB_QUEUES", "mails", "REDTIER_JOB_TOKEN", TOKEN));
            Queue<RawJson> mails = producer.queue("mails", RawJson.class);
            RawJson mail = RawJson.parse("{\"to\":\"ann@example.com\"}");
            List<Round> ours = new ArrayList<>();
            JavaWorkers workers = new JavaWorkers(producer.queue("java", JavaWorkers.Mail.class));
            Drain byNode = () -> control.get("/drain/" + JOBS, "");
            List<Round> inJava = new ArrayList<>();
            List<Round> theirs = new ArrayList<>();
            for (int i = 0; i < WARM_UPS + ROUNDS; i++) {
                mails.addAll(Stream.generate(() -> NewJob.of(mail)).limit(JOBS).toList());
                ours.add(drain(byNode, node, sidecar));
                Pause.millis(100);
                workers.fill(JOBS);
                inJava.add(drain(workers::drain, node, sidecar));
                Pause.millis(100);
                if (i >= WARM_UPS - 1) {
                    control.get("/fill/" + JOBS, "");
                    theirs.add(drain(byNode, node, sidecar));
                }
            }
            report.say("%n%d jobs, %d at a time", JOBS, CONCURRENCY);
            Round delivered = describe(report, "sidecar", ours);
            Round worked = describe(report, "Java", inJava);
            Round bullMq = describe(report, "BullMQ", theirs);
            compare(report, "api-jobs", delivered, bullMq, SIDECAR_GOAL);
            compare(report, "java-jobs", worked, bullMq, JAVA_GOAL);
        }
    }

    private static void compare(Report report, String name, Round ours, Round bullMq, double goal) {
        report.add(name, ours.rate() / bullMq.rate(), goal, "BullMQ", CONCURRENCY, ours.rate());
        report.add(name + "-redis-cpu", bullMq.redis() / ours.redis(), REDIS_GOAL, "BullMQ", CONCURRENCY, ours.rate());
    }

    /** Lets the handlers run, and returns when the last one does. */
    private interface Drain {
        void run() throws IOException;
    }

    private Round drain(Drain drain, long node, Server sidecar) throws IOException {
        try (Jedis admin = redis.connect()) {
            admin.configResetStat();
        }
        long[] before = cpuTimes(node, sidecar);
        long start = System.nanoTime();
        drain.run();
        double rate = JOBS * 1e9 / (System.nanoTime() - start);
        long[] after = cpuTimes(node, sidecar);
        IntToDoubleFunction perJob = i -> (after[i] - before[i]) / (double) JOBS;
        return new Round(
                rate,
                perJob.applyAsDouble(0),
                perJob.applyAsDouble(1),
                perJob.applyAsDouble(2),
                perJob.applyAsDouble(3),
                perJob.applyAsDouble(4),
                perJob.applyAsDouble(5),
                costliestCommands());
    }

    /** A script's time includes that of its commands. */
    private String costliestCommands() {
        try (Jedis admin = redis.connect()) {
            return COMMAND.matcher(admin.info("commandstats"))
                    .results()
                    .sorted(Comparator.comparingLong(command -> -Long.parseLong(command.group(3))))
                    .limit(5)
                    .map(command -> String.format(
                            Locale.ROOT,
                            "%s %.1f calls, %.0f us",
                            command.group(1),
                            Double.parseDouble(command.group(2)) / JOBS,
                            Double.parseDouble(command.group(3)) / JOBS))
                    .collect(Collectors.joining("; "));
        }
    }

    private long[] cpuTimes(long node, Server sidecar) {
        return new long[] {
            CpuTimes.of(node),
            CpuTimes.of(sidecar.pid()),
            CpuTimes.ofThreads(sidecar.pid(), CpuTimes.EVENT_LOOPS),
            CpuTimes.ofThreads(sidecar.pid(), CpuTimes.COMPILERS),
            CpuTimes.of(redis.pid()),
            CpuTimes.ofThreads(ProcessHandle.current().pid(), "redtier-queue")
        };
    }

    /** Prints the median round, and returns it. */
    private static Round describe(Report report, String name, List<Round> all) {
        Round median = all.subList(all.size() - ROUNDS, all.size()).stream()
                .sorted(Comparator.comparingDouble(Round::rate))
                .toList()
                .get(ROUNDS / 2);
        report.say(
                "  %-8s %7.0f jobs/s   CPU per job: Node %4.0f us, sidecar %4.0f us (event loops %.0f, compilers %.0f),"
                        + " Java workers %4.0f us, Redis %4.0f us",
                name,
                median.rate(),
                median.node(),
                median.sidecar(),
                median.eventLoops(),
                median.compilers(),
                median.javaWorkers(),
                median.redis());
        report.say("           Redis per job: %s", median.commands());
        return median;
    }

    /** Completed jobs are kept, as BullMQ does by default. */
    private PolicyDocument document() {
        QueueEntry mails = new QueueEntry(
                Policies.CLUSTER,
                "bench/jobs",
                "bench:",
                CONCURRENCY,
                3,
                new QueueEntry.Backoff(Duration.ofSeconds(2), 2, Duration.ofMinutes(1)),
                Duration.ofSeconds(30),
                Duration.ofHours(1),
                QueueEntry.DEFAULT_MAX_DEAD_LETTERS,
                false,
                null,
                null);
        return SidecarPolicies.document(redis, Map.of()).withQueues(Map.of("mails", mails, "java", mails));
    }
}
