package io.redtier.runtime.queue;

import static io.redtier.testredis.Waits.eventually;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redtier.runtime.Time;
import io.redtier.runtime.context.AppContext;
import io.redtier.runtime.json.PayloadFormat;
import io.redtier.runtime.redis.pubsub.PubSubNotifier;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class StreamWorkersTest {
    @Test
    void goOnAfterAShortLackOfMemory() {
        AtomicInteger claims = new AtomicInteger();
        ObjectMapper json = new ObjectMapper();
        try (PubSubNotifier notifier = new PubSubNotifier();
                StreamWorkers<String> workers = new StreamWorkers<>(
                        new QueueWork<>(
                                "mail",
                                new JobCodec<>("mail", PayloadFormat.of(json, false), json.constructType(String.class)),
                                job -> {},
                                null,
                                JobIntake.unrestricted(),
                                new QueueMeters(new SimpleMeterRegistry(), "mail"),
                                AppContext.plain(),
                                Time.system()),
                        () -> {
                            claims.incrementAndGet();
                            throw new OutOfMemoryError("for this test");
                        },
                        notifier,
                        closed -> {})) {
            workers.start();
            eventually("it claims again").until(claims::get, actual -> actual >= 3);
        }
    }
}
