package io.redtier.operator.rediscluster.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaintenanceWindowTest {

    /** 2026-12-20 is a Sunday; clocks in Berlin skip the hour from 2:00 on 2027-03-28. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 5 * * 0  | UTC           | 2026-12-20T04:59:59Z | false | 2026-12-20T05:00:00Z
            0 5 * * 0  | UTC           | 2026-12-20T05:00:00Z | true  | 2026-12-27T05:00:00Z
            0 5 * * 0  | UTC           | 2026-12-20T06:59:59Z | true  | 2026-12-27T05:00:00Z
            0 5 * * 0  | UTC           | 2026-12-20T07:00:00Z | false | 2026-12-27T05:00:00Z
            0 5 * * 0  | Asia/Seoul    | 2026-12-19T21:00:00Z | true  | 2026-12-26T20:00:00Z
            30 2 * * 0 | Europe/Berlin | 2027-03-28T01:45:00Z | true  | 2027-04-04T00:30:00Z
            """)
    void isOpenForAsLongAsItSays(String start, String zone, Instant now, boolean open, Instant next) {
        MaintenanceWindow window = MaintenanceWindow.of(cluster(start, zone, ""), now);

        assertThat(window.open()).isEqualTo(open);
        assertThat(window.opens()).contains(next);
        assertThat(window.fault()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "2026-12-22T11:59:59Z, false",
        "2026-12-22T12:00:00Z, true",
        "2026-12-22T13:59:59Z, true",
        "2026-12-22T14:00:00Z, false"
    })
    void aPersonOpensItAtAnyTime(Instant now, boolean open) {
        RedisCluster asked = cluster(
                "0 5 * * 0",
                "UTC",
                "redtier.io/maintain: \""
                        + Instant.parse("2026-12-22T12:00:00Z").getEpochSecond() + "\"");

        assertThat(MaintenanceWindow.of(asked, now).open()).isEqualTo(open);
    }

    @Test
    void oneThatNeverComesStaysClosedAndSaysWhy() {
        MaintenanceWindow window =
                MaintenanceWindow.of(cluster("0 5 31 2 *", "UTC", ""), Instant.parse("2026-12-22T12:00:00Z"));

        assertThat(window.open()).isFalse();
        assertThat(window.fault())
                .contains("spec.maintenanceWindow.start: 0 5 31 2 * never matches a date; correct the day or the"
                        + " month");
    }

    private static RedisCluster cluster(String start, String zone, String annotation) {
        return Serialization.unmarshal("""
                metadata: {name: shop, namespace: shop, annotations: {%s}}
                spec:
                  maintenanceWindow: {start: "%s", timeZone: %s, duration: 2h}
                """.formatted(annotation, start, zone), RedisCluster.class);
    }
}
