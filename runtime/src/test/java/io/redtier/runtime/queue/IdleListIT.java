package io.redtier.runtime.queue;

import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.queue;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.queue.JobBatch.Claim;
import io.redtier.runtime.queue.JobBatch.Instance;
import io.redtier.runtime.queue.JobBatch.Reservation;
import io.redtier.runtime.queue.StreamQueue.Site;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.pubsub.PubSubNotifier;
import io.redtier.runtime.redis.settings.ConnectionSettings;
import io.redtier.runtime.testing.OneRedis;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;

/** The selection of listeners, without the polls that would hide a missing wake-up. Instances a and b listen, and c stands by. */
@Timeout(300)
class IdleListIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final RedisConnection redis = new RedisConnection(
            CLUSTER,
            standalone(REDIS.server().address()),
            new ConnectionSettings(Path.of("none"), Duration.ofSeconds(30), 2, true),
            new SimpleMeterRegistry());
    private final QueueEntry policy = queue(4, Duration.ofMinutes(10));
    private final QueueStore store = QueueStore.of(redis, policy, "mail");
    private final Site site = new Site(policy, store);
    private final Jedis admin = REDIS.server().connect();

    @BeforeEach
    void register() {
        List.of("a", "b", "c").forEach(name -> claim(name, 0));
    }

    @AfterEach
    void close() {
        admin.aclSetUser("default", "allchannels");
        admin.close();
        redis.close();
    }

    private Reservation claim(String name, int running) {
        Claim claim = new Claim(Tokens.next(), 1, 0, false, "", new Instance(name, running));
        return new JobBatch(List.of(), List.of(), claim).send(site).reservation();
    }

    private void add(Duration delay) {
        store.add(List.of(new QueueStore.Sent(Tokens.next(), new byte[] {'1'}, delay)), JobTrace.NONE);
    }

    @Test
    void onlyListenersWaitForADelayedJob() {
        add(Duration.ofHours(1));

        assertThat(claim("b", 0).nextScanMillis()).isPositive();
        assertThat(claim("c", 0).nextScanMillis()).isEqualTo(-1);
    }

    @Test
    void aFullListenerWakesItsSuccessorAndThenAllStandbys() {
        add(Duration.ZERO);
        add(Duration.ZERO);

        assertThat(woken(() -> claim("a", 0))).containsExactly(":wake:c");
        assertThat(woken(() -> claim("b", 0))).containsExactly(":wake");
    }

    @Test
    void aLessBusyInstanceReplacesAListener() {
        assertThat(woken(() -> claim("a", 0))).isEmpty();
        assertThat(woken(() -> claim("a", 1))).containsExactly(":wake:c");
        assertThat(claim("a", 1).standby()).isTrue();
    }

    @Test
    void deadListenersAreReplacedAfterFiveSeconds() {
        assertThat(claim("c", 0).standby()).isTrue();

        admin.hincrBy(store.keys().meta(), "ahead", 5000);

        assertThat(claim("c", 0).standby()).isFalse();
    }

    @Test
    void aDeniedChannelDoesNotFailAClaim() {
        add(Duration.ZERO);
        admin.aclSetUser("default", "resetchannels");

        assertThat(claim("a", 0).jobs()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 16})
    void aStandbyIsWokenWhenTheInstancesBeforeItLeave(int count) throws InterruptedException {
        List<String> others = new ArrayList<>(List.of("a", "b", "c"));
        while (others.size() < count) {
            others.add("other-" + others.size());
        }
        JobReservation reservation = new JobReservation(() -> 0);
        Semaphore wakeUps = new Semaphore(0);
        try (PubSubNotifier notifier = new PubSubNotifier()) {
            WorkSignals signals = new WorkSignals(notifier, wakeUps::release);
            signals.listen(store, reservation, 0);
            // A confirmed subscription wakes the instance, unless it precedes the wait.
            eventually()
                    .until(() -> admin.pubsubChannels(store.keys().base() + "*").size(), size -> size == 3);
            wakeUps.tryAcquire(3, 1, TimeUnit.SECONDS);
            signals.listen(store, reservation, 0);
            others.forEach(name -> claim(name, 0));
            JobBatch batch = reservation.plan(List.of(), 1, 0);
            reservation.replied(batch, batch.send(site));
            signals.listen(store, reservation, 0);
            assertThat(reservation.standsBy()).isTrue();

            others.forEach(store::leaveIdleList);

            eventually().until(() -> {
                signals.listen(store, reservation, 0);
                return reservation.plan(List.of(), 1, 0) != null;
            });
        }
    }

    /** Returns the suffixes of the channels on which an action publishes. */
    private List<String> woken(Runnable action) {
        String base = store.keys().base();
        List<String> channels = new ArrayList<>();
        try (Jedis listener = REDIS.server().connect()) {
            listener.psubscribe(
                    new JedisPubSub() {
                        @Override
                        public void onPSubscribe(String pattern, int count) {
                            action.run();
                            punsubscribe();
                        }

                        @Override
                        public void onPMessage(String pattern, String channel, String message) {
                            channels.add(channel.substring(base.length()));
                        }
                    },
                    base + "*");
        }
        return channels;
    }
}
