package io.redtier.runtime.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.recording.format.CacheEvent;
import io.redtier.runtime.recording.format.CacheEvent.Kind;
import io.redtier.runtime.recording.format.CacheSample;
import io.redtier.runtime.recording.format.LimitSample;
import io.redtier.runtime.recording.format.RecordingRequest;
import io.redtier.runtime.recording.format.RequestRun;
import io.redtier.runtime.recording.format.Upload;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecordersTest {
    private static final KeyedHash HASH = KeyedHash.withSalt("07060504030201000f0e0d0c0b0a0908");
    private static final Rate RATE = new Rate(10, Duration.ofSeconds(1), null);

    private final Inbox inbox = new Inbox();
    private long micros;

    /** The messages are the bytes 0, 1, 2 and so on. */
    @Test
    void theHashMatchesTheTestVectorsOfSipHash() {
        assertThat(HASH.of("")).isEqualTo(0x726fdb47dd0e0e31L);
        assertThat(HASH.of("\u0100")).isEqualTo(0x0d6c8009d9a94f5aL);
        assertThat(HASH.of("\u0100\u0302\u0504\u0706")).isEqualTo(0x93f5f5799a932462L & Long.MAX_VALUE);
    }

    @Test
    void aFullRecorderKeepsAllEventsOfTheKeysBelowItsThreshold() {
        CacheRecorder recorder = new CacheRecorder(Duration.ofSeconds(1), 1_000, HASH, () -> micros, inbox);
        for (int pass = 0; pass < 3; pass++, micros += 1_000_000) {
            for (int key = 0; key < 10_000; key++) {
                recorder.note("k" + key, Kind.READ);
                inbox.drain();
            }
        }
        recorder.countTotals(0);

        CacheSample sample = recorder.sample("c");
        long sampledKeys = IntStream.range(0, 10_000)
                .filter(key -> new KeyOrder(HASH).position("k" + key) <= sample.threshold())
                .count();
        assertThat(sample.events()).hasSizeBetween(700, 1_000).hasSize(3 * (int) sampledKeys);
        assertThat(sample.totals().get(0).reads()).isEqualTo(30_000);
    }

    @Test
    void similarKeysAreSampledEvenlyAndKeysWithOneHashCodeStayApart() {
        KeyOrder order = new KeyOrder(HASH);

        assertThat(IntStream.range(0, 100_000).filter(key -> order.position("item-" + key) <= Long.MAX_VALUE / 100))
                .hasSizeBetween(900, 1_100);
        assertThat(order.position("Aa")).isNotEqualTo(order.position("BB"));
    }

    @Test
    void aHotKeyTakesFewEventsButKeepsEveryInvalidation() {
        CacheRecorder recorder = new CacheRecorder(Duration.ofSeconds(1), 1_000, HASH, () -> micros, inbox);
        for (; micros < 1_000_000; micros += 10) {
            recorder.note("hot", micros % 2_000 == 0 ? Kind.INVALIDATION : Kind.READ);
        }
        inbox.drain();

        List<CacheEvent> events = recorder.sample("c").events();
        assertThat(events).filteredOn(event -> event.kind() == Kind.READ).hasSizeBetween(128, 130);
        assertThat(events)
                .filteredOn(event -> event.kind() == Kind.INVALIDATION)
                .hasSize(500);
    }

    @Test
    void aFloodThatStartsLateAmongManySubjectsIsKept() {
        LimitRecorder recorder = new LimitRecorder(RATE, 4_000, HASH, () -> micros, inbox);
        for (int i = 0; i < 100_000; i++, micros += 100) {
            recorder.decided(RATE, i >= 50_000 && i % 50 == 0 ? "flood" : "user-" + i, 1);
            inbox.drain();
        }
        recorder.decided(new Rate(99, RATE.window(), null), "on another plan", 1);
        inbox.drain();

        LimitSample sample = recorder.sample("l");
        assertThat(HASH.of("flood")).as("the flood is not sampled").isGreaterThan(sample.threshold());
        assertThat(sample.heavy().size() + sample.sampled().size()).isLessThanOrEqualTo(4_000);
        assertThat(sample.requests()).isEqualTo(100_000);
        assertThat(sample.heavy().stream()
                        .filter(run -> run.subject() == HASH.of("flood"))
                        .mapToLong(RequestRun::requests)
                        .sum())
                .isBetween(995L, 1_000L);
    }

    @Test
    void requestsDropTheirEventsInsteadOfWaitingForAStalledRecording() {
        LimitRecorder recorder = new LimitRecorder(RATE, 4_000, HASH, () -> micros, inbox);
        for (int i = 0; i < Inbox.CAPACITY + 7; i++) {
            recorder.decided(RATE, "ann", 1);
        }

        assertThat(inbox.dropped()).isEqualTo(7);
    }

    @Test
    void anUploadIsReadAsWrittenAndADamagedOneIsNotRead() {
        Upload upload = new Upload(
                1,
                List.of(new CacheSample(
                        "c",
                        2,
                        3,
                        List.of(new CacheSample.Totals(4, 5, 6, 7)),
                        List.of(
                                new CacheEvent(1, 2, Kind.READ, null),
                                new CacheEvent(1, 3, Kind.LOAD, new CacheEvent.Value(4, -5, -6, 7, 8))))),
                List.of(new LimitSample(
                        "l", 2, 3, List.of(RequestRun.of(1, 2, 3)), List.of(new RequestRun(4, 5, 6, 7, 8)))));
        String stored = new String(upload.write(), StandardCharsets.US_ASCII);

        assertThat(Upload.read(stored)).contains(upload);
        for (int length = 0; length < stored.length() - 4; length++) {
            assertThat(Upload.read(stored.substring(0, length))).isEmpty();
        }
        assertThat(Upload.read("B" + stored.substring(1))).as("a later format").isEmpty();
    }

    @Test
    void requestsThatAreMalformedOrTooLongAreSkipped() {
        RecordingRequest request = new RecordingRequest(true, "shop/api", 5, 60_005, 100, "a".repeat(32));
        String tooLong = new RecordingRequest(true, "shop/b", 0, 86_400_001, 100, "a".repeat(32)).write();

        assertThat(RecordingRequest.readAll("other\n" + tooLong + "\n" + request.write() + " a later field"))
                .containsExactly(request);
    }
}
