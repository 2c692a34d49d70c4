package io.redtier.runtime.testing;

import io.redtier.runtime.Cache;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.PolicyDocument;
import java.io.IOException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/** A task of {@link Peer}: many threads read a cached key and check the limit {@code calls}, with the default timeouts. */
final class BusyCallers {
    private final LongAdder withRedis = new LongAdder();
    private final LongAdder withoutRedis = new LongAdder();

    /** For each empty line of the input, prints how many calls since the previous line were made with and without Redis. */
    void run(PolicyDocument document) throws IOException {
        try (Redtier redtier = Redtier.builder().document(document).build()) {
            Instances.awaitConnected(redtier);
            Cache<String> products = redtier.cache("products", String.class);
            // A slow first load would otherwise end during the measurement, and count as a call without Redis.
            products.get("1", key -> "tea");
            for (int i = 0; i < 32; i++) {
                repeat(() -> products.get("1", key -> "tea").isHit());
                repeat(() -> !redtier.limiter().check("calls", "ann", 1).degraded());
            }
            while (System.in.read() >= 0) {
                System.out.println(withRedis.sumThenReset() + " " + withoutRedis.sumThenReset());
            }
        }
    }

    private void repeat(BooleanSupplier call) {
        Thread thread = new Thread(() -> {
            while (true) {
                (call.getAsBoolean() ? withRedis : withoutRedis).increment();
            }
        });
        thread.setDaemon(true);
        thread.start();
    }
}
