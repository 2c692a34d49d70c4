package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.document;
import static io.redtier.runtime.testing.Documents.limits;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Peer;
import io.redtier.testredis.RedisServers;
import io.redtier.testredis.Slow;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Under a small CPU quota, a garbage collection stops a process for longer than all of the library's time limits. */
class PausedProcessIT {
    private static final String ALL_WITH_REDIS = "[1-9]\\d* 0";

    @Test
    @Slow(minutes = 1)
    @Timeout(300)
    void aPauseOfTheProcessIsNoOutage() throws Exception {
        var limits = limits("{'calls': {'algorithm': 'FixedWindow', 'rate': {'limit': 100000000, 'window': '1h'}}}");
        try (RedisServers servers = new RedisServers();
                Peer app = Peer.start(
                        PolicyDocuments.write(
                                document(standalone(servers.primary().address()), limits)),
                        "busy")) {
            eventually()
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> calls(app), actual -> actual.matches(ALL_WITH_REDIS));

            for (int pause = 1; pause <= 6; pause++) {
                app.pause(Duration.ofSeconds(6));
                Thread.sleep(1500);
                assertThat(calls(app))
                        .as("calls with and without Redis around pause %d", pause)
                        .matches(ALL_WITH_REDIS);
            }
        }
    }

    private static String calls(Peer app) {
        app.send("");
        return app.line();
    }
}
