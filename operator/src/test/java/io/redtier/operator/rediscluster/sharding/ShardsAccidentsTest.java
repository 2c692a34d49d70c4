package io.redtier.operator.rediscluster.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.compiler.requests.FailoverRequest;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.observation.ClusterObservation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Applies random sequences of faults and user actions to the model of Redis Cluster, while clients write on every side.
 * {@code -Daccidents.seeds=N} runs N seeds, and {@code -Daccidents.seed=S} runs one. The invariants are:
 *
 * <ul>
 *   <li>While a copy survives, a write that all replicas confirmed is lost only if an approval said so.
 *   <li>An approval or an Event reports every discarded history, if the operator has seen that history on a primary and
 *       can reach the pod when the history is discarded. Writes that a primary lost in a crash need no Event.
 *   <li>An approved claim on slots is final, unless the approval warned that it may not be.
 *   <li>The RedisCluster becomes healthy, at the latest after the approvals that its status offers.
 *   <li>The RedisCluster is not Ready while writes fail on the side of the operator.
 * </ul>
 */
class ShardsAccidentsTest {

    private static final int ROUNDS = 200;

    @Test
    void noSequenceOfAccidentsLosesConfirmedWritesOrHidesBehindReady() {
        Long only = Long.getLong("accidents.seed");
        LongStream seeds =
                only != null ? LongStream.of(only) : LongStream.rangeClosed(1, Long.getLong("accidents.seeds", 30));
        List<String> failures = new ArrayList<>();
        seeds.forEach(seed -> {
            Random random = new Random(new SplittableRandom(seed).nextLong());
            AccidentWorld world = new AccidentWorld(cluster(random), random);
            try {
                run(world, random);
            } catch (AssertionError | RuntimeException e) {
                failures.add("-Daccidents.seed=" + seed + ": " + e);
                System.out.println("=== " + failures.get(failures.size() - 1) + "\n" + world.history());
            }
        });
        assertThat(failures).isEmpty();
    }

    private static RedisCluster cluster(Random random) {
        RedisCluster cluster = Specs.sharded();
        cluster.getSpec().setShards(3 + random.nextInt(4) / 3);
        cluster.getSpec().setReplicas(List.of(0, 1, 1, 2, 2).get(random.nextInt(5)));
        cluster.getSpec()
                .getPersistence()
                .setMode(random.nextInt(3) > 0 ? PersistenceMode.AppendOnly : PersistenceMode.None);
        return cluster;
    }

    private static void run(AccidentWorld world, Random random) {
        Accidents accidents = new Accidents(world, random);
        recover(world);
        world.model.servers.forEach(
                server -> server.machine = random.nextBoolean() ? server.machine : random.nextInt(3));
        world.model.rewritePeriods = List.of(0, 0, 2, 4).get(random.nextInt(4));
        world.note("a first rewrite takes " + world.model.rewritePeriods + " periods");
        for (int events = 2 + random.nextInt(14); events > 0; events--) {
            accidents.next();
            for (int moments = random.nextInt(6); moments > 0; moments--) {
                switch (random.nextInt(4)) {
                    case 0 -> world.write();
                    case 1 -> world.reconcile(random.nextInt(3) == 0, Optional.empty());
                    default -> world.passTime();
                }
            }
        }
        accidents.heal();
        world.write();
        recover(world);
        restartEveryPod(world, accidents, world.model.spec.persistent() && random.nextBoolean());
        world.checkData();
    }

    private static void restartEveryPod(AccidentWorld world, Accidents accidents, boolean simultaneously) {
        Map<Boolean, List<ModelServer>> isFirst = world.model.servers.stream()
                .collect(Collectors.partitioningBy(server -> simultaneously || !server.isPrimary()));
        world.fault("the first pods restart", () -> isFirst.get(true).forEach(accidents::replace));
        recover(world);
        if (!simultaneously) {
            for (ModelServer primary : isFirst.get(false)) {
                world.reconcile(false, Optional.of(new FailoverRequest("shop-" + primary.ordinal, 0)));
                world.passTime();
            }
            world.fault("the other pods restart", () -> isFirst.get(false).forEach(accidents::replace));
            settle(world);
        }
    }

    private static void recover(AccidentWorld world) {
        settle(world);
        world.checkData();
        world.write();
    }

    /** Runs the operator, and approves what it asks for, until there is nothing to do. */
    private static void settle(AccidentWorld world) {
        int round = 0;
        do {
            world.require(round++ < ROUNDS, "the operator does not finish");
            world.passTime();
        } while (world.reconcile(false, Optional.empty()) || world.busy || world.approve() || world.approveStart());
        ClusterObservation end = world.status();
        world.require(
                world.state(end).isHealthy(),
                "not healthy, and no action is offered: " + end.plan().problems()
                        + end.health().shortcomings());
    }
}
