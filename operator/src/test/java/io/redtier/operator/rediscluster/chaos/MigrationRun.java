package io.redtier.operator.rediscluster.chaos;

import static io.redtier.operator.rediscluster.SourceUnderTest.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.testredis.ServerLine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.Jedis;

/** Carries out one seed of {@link MigrationsChaosIT}, as a user who follows the advice of the conditions. Used once. */
final class MigrationRun {

    private static final String WITHHELD = "ResyncNeedsApproval";
    private static final int JOBS = 20_000;

    private static final String PUSH_JOBS = "for i = 1, ARGV[1] do redis.call('RPUSH', KEYS[1], 'job-' .. i) end";

    /** Needs 3 MiB in listpacks, and over 20 MiB in hash tables. */
    private static final String LARGE_HASHES = """
            for i = 1, 700 do redis.call('HSET', KEYS[1], 'u' .. i, i) end
            for key = 1, 600 do redis.call('COPY', KEYS[1], KEYS[1] .. key) end""";

    private final Arena arena;
    private final MigrationSetup setup;
    private final Path directory;
    private final Random random;
    private final List<String> steps = new ArrayList<>();
    private LegacySource source;
    private EveryWrite client;
    private MigrationTarget target;
    private boolean mayNeedResync;
    private boolean mayLoseOnRestart;

    MigrationRun(Arena arena, MigrationSetup setup, Path directory) {
        this.arena = arena;
        this.setup = setup;
        this.directory = directory;
        this.random = new Random(setup.seed());
    }

    /** Returns what has happened. */
    String run() {
        try (LegacySource servers = new LegacySource(setup.source(), directory)) {
            source = servers;
            source.start();
            try (EveryWrite writer = new EveryWrite(source, setup.seed());
                    MigrationTarget cluster = fillAndCopy(writer)) {
                target = cluster;
                try {
                    migrate();
                } catch (AssertionError | RuntimeException e) {
                    throw new AssertionError("after " + steps + ": " + e.getMessage() + "\n" + target.describe(), e);
                }
            }
        }
        return steps.toString();
    }

    private MigrationTarget fillAndCopy(EveryWrite writer) {
        client = writer;
        fill();
        client.start();
        return new MigrationTarget(arena, setup, source.spec());
    }

    private void fill() {
        client.flushAndWrite();
        if (setup.source().compact()) {
            source.primaries().get(0).ask(jedis -> jedis.eval(LARGE_HASHES, 1, "{0}large-"));
        }
    }

    private void migrate() {
        if (!setup.isCompatible()) {
            target.promote("StopWrites");
            eventually("the check rejects the source", () -> assertThat(target.reason("SourceCompatible"))
                    .isEqualTo("VersionIncompatible"));
            assertThat(target.is("Promoted", "True")).isFalse();
            steps.add("rejected");
            return;
        }
        awaitFollowing();
        for (MigrationFault fault : setup.faults()) {
            if (fault.losesData() && setup.keepsCopy() && setup.isAdequate()) {
                forceAfter(fault);
                return;
            }
            if (fault.losesData()) {
                loseData(fault, pushJobs(fault));
            } else {
                inject(fault);
            }
            awaitFollowing();
        }
        promote();
        source.assertSentinelUndisturbed();
        assertStaysEqual(readSource());
    }

    /** Waits until every copy of every shard has received a new write. */
    private void awaitFollowing() {
        String marker = "after " + steps.size() + " steps";
        for (int shard = 0; shard < source.primaries().size(); shard++) {
            LegacyServer primary = source.primaries().get(shard);
            String key = source.tag(shard, 0) + "marker";
            eventually("the source accepts writes", () -> primary.ask(jedis -> jedis.set(key, marker)));
            eventually("the copy follows", () -> {
                approveResync();
                assertThat(target.is("Following", "True")).isTrue();
                assertThat(target.askAll(jedis -> jedis.get(key)))
                        .hasSize(target.copies())
                        .containsOnly(marker);
            });
        }
    }

    private void approveResync() {
        if (target.reason("Following").equals(WITHHELD)) {
            require(mayNeedResync, "a source that never restarted needs an approval");
            note("resync approved");
            target.approve("Following");
        }
    }

    private void inject(MigrationFault fault) {
        steps.add(fault.name());
        mayNeedResync |= fault.replacesPrimary() || fault == MigrationFault.SourceFlushed;
        LegacyServer primary = lastPrimary();
        switch (fault) {
            case LinkKilled -> primary.run("CLIENT KILL TYPE replica");
            case BacklogOverflowed -> overflowBacklog(primary);
            case SourceFrozen -> {
                primary.signal("STOP");
                pause(4000);
                primary.signal("CONT");
            }
            case SourceFlushed -> fill();
            case SourceFailedOver -> source.failOver();
            case SourceRestarted -> {
                if (setup.source().appendOnly()) {
                    primary.kill();
                } else {
                    primary.shutDown();
                }
                primary.start();
            }
            case SourceRestartedEmpty, SourceRewound -> {
                primary.kill();
                if (fault == MigrationFault.SourceRestartedEmpty) {
                    primary.loseData();
                }
                primary.start();
            }
            case RelayKilled -> target.kill(target.relayPods());
            case RelayPodDeleted -> target.delete(target.relayPods());
            case RedisKilled -> target.kill(anyRedisPod());
            case RedisPodDeleted -> target.delete(anyRedisPod());
            case OperatorKilled -> arena.operator().kill();
        }
        source.awaitWritable();
    }

