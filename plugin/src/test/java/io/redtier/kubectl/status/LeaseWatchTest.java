package io.redtier.kubectl.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.kubectl.status.LeaseWatch.Verdict;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaseWatchTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            # case,                              holder, first age, latest age, watched, verdict
            renewed just now,                    a,      1,         1,          0,       HELD
            released just now,                   '',     1,         1,          0,       UNDECIDED
            released and not taken,              '',     7,         7,          6,       ABANDONED
            old or local clock ahead,            a,      600,       600,        5,       UNDECIDED
            local clock ahead,                   a,      602,       600,        2,       HELD
            expired,                             a,      600,       600,        6,       ABANDONED
            slow renewal,                        a,      12,        12,         7,       UNDECIDED
            local clock behind,                  a,      -600,      -602,       2,       HELD
            local clock behind and no renewal,   a,      -600,      -600,       15,      ABANDONED
            local clock catches up,              a,      0,         0,          8,       UNDECIDED
            """)
    void decidesWithoutTrustingTheLocalClock(
            String name, String holder, int firstAge, int latestAge, int watched, Verdict verdict) {
        assertThat(LeaseWatch.of(lease(holder, firstAge), lease(holder, latestAge), Duration.ofSeconds(watched), NOW))
                .isEqualTo(verdict);
    }

    private static JsonNode lease(String holder, int age) {
        ObjectNode lease = JsonNodeFactory.instance.objectNode();
        lease.putObject("spec")
                .put("holderIdentity", holder)
                .put("leaseDurationSeconds", 15)
                .put("renewTime", NOW.minusSeconds(age).toString());
        return lease;
    }
}
