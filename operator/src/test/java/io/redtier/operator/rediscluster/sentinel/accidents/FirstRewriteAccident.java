package io.redtier.operator.rediscluster.sentinel.accidents;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/** Replaces a primary while its replicas write their first append-only file after a full sync, and crashes the successor. */
record FirstRewriteAccident(Tier tier, Operator operator, SplittableRandom random, Runnable tick) {

    void apply() {
        tier.nodes.stream()
                .filter(node -> node.persistent
                        && node.isPrimary()
                        && !tier.replicasOf(node).isEmpty())
                .findFirst()
                .ifPresent(this::apply);
    }

    private void apply(RedisPod primary) {
        List<RedisPod> replicas = tier.replicasOf(primary);
        replicas.forEach(this::crash);
        await(60, () -> replicas.stream().allMatch(node -> node.linked && !node.barred));
        await(random.nextInt(4), () -> false);
        if (random.nextBoolean()) {
            tier.log("request a switchover");
            operator.requestSwitchover();
        } else {
            crash(primary);
        }
        await(10, () -> replicas.stream().anyMatch(RedisPod::isPrimary));
        await(random.nextInt(15), () -> false);
        tier.nodes.stream()
                .filter(node -> node.running && (node.isPrimary() || random.nextBoolean()))
                .forEach(this::crash);
    }

    private void crash(RedisPod node) {
        tier.log("crash " + node);
        node.kill();
    }

    private void await(int mostTicks, BooleanSupplier condition) {
        for (int ticks = 0; ticks < mostTicks && !condition.getAsBoolean(); ticks++) {
            tick.run();
        }
    }
}