    private void overflowBacklog(LegacyServer primary) {
        String key = lastTag() + "overflow";
        primary.run("CLIENT KILL TYPE replica");
        // A fenced source rejects the writes.
        primary.ask(jedis -> jedis.eval(
                "for i = 1, 4 do redis.pcall('SET', KEYS[1], string.rep('x', 200000)) end redis.pcall('DEL', KEYS[1])",
                1,
                key));
    }

    /** Adds a queue that the fault will take from the source, and returns its key when the copy has it. */
    private String pushJobs(MigrationFault fault) {
        String queue = lastTag() + "queue-" + fault;
        if (fault == MigrationFault.SourceRewound) {
            eventually("the source saves a snapshot", () -> lastPrimary().ask(Jedis::save));
        }
        lastPrimary().ask(jedis -> jedis.eval(PUSH_JOBS, 1, queue, Integer.toString(JOBS)));
        steps.add("jobs pushed");
        awaitFollowing();
        return queue;
    }

    /** Requires that the copy keeps the queue, although clients give the source as many keys as it had. */
    private void loseData(MigrationFault fault, String queue) {
        long keys = lastPrimary().ask(Jedis::dbSize);
        inject(fault);
        lastPrimary()
                .ask(jedis -> jedis.eval(
                        "for i = redis.call('DBSIZE'), ARGV[1] do redis.call('SET', KEYS[1] .. i, 'new') end",
                        1,
                        lastTag() + "refilled-",
                        Long.toString(keys)));
        eventually("the relay withholds the resynchronization", () -> {
            List<Long> lengths = target.askAll(jedis -> jedis.llen(queue));
            require(lengths.stream().allMatch(length -> length == JOBS), "the copy has lost its jobs without approval");
            assertThat(lengths).isNotEmpty();
            assertThat(target.reason("Following")).isEqualTo(WITHHELD);
        });
    }

    private void forceAfter(MigrationFault fault) {
        String queue = pushJobs(fault);
        client.setPaused(true);
        steps.add("writes stopped");
        awaitFollowing();
        Dataset before = readSource();
        loseData(fault, queue);
        steps.add("Force");
        target.promote("Force");
        eventually("the copy is promoted", () -> assertThat(target.is("Promoted", "True"))
                .isTrue());
        assertStaysEqual(before);
    }

    private void promote() {
        boolean fences = setup.source().allowsConfig();
        String how = fences ? "StopWrites" : "WritesStopped";
        client.setPaused(!fences);
        steps.add(how);
        target.promote(how);
        setup.lastFault().ifPresent(fault -> {
            pause(1000);
            inject(fault);
        });
        eventually("the copy is promoted", () -> {
            followAdvice();
            assertThat(target.is("Promoted", "True")).isTrue();
        });
        client.setPaused(true);
    }

    /** Corrects only what the seed has made inadequate. Any other obstacle must go away without the user. */
    private void followAdvice() {
        approveResync();
        String reason = target.reason("Promoted");
        if (reason.equals("CopyTooLarge") && setup.source().compact()) {
            note("memory raised");
            target.raiseMemory();
        } else if (reason.equals("SettingsNeedApproval")) {
            if (target.evicts() && !setup.source().evicts()) {
                note("eviction turned off");
                target.stopEvicting();
            } else if (setup.source().appendOnly() && !setup.copy().persistent()) {
                note("settings approved");
                mayLoseOnRestart = true;
                target.approve("Promoted");
            }
        }
    }

    /** Tests what the source has promised: that it evicts no keys, and that it keeps them through a restart. */
    private void assertStaysEqual(Dataset expected) {
        target.awaitHealthy();
        assertEqual("after the promotion", expected);
        if (!setup.source().evicts()) {
            eventually("every primary runs out of memory", () -> assertThat(target.exhaustMemory())
                    .isEqualTo(source.primaries().size()));
            assertEqual("after a lack of memory", expected);
        }
        if (setup.source().appendOnly() && !mayLoseOnRestart) {
            target.delete(target.redisPods());
            assertEqual("after a restart", expected);
        }
        steps.add(expected.size() + " keys equal");
    }

    private void assertEqual(String when, Dataset expected) {
        eventually("the data is equal " + when, () -> assertThat(
                        target.read(hasFieldExpiry()).differencesFrom(expected))
                .isEmpty());
    }

    private Dataset readSource() {
        Dataset data = new Dataset();
        source.primaries().forEach(primary -> primary.ask(jedis -> data.add(jedis, hasFieldExpiry())));
        return data;
    }

    private boolean hasFieldExpiry() {
        return setup.source().server() == ServerLine.REDIS_8_0;
    }

    private LegacyServer lastPrimary() {
        return source.primaries().get(source.primaries().size() - 1);
    }

    private String lastTag() {
        return source.tag(source.primaries().size() - 1, 0);
    }

    private List<Pod> anyRedisPod() {
        List<Pod> pods = target.redisPods();
        return List.of(pods.get(random.nextInt(pods.size())));
    }

    private void pause(int mostMillis) {
        LockSupport.parkNanos(Duration.ofMillis(random.nextInt(mostMillis)).toNanos());
    }

    private void note(String step) {
        if (!steps.get(steps.size() - 1).equals(step)) {
            steps.add(step);
        }
    }

    /** Unlike a failed assertion, this ends a wait immediately. */
    private static void require(boolean condition, String violation) {
        if (!condition) {
            throw new IllegalStateException(violation);
        }
    }
}
