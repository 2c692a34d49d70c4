package io.redtier.kubectl.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class EscapedSubjectTest {

    @Test
    void removesASubjectThatAJsonLogHasEscaped() throws IOException {
        JsonNode policy = new ObjectMapper().readTree("""
                {"kind": "RateLimitPolicy", "spec": {"limits": {"a": {"overrides": [{"subjects": ["CORP\\\\alice"]}]}}}}""");

        assertThat(new Redaction(List.of(), List.of(policy)).message("{\"message\":\"for CORP\\\\alice\"}"))
                .isEqualTo("{\"message\":\"for (removed)\"}");
    }
}
