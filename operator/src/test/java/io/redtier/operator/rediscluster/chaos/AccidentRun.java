package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.operator.rediscluster.chaos.EverySideWriters.Write;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** One seed of {@link AccidentsChaosIT}: rounds of accidents, each followed by the repair of all faults and by the checks. */
final class AccidentRun {

    private static final Logger LOG = Logger.getLogger(AccidentRun.class);
    private static final Pattern OFFER = Pattern.compile("To ([^:]*): kubectl annotate [^=]*approve=([0-9a-f]+)");
    private static final Pattern GIVEN_UP = Pattern.compile("any data in these slots on (.+?) will be lost");
    private static final Duration APPROVAL_DELAY = Duration.ofSeconds(10);
    private static final Duration RECOVERY = Duration.ofMinutes(4);

    /** In a rolling update, each pod loads, copies and rewrites its data, which takes about a minute. */
    private static final Duration LARGE_RECOVERY = Duration.ofMinutes(12);

    /** After all repairs, an administrator approves only what the status has offered for this long. */
    private static final Duration HESITATION = Duration.ofSeconds(20);

    /** The writes of a few milliseconds before a failover are not a history of their own. */
    private static final int HISTORY_WRITES = 10;

    /** The documented limit of what a fault loses without an approval. */
    static final Duration LOSS_PERIOD = Duration.ofSeconds(20);

    private final Arena arena;
    private final int seed;
    private final AccidentSetup setup;
    private final Random random;
    private final List<String> story = new ArrayList<>();
    private final Set<String> approved = new HashSet<>();
    private final Set<String> knownLosses = new HashSet<>();

    /** Writes that an approved primary acknowledged, with no further fault before the repair. */
    private final Set<String> afterApproval = new HashSet<>();

    private ClusterUnderTest shop;
    private RandomAccidents accidents;
    private EverySideWriters writers;

    /** The time of the last approval. It announced the loss of earlier writes. */
    private long approvedAt = System.nanoTime();

    /** The pods whose slots the last approval gave away. */
    private List<String> givenUp = List.of();

    AccidentRun(Arena arena, int seed) {
        this.arena = arena;
        this.seed = seed;
        this.setup = AccidentSetup.of(seed);
        // The first numbers of Random are similar for neighboring seeds.
        this.random = new Random(new SplittableRandom(seed).nextLong());
    }

