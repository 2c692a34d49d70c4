package io.redtier.operator.policy.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.compiler.advice.Traffic;
import io.redtier.compiler.advice.Traffic.Evictions;
import io.redtier.operator.policy.CurrentReports;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.recording.format.RecordingRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RecordingHashTest {
    private static final RecordingRequest REQUEST = new RecordingRequest(false, "shop/catalog", 5, 60_005, 1, "");

    /** An upload in format 1 without events. */
    private static final String EMPTY = "AQAAAAAAAAAAAAAAAAAAAAA=";

    private final Map<String, String> hash = new HashMap<>(Map.of("start", "5", "evicted", "7"));

    private void store(String instance, String... parts) {
        String id = UUID.randomUUID().toString();
        hash.put(id, parts.length + " " + instance);
        for (int part = 0; part < parts.length; part++) {
            hash.put(id + "/" + part, parts[part]);
        }
    }

    private static InstanceReport report(String name) {
        return CurrentReports.of(name, 1, "", null, Map.of(), Map.of());
    }

    private Evictions evictions(OptionalLong now) {
        return RecordingHash.read(hash, REQUEST, List.of(), now).evictions();
    }

    @Test
    void namesTheInstancesWhoseEventsAreMissing() {
        store("whole", EMPTY.substring(0, 5), EMPTY.substring(5));
        store("terminated", EMPTY);
        store("two-in-one-pod", EMPTY);
        store("killed");
        store("damaged", "not Base64");
        List<InstanceReport> reports = List.of(report("whole"), report("two-in-one-pod"), report("two-in-one-pod"));

        Traffic traffic = RecordingHash.read(hash, REQUEST, reports, OptionalLong.of(7));

        assertThat(traffic.uploads()).hasSize(3);
        assertThat(traffic.missing()).containsExactly("damaged", "killed", "two-in-one-pod");
    }

    @Test
    void ignoresTheUploadsOfAnotherRecording() {
        store("earlier", EMPTY);
        hash.put("start", "4");

        assertThat(RecordingHash.read(hash, REQUEST, List.of(), OptionalLong.of(7))
                        .uploads())
                .isEmpty();
    }

    @Test
    void detectsEvictionsAlsoOfTheHashItself() {
        assertThat(evictions(OptionalLong.of(7))).isEqualTo(Evictions.NONE);
        assertThat(evictions(OptionalLong.of(8))).isEqualTo(Evictions.SOME);
        assertThat(evictions(OptionalLong.empty())).isEqualTo(Evictions.UNKNOWN);
        hash.remove("evicted");
        assertThat(evictions(OptionalLong.of(7))).isEqualTo(Evictions.SOME);
    }
}
