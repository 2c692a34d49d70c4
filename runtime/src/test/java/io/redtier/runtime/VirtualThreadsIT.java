package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.CLUSTER;
import static io.redtier.runtime.testing.Documents.WORKLOAD;
import static io.redtier.runtime.testing.Documents.cache;
import static io.redtier.runtime.testing.Documents.limit;
import static io.redtier.runtime.testing.Documents.lock;
import static io.redtier.runtime.testing.Documents.standalone;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.CacheEntry.OnRedisFailure;
import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedStackTrace;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Virtual threads that wait in the library must leave their carrier threads to others. */
@Timeout(180)
class VirtualThreadsIT {
    private static final String PINNED = "jdk.VirtualThreadPinned";

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    /** With leases that a busy machine cannot let expire. */
    private static PolicyDocument document() {
        Rate rate = new Rate(1_000_000, Duration.ofHours(1), null);
        return PolicyDocument.of(
                        WORKLOAD,
                        Map.of(CLUSTER, standalone(REDIS.server().address())),
                        Map.of("products", cache(Duration.ofMinutes(1), OnRedisFailure.Mode.Fail)),
                        Map.of("payment", lock(Duration.ofMinutes(2), Duration.ofMinutes(2), true)),
                        Map.of("writes", limit("writes", Algorithm.TokenBucket, rate)))
                .withGeneration(1);
    }

    /** Without shared round trips, each call waits for one of 16 connections, and thousands of callers would time out. */
    @ParameterizedTest
    @CsvSource({"true, 10000", "false, 400"})
    void noCallerPinsItsCarrier(boolean sharedRoundTrips, int callers) throws Exception {
        try (Redtier redtier = Instances.patient()
                .sharedRoundTrips(sharedRoundTrips)
                .document(document())
                .build()) {
            Instances.awaitConnected(redtier);
            // Classes are initialized under locks of the JVM.
            assertThat(callAll(redtier, "first-", 100)).isEmpty();
            try (Recording recording = new Recording()) {
                recording.enable(PINNED).withoutThreshold().withStackTrace();
                recording.start();
                List<Throwable> failures = callAll(redtier, "key-", callers);
                recording.stop();
                assertThat(pinnedIn(recording)).isEmpty();
                assertThat(failures).isEmpty();
            }
        }
    }

    /** What went wrong. */
    private static List<Throwable> callAll(Redtier redtier, String prefix, int callers) throws Exception {
        Cache<String> products = redtier.cache("products", String.class);
        Lock payment = redtier.lock("payment");
        List<Throwable> failures = Collections.synchronizedList(new ArrayList<>());
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < callers; i++) {
            // Some of them want the same, and wait for each other.
            String key = prefix + i / 4;
            Runnable work = () -> {
                try (LockHandle held = payment.acquire(key)) {
                    assertThat(products.get(key, one -> one).value()).isEqualTo(key);
                    assertThat(redtier.limiter().check("writes", key, 1).allowed())
                            .isTrue();
                    assertThat(held.isHeld()).isTrue();
                } catch (RuntimeException | Error e) {
                    failures.add(e);
                }
            };
            threads.add(Thread.startVirtualThread(work));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        return failures;
    }

    /** Where threads were pinned, each place once. */
    private static List<String> pinnedIn(Recording recording) throws IOException {
        Path file = Files.createTempFile("redtier-pinned", ".jfr");
        try {
            recording.dump(file);
            return RecordingFile.readAllEvents(file).stream()
                    .filter(event -> event.getEventType().getName().equals(PINNED))
                    .filter(event -> !initializesClass(event.getString("pinnedReason")))
                    .map(RecordedEvent::getStackTrace)
                    .filter(trace -> trace == null || !loadsClass(trace))
                    .map(String::valueOf)
                    .distinct()
                    .toList();
        } finally {
            Files.delete(file);
        }
    }

    /** The JVM pins the thread that initializes a class, and those that wait for it. */
    private static boolean initializesClass(String reason) {
        return reason.contains(".<clinit> on stack") || reason.startsWith("Waited for initialization of ");
    }

    /** Which pins for a moment, once for each class. */
    private static boolean loadsClass(RecordedStackTrace trace) {
        return trace.getFrames().stream()
                .anyMatch(frame -> frame.getMethod().getType().getName().startsWith("jdk.internal.loader."));
    }
}
