package io.redtier.compiler.advice;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RecordingLengthTest {

    @Test
    void aLimitNeedsTwoWindows() throws IOException {
        JsonNode spec = new ObjectMapper().readTree("""
                {"limits": {"hourly": {"rate": {"window": "1h"}}, "parallel": {"rate": {"limit": 5}}}}
                """);

        assertThat(RecordingLength.warnings(spec, Duration.ofMinutes(119)))
                .singleElement()
                .asString()
                .contains("limit hourly", "--for 2h");
        assertThat(RecordingLength.warnings(spec, Duration.ofHours(2))).isEmpty();
    }
}