    void run(int rounds) {
        shop = arena.shop(setup.namespacePrefix(seed), setup.mode(), setup.firstSpec());
        accidents = new RandomAccidents(arena, shop, setup, random);
        try {
            shop.awaitHealthy(RECOVERY);
            try (EverySideWriters started = new EverySideWriters(shop, setup, accidents::requestedReplicas);
                    ReadyMonitor ready = new ReadyMonitor(shop, arena.operator(), started)) {
                writers = started;
                awaitConfirmedWrites();
                for (int round = 0; round < rounds; round++) {
                    round(
                            setup.large() && round == 0
                                    ? new FirstRewriteAccident(shop, writers, random, this::note)::apply
                                    : this::applyRandomAccidents);
                }
                restartEveryPod();
                assertThat(ready.violations()).isEmpty();
            }
            note("passed with " + writers.acknowledged().size() + " writes");
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "Seed " + seed + " on " + setup + " failed after:\n" + String.join("\n", story) + "\n" + e, e);
        } finally {
            accidents.repairAll();
            shop.client().namespaces().withName(shop.namespace()).delete();
        }
    }

    private void applyRandomAccidents() {
        int count = 2 + random.nextInt(3);
        for (int i = 0; i < count; i++) {
            note(accidents.applyNext());
            elapse(Duration.ofMillis(List.of(200, 2000, 9000).get(random.nextInt(3))));
            if (random.nextInt(3) == 0) {
                approveOne(offers());
            }
        }
        if (random.nextInt(4) > 0) {
            approveAndWrite();
        }
    }

    private void round(Runnable faults) {
        Instant begin = Instant.now();
        faults.run();
        boolean longLoss = accidents.allowsLongLoss();
        boolean keptAllCopies = accidents.keptAllCopies();
        note("repair all faults");
        accidents.repairAll();
        recover();
        Losses losses = checkData();
        if (!longLoss) {
            losses.assertWithin(LOSS_PERIOD, approvedAt, keptAllCopies);
        }
        checkDiscardsAreReported(losses.discarded(), begin);
    }

    /** Only the approved primary can have these writes, because the other Redis nodes may all be absent. */
    private void approveAndWrite() {
        Optional<String> elected = approveOne(offers())
                .filter(offer -> setup.mode() == Mode.Sentinel && offer.startsWith("make shop-"))
                .map(offer -> offer.split(" ", 3)[1]);
        if (elected.isPresent()) {
            elapse(Duration.ofSeconds(6));
            long since = System.nanoTime();
            if (elected.get().equals(shop.status().getCurrentPrimary())) {
                elapse(Duration.ofSeconds(3));
                writers.acknowledged().stream()
                        .filter(write -> write.sentAt() > since && write.pod().equals(elected.get()))
                        .forEach(write -> afterApproval.add(write.key()));
            }
        }
    }

    private void restartEveryPod() {
        note("restart every pod");
        List<Pod> pods = new ArrayList<>(shop.pods(Labels.REDIS));
        if (setup.persistent()) {
            pods.addAll(shop.pods(Labels.SENTINEL));
            restart(pods);
        } else {
            pods.forEach(pod -> restart(List.of(pod)));
            restart(shop.pods(Labels.SENTINEL));
        }
        checkData();
    }

    private void restart(List<Pod> pods) {
        pods.forEach(pod -> shop.client().resource(pod).delete());
        Set<String> uids = pods.stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet());
        await("the pods are replaced").atMost(RECOVERY).until(() -> shop.pods(Labels.REDIS).stream()
                .noneMatch(pod -> uids.contains(pod.getMetadata().getUid())));
        recover();
    }

    /** Waits until the RedisCluster is healthy, and approves what the status keeps asking for. */
    private void recover() {
        Map<String, Long> offeredSince = new HashMap<>();
        await("the RedisCluster recovers")
                .atMost(setup.large() ? LARGE_RECOVERY : RECOVERY)
                .during(Duration.ofSeconds(2))
                .untilAsserted(() -> {
                    List<MatchResult> offers = offers();
                    long now = System.nanoTime();
                    approveOne(offers.stream()
                            .filter(offer -> now - offeredSince.computeIfAbsent(offer.group(2), id -> now)
                                    > HESITATION.toNanos())
                            .toList());
                    RedisClusterStatus status = shop.status();
                    assertThat(arena.operator().isRunning())
                            .as("an operator runs")
                            .isTrue();
                    assertThat(status.getPhase()).as("%s", conditions()).hasToString("Ready");
                    assertThat(status.getNodes())
                            .hasSize(setup.shards() * (accidents.requestedReplicas() + 1))
                            .allSatisfy(this::assertRoleIsTrue);
                    assertThat(Duration.ofNanos(now - writers.failingSince()))
                            .as("the time since the last write, with %s", conditions())
                            .isLessThan(Duration.ofSeconds(2));
                });
        awaitConfirmedWrites();
        accidents.healthy();
    }

    private void assertRoleIsTrue(NodeStatus node) {
        try (Jedis jedis = writers.connect(node.getIp())) {
            assertThat(jedis.info("replication"))
                    .as(node.getPod())
                    .contains(node.getRole() == NodeRole.Primary ? "role:master" : "master_link_status:up");
        } catch (JedisException e) {
            throw new AssertionError(node.getPod() + " does not answer", e);
        }
    }

    private void awaitConfirmedWrites() {
        long since = System.nanoTime();
        await("all replicas confirm writes to every shard").atMost(RECOVERY).until(() -> EverySideWriters.TAGS.stream()
                .allMatch(tag -> writers.acknowledged().stream()
                        .anyMatch(write -> write.sentAt() > since
                                && write.confirmed()
                                && write.key().startsWith(tag))));
    }

    /** Returns the acknowledged writes that were lost since the previous check. */
    private Losses checkData() {
        List<Write> writes = writers.acknowledged();
        Set<String> keys = new HashSet<>();
        Set<String> processes = new HashSet<>();
        await("the data is read").atMost(RECOVERY).ignoreExceptions().until(() -> read(keys, processes));
        List<Write> lost = writes.stream()
                .filter(write -> !keys.contains(write.key()) && knownLosses.add(write.key()))
                .toList();
        note(lost.size() + " of " + writes.size() + " acknowledged writes were lost");
        List<Write> forbidden = lost.stream()
                .filter(write -> write.sentAt() > approvedAt && !isAnnounced(write))
                .filter(write -> write.confirmed() || afterApproval.contains(write.key()))
                .toList();
        assertThat(forbidden.size())
                .as(
                        "lost writes that were confirmed, or made after an approval, such as %s",
                        forbidden.stream().findFirst())
                .isZero();
        return new Losses(lost, processes);
    }

    /** A pod whose data an approval gives up can return meanwhile, and accepts writes until it hears of its successor. */
    private boolean isAnnounced(Write write) {
        return givenUp.contains(write.pod()) && write.sentAt() - approvedAt < APPROVAL_DELAY.toNanos();
    }

    private boolean read(Set<String> keys, Set<String> processes) {
        keys.clear();
        int primaries = 0;
        for (NodeStatus node : shop.status().getNodes()) {
            try (Jedis jedis = writers.connect(node.getIp())) {
                processes.add(EverySideWriters.runId(jedis));
                if (jedis.info("replication").contains("role:master")) {
                    keys.addAll(setup.keys().read(jedis));
                    primaries++;
                }
            }
        }
        return primaries == setup.shards();
    }

    /** @param discarded lost writes whose Redis process still runs, and so was overwritten */
    private void checkDiscardsAreReported(List<Write> discarded, Instant since) {
        if (discarded.size() >= HISTORY_WRITES) {
            eventually("an Event reports " + discarded.size() + " discarded writes, such as " + discarded.get(0))
                    .until(() -> shop.client().v1().events().inNamespace(shop.namespace()).list().getItems().stream()
                            .filter(event -> event.getReason().equals("WritesDiscarded"))
                            .anyMatch(event ->
                                    Instant.parse(event.getLastTimestamp()).isAfter(since.minusSeconds(1))));
        }
    }

    private Optional<String> approveOne(List<MatchResult> offers) {
        if (offers.isEmpty()) {
            return Optional.empty();
        }
        MatchResult offer = offers.get(random.nextInt(offers.size()));
        offers.forEach(other -> approved.add(other.group(2)));
        note("approve: " + offer.group(1));
        shop.annotate("redtier.io/approve", offer.group(2));
        approvedAt = System.nanoTime();
        givenUp = GIVEN_UP.matcher(offer.group(1))
                .results()
                .flatMap(pods -> Stream.of(pods.group(1).split(", ")))
                .toList();
        return Optional.of(offer.group(1));
    }

    private List<MatchResult> offers() {
        return OFFER.matcher(String.join("\n", conditions()))
                .results()
                .filter(offer -> !approved.contains(offer.group(2)))
                .toList();
    }

    private List<String> conditions() {
        RedisClusterStatus status = shop.status();
        return Optional.ofNullable(status.getConditions()).orElse(List.of()).stream()
                .map(condition -> condition.getType() + "=" + condition.getStatus() + " " + condition.getReason() + ": "
                        + condition.getMessage())
                .toList();
    }

    /** The duration of a fault is part of the scenario. */
    static void elapse(Duration duration) {
        await().pollDelay(duration).atMost(duration.plus(RECOVERY)).until(() -> true);
    }

    private void note(String event) {
        story.add(Instant.now() + " " + event);
        LOG.infof("Seed %d: %s", seed, event);
    }
}
