package io.redtier.sidecar.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redtier.sidecar.recovery.ControlledRedis;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** The three rounds of one seed: without faults, with a healthy app that is reloaded, and with all faults. */
final class JobRounds {
    private static final Duration BOUND = Duration.ofSeconds(120);

    /** What a job's handler does. */
    private enum Kind {
        WAITS,
        BLOCKS,
        RAISES,
        CRASHES,
        HANGS;

        boolean succeeds() {
            return this == WAITS || this == BLOCKS;
        }
    }

    private enum Fault {
        RELOAD,
        MOVE,
        RESTART,
        KILL,
        FAILOVER
    }

    private record Added(String id, Kind kind, String key) {}

    private record Outcome(String id, Kind kind, String state, int attempts, int starts, Object error) {}

    private final long seed;
    private final Random random;
    private final AppServer app;
    private final WorkerSidecar sidecar;
    private final ControlledRedis redis;
    private final List<Added> jobs = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    private int count;

    JobRounds(long seed, AppServer app, WorkerSidecar sidecar, ControlledRedis redis) {
        this.seed = seed;
        // Random gives similar first numbers for similar seeds.
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.app = app;
        this.sidecar = sidecar;
        this.redis = redis;
    }

    /** The jobs in flight take longer than visibilityTimeout together. */
    void withoutFaults() {
        addHealthy(10, 500);

        assertThat(outcomes()).as(describe()).allMatch(JobRounds::ranOnce, "ran exactly once");
    }

    void withAHealthyApp() throws IOException, InterruptedException {
        for (int i = 0; i < 3; i++) {
            addHealthy(4, 100);
            add(Kind.RAISES, 0);
            addHealthy(4, 100);
            inject(random.nextInt(3) == 0 ? Fault.MOVE : Fault.RELOAD);
        }

        assertThat(outcomes())
                .as(describe())
                .allMatch(
                        job -> job.kind().succeeds()
                                ? ranOnce(job)
                                : job.state().equals("Dead") && job.starts() == WorkerSidecar.MAX_ATTEMPTS,
                        "used an attempt only when it ran");
    }

    /** @param readsAhead whether the server reads requests that it has not started, which the sidecar must count as started */
    void withAllFaults(boolean readsAhead) throws IOException, InterruptedException {
        app.livenessTimeout(Duration.ofMillis(500 + random.nextInt(4000)));
        int killsBefore = app.kills.get();
        List<Kind> poisons = new ArrayList<>(List.of(Kind.CRASHES, Kind.HANGS, Kind.RAISES));
        Collections.shuffle(poisons, random);
        for (Kind poison : poisons) {
            addHealthy(4, 100);
            add(poison, 0);
            addHealthy(4, 100);
            inject(Fault.values()[random.nextInt(Fault.values().length)]);
        }

        List<Outcome> outcomes = outcomes();
        // A failover can lose the latest claims, and outlast the leases of running jobs.
        int failovers = Collections.frequency(faults, Fault.FAILOVER);
        assertThat(outcomes)
                .as(describe())
                .allMatch(
                        job -> job.starts() <= WorkerSidecar.MAX_ATTEMPTS + failovers, "ran at most maxAttempts times")
                .allMatch(
                        job -> job.state().equals("Dead") || (job.kind().succeeds() && job.starts() > 0),
                        "completed only by running");
        int deaths = app.kills.get() - killsBefore + WorkerSidecar.MAX_ATTEMPTS;
        assertThat(outcomes.stream()
                        .mapToInt(job -> Math.max(0, job.attempts() - job.starts()))
                        .sum())
                .as("%s: attempts without a start in %s", describe(), outcomes)
                .isLessThanOrEqualTo(
                        deaths * (readsAhead ? WorkerSidecar.WORKERS : 1) + failovers * WorkerSidecar.WORKERS);
    }

    private static boolean ranOnce(Outcome job) {
        return job.state().equals("Completed") && job.attempts() == 1 && job.starts() == 1;
    }

    private void addHealthy(int number, int millis) {
        for (int i = 0; i < number; i++) {
            add(random.nextBoolean() ? Kind.WAITS : Kind.BLOCKS, millis + random.nextInt(200));
        }
    }

    private void add(Kind kind, int millis) {
        count++;
        String id = seed + "-" + count + "-" + kind;
        String queue = WorkerSidecar.QUEUES.get(random.nextInt(3) / 2);
        jobs.add(new Added(id, kind, sidecar.add(queue, id, "{\"kind\":\"" + kind + "\",\"millis\":" + millis + "}")));
    }

    private void inject(Fault fault) throws IOException, InterruptedException {
        redis.awaitReplicated();
        TimeUnit.MILLISECONDS.sleep(random.nextInt(1000));
        faults.add(fault);
        switch (fault) {
            case RELOAD -> app.reload();
            case MOVE -> sidecar.move();
            case RESTART -> app.kill(true);
            case KILL -> app.kill(false);
            case FAILOVER -> redis.failOver(jobs.get(jobs.size() - 1).key());
        }
    }

    /** Waits until every job of the round is completed or a dead letter. */
    private List<Outcome> outcomes() {
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(300))
                .atMost(BOUND)
                .untilAsserted(() -> assertThat(read())
                        .as(describe())
                        .allMatch(job -> job.state().matches("Completed|Dead"), "has ended"));
        List<Outcome> outcomes = read();
        jobs.clear();
        return outcomes;
    }

    private List<Outcome> read() {
        List<String> starts = app.starts();
        return jobs.stream()
                .map(job -> {
                    List<?> stored = (List<?>)
                            redis.primaryOf(job.key()).reply("HMGET", job.key(), "state", "attempts", "error");
                    return new Outcome(
                            job.id(),
                            job.kind(),
                            String.valueOf(stored.get(0)),
                            Integer.parseInt(Objects.toString(stored.get(1), "0")),
                            Collections.frequency(starts, job.id()),
                            stored.get(2));
                })
                .toList();
    }

    String describe() {
        return "seed " + seed + " with " + faults;
    }
}
