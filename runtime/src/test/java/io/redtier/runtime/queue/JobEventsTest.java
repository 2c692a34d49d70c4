package io.redtier.runtime.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.JobEvent;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class JobEventsTest {
    private static final JobEvent WITH_RESULT =
            new JobEvent(JobEvent.Type.Completed, "a\nb", 1, 0, null, "{\n\"sent\":true}");
    private static final String RELEASED =
            "{\"type\":\"Completed\",\"id\":\"a\\nb\",\"attempt\":1,\"progress\":0,\"error\":null}";

    @Test
    void anEventKeepsItsResult() {
        assertThat(JobEvents.decode(text(WITH_RESULT))).isEqualTo(WITH_RESULT);
    }

    @Test
    void anEventWithoutAResultHasTheReleasedFormat() {
        JobEvent event = new JobEvent(JobEvent.Type.Completed, "a\nb", 1, 0, null, null);

        assertThat(text(event)).isEqualTo(RELEASED);
        assertThat(JobEvents.decode(RELEASED)).isEqualTo(event);
    }

    @Test
    void theResultFollowsTheEventOnANewLine() {
        assertThat(text(WITH_RESULT)).isEqualTo(RELEASED + "\n" + WITH_RESULT.result());
    }

    private static String text(JobEvent event) {
        return new String(JobEvents.encode(event), StandardCharsets.UTF_8);
    }
}
