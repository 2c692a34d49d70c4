package io.redtier.operator.rediscluster.sentinel.accidents;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Freezes the primary together with one replica. The sentinels promote another replica, which accepts writes for a while. It
 * crashes shortly before or after the pair resumes.
 */
record HangingPairAccident(Tier tier, Operator operator, SplittableRandom random, Runnable tick) {

    /** @param form forms the RedisCluster */
    void apply(Runnable form) {
        form.run();
        if (tier.size < 3) {
            return;
        }
        pass(10);
        if (random.nextBoolean()) {
            tier.log("stop the operator");
            operator.stop();
        }
        RedisPod primary =
                tier.nodes.stream().filter(RedisPod::isPrimary).findFirst().orElseThrow();
        List<RedisPod> pair = Stream.concat(
                        Stream.of(primary), tier.replicasOf(primary).stream().limit(1))
                .toList();
        setFrozen(pair, true);
        pass(random.nextInt(5, 40));
        if (random.nextInt(3) == 0) {
            setFrozen(pair, false);
            pass(1);
        }
        for (RedisPod node : tier.nodes) {
            if (node.isPrimary() && !pair.contains(node)) {
                tier.log("crash " + node.name);
                node.kill();
            }
        }
        tier.ledger.forgetDestroyed();
        pass(random.nextInt(3));
        setFrozen(pair, false);
        pass(20);
    }

    private void setFrozen(List<RedisPod> nodes, boolean frozen) {
        for (RedisPod node : nodes) {
            tier.log((frozen ? "freeze " : "resume ") + node.name);
            node.frozen = frozen;
        }
    }

    private void pass(int ticks) {
        for (int passed = 0; passed < ticks; passed++) {
            tick.run();
        }
    }
}
