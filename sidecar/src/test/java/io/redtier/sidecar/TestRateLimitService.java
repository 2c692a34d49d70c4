package io.redtier.sidecar;

import io.redtier.runtime.Redtier;
import io.redtier.sidecar.config.ServiceConfig;
import java.time.Duration;

/** Runs the rate limit service for the plugin's tests, with a long Redis timeout so that it does not fail open on a busy machine. */
public final class TestRateLimitService {

    private TestRateLimitService() {}

    public static void main(String[] arguments) throws Exception {
        new RateLimitService(
                        ServiceConfig.from(System.getenv()), Redtier.builder().commandTimeout(Duration.ofSeconds(10)))
                .start();
    }
}
