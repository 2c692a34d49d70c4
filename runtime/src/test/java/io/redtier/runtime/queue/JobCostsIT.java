package io.redtier.runtime.queue;

import static io.redtier.runtime.redis.script.ScriptValues.text;
import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.queue;
import static io.redtier.runtime.testing.Documents.standalone;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.queue.JobBatch.Claim;
import io.redtier.runtime.queue.QueueStore.Sent;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.testing.LuaSources;
import io.redtier.runtime.testing.OneRedis;
import io.redtier.runtime.testing.RoundTrips;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.StreamEntryID;

/** What it costs Redis to add and to cancel jobs. */
class JobCostsIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final RedisConnection connection = new RedisConnection(
            CLUSTER,
            standalone(REDIS.server().address()),
            new ConnectionSettings(Path.of("none"), Duration.ofSeconds(30), 2, true),
            new SimpleMeterRegistry());
    private final QueueStore store = QueueStore.of(connection, queue(4, Duration.ofMinutes(10)), "mail");
    private final QueueKeys keys = store.keys();
    private final Jedis redis = REDIS.server().connect();

    @AfterEach
    void close() {
        redis.close();
        connection.close();
    }

    private static Sent job(int number) {
        return new Sent("j" + number, new byte[] {'1'}, Duration.ZERO);
    }

    private void add(int count) {
        store.add(IntStream.range(0, count).mapToObj(JobCostsIT::job).toList(), JobTrace.NONE);
    }

    private void addAsVersion140(int count) throws IOException {
        List<String> named = new ArrayList<>(List.of(keys.ready(), keys.delayed(), keys.meta(), keys.forgotten()));
        List<String> arguments = new ArrayList<>(List.of(keys.base(), "old-1"));
        for (int i = 0; i < count; i++) {
            named.add(keys.job("j" + i));
            arguments.addAll(List.of("1", "0"));
        }
        try (InputStream in = getClass().getResourceAsStream("/redtier/1.4.0/queue_add.lua")) {
            redis.eval(LuaSources.of("queue_clock") + text(in.readAllBytes()), named, arguments);
        }
    }

    /** Cancels a job, and returns how many entries the script has asked the stream for. */
    private int entriesToCancel(String id) throws IOException {
        long before = redis.xlen(keys.ready());
        List<String> commands = RoundTrips.insideScripts(
                REDIS.server(), keys.ready(), () -> assertThat(store.removal().cancel(id))
                        .isTrue());

        assertThat(redis.exists(keys.job(id))).isFalse();
        assertThat(redis.xrange(keys.ready(), "-", "+"))
                .hasSize((int) before - 1)
                .noneMatch(entry -> id.equals(entry.getFields().get("id")));
        return commands.stream()
                .filter(command -> command.contains("RANGE\""))
                .mapToInt(command -> Integer.parseInt(command.replaceFirst(".*\"COUNT\" \"(\\d+)\"$", "$1")))
                .sum();
    }

    @Test
    void aNewJobTakesTwoCommands() {
        redis.configResetStat();
        add(1_000);

        assertThat(RoundTrips.commands(redis)).isLessThan(2_030);
    }

    @Test
    void anIdThatOccursTwiceInOneCallIsAddedOnce() {
        assertThat(store.add(List.of(job(1), job(2), job(1)), JobTrace.NONE)).containsExactly(true, true, false);
        assertThat(store.add(List.of(job(3), job(2)), JobTrace.NONE)).containsExactly(true, false);
        assertThat(redis.xlen(keys.ready())).isEqualTo(3);
    }

    @Test
    void aCancellationReadsOnlyItsJob() throws IOException {
        add(1_000);

        assertThat(entriesToCancel("j900")).isEqualTo(1);
    }

    @Test
    void aCancellationReadsOnlyItsRequeuedJob() throws IOException {
        add(1_000);
        StreamQueue.Site site = new StreamQueue.Site(queue(4, Duration.ofMinutes(10)), store);
        Claim claim = new Claim(Tokens.next(), 1, 0, false, "", JobBatch.Instance.UNLISTED);
        List<QueueStore.Reserved> reserved = new JobBatch(List.of(), List.of(), claim)
                .send(site)
                .reservation()
                .jobs();
        QueueStore.Claimed first =
                new JobBatch(List.of(), reserved, Claim.NONE).send(site).begun().getFirst();
        store.fail(first, "no", null, false, new byte[0], 10, surplus -> {});
        assertThat(store.removal().takeDead("j0", true)).isTrue();

        assertThat(entriesToCancel("j0")).isEqualTo(1);
    }

    @Test
    void aJobOfVersion140IsFoundByItsPlaceInItsCall() throws IOException {
        addAsVersion140(1_000);
        // A busy machine can pause the script, so the test sets the times of the entries.
        redis.del(keys.ready());
        long added = Long.parseLong(redis.hget(keys.job("j0"), "added"));
        for (int i = 0; i < 1_000; i++) {
            redis.sendCommand(Protocol.Command.XADD, keys.ready(), (added + i / 150) + "-" + i % 150, "id", "j" + i);
        }

        assertThat(entriesToCancel("j900")).isLessThan(10);
    }

    @Test
    void aJobIsAlsoFoundWhereItsRecordDoesNotLead() throws IOException {
        addAsVersion140(1_000);
        for (int i = 0; i < 500; i++) {
            redis.xadd(keys.ready(), StreamEntryID.NEW_ENTRY, Map.of("id", "other"));
        }
        redis.hset(keys.job("moved"), Map.of("state", "Waiting", "added", "1", "entry", "1-0"));
        redis.xadd(keys.ready(), StreamEntryID.NEW_ENTRY, Map.of("id", "moved"));
        redis.hset(keys.job("j1"), "added", Long.toString(System.currentTimeMillis() + 600_000));

        for (String id : List.of("moved", "j0", "j1", "j2", "j500", "j999")) {
            assertThat(entriesToCancel(id)).isPositive();
        }
    }
}
