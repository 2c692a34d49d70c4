package io.redtier.operator.rediscluster.redis.steps;

import io.redtier.testredis.ImageTools;
import io.redtier.testredis.Slow;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.ExtendWith;

/** Repeats the tests of the preStop hooks with the shell and the tools of an Alpine image. */
@ExtendWith(ImageTools.WithBusyBox.class)
class BusyBoxHooksIT {

    @Nested
    @Slow(minutes = 3)
    class Switchover extends SwitchoverIT {}

    @Nested
    @Slow(minutes = 1)
    class SlotReversal extends SlotReversalIT {}
}
