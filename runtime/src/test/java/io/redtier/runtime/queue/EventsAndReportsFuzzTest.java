package io.redtier.runtime.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.redtier.runtime.JobEvent;
import io.redtier.runtime.contract.InstanceReport;
import java.nio.charset.StandardCharsets;

/**
 * Reads the input as a job event, and as an instance report. An invalid event may only cause an
 * {@link IllegalArgumentException}, and an invalid report no exception. Whatever is read survives a round trip, and so does an
 * event that has the input as its ID, its error and its result.
 */
class EventsAndReportsFuzzTest {

    @FuzzTest
    void survivesARoundTrip(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        InstanceReport.read(text).ifPresent(report -> assertThat(InstanceReport.read(report.write()))
                .contains(report));
        assertRoundTrip(new JobEvent(JobEvent.Type.Completed, text, 1, 100, text, text));

        JobEvent event;
        try {
            event = JobEvents.decode(text);
        } catch (IllegalArgumentException invalid) {
            assertThat(invalid).hasMessageStartingWith("not a valid queue event: ");
            return;
        }
        // A JSON escape can denote half of a surrogate pair, which UTF-8 cannot represent.
        if (StandardCharsets.UTF_8.newEncoder().canEncode(event.id() + " " + event.error())) {
            assertRoundTrip(event);
        }
    }

    private static void assertRoundTrip(JobEvent event) {
        assertThat(JobEvents.decode(new String(JobEvents.encode(event), StandardCharsets.UTF_8)))
                .isEqualTo(event);
    }
}
