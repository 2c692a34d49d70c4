package io.redtier.runtime.redis.pubsub;

import static io.redtier.testredis.Waits.eventually;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SubscriptionTest {
    private static final Subscription.Listener NOBODY = new Subscription.Listener() {
        @Override
        public void subscribed() {}

        @Override
        public void message(String text) {}
    };

    @Test
    void aShortLackOfMemoryEndsNoSubscription() {
        AtomicInteger attempts = new AtomicInteger();
        Subscription subscription = Subscription.start(
                "test",
                () -> {
                    attempts.incrementAndGet();
                    throw new OutOfMemoryError("as a test wants it");
                },
                NOBODY);
        try {
            eventually("it is made again").until(attempts::get, actual -> actual > 1);
        } finally {
            subscription.close();
        }
    }
}
