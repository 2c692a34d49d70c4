package io.redtier.sidecar;

import io.redtier.sidecar.api.ApiLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A caller announces the termination of a pod that keeps running. */
@Timeout(300)
class ImitatedHookIT {

    @Test
    void theDeliveryResumesAfterTheGracePeriod(@TempDir Path directory) throws Exception {
        try (JobApp app = new JobApp();
                ApiWorld world = new ApiWorld(
                        directory,
                        "queues.mails.workers=1",
                        ApiLimits.DEFAULT,
                        Map.of(
                                "REDTIER_APP_PORT", Integer.toString(app.port),
                                "REDTIER_JOB_QUEUES", "mails",
                                "REDTIER_GRACE_PERIOD", "1s"))) {
            app.listen();
            world.management("/health/quiet?longest=0s&exit=true");
            world.java.queue("mails", String.class).add("hello");

            // Ends before the allowance for pauses does, which is two minutes.
            ApiWorld.patiently().atMost(Duration.ofMinutes(1)).until(() -> !app.received.isEmpty());
        }
    }
}
