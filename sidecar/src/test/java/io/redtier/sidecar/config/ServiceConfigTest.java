package io.redtier.sidecar.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServiceConfigTest {
    @Test
    void needsNoVariable() {
        assertThat(ServiceConfig.from(Map.of()))
                .isEqualTo(
                        new ServiceConfig("0.0.0.0", 8080, 8081, 9901, Duration.ofSeconds(5), Duration.ofSeconds(20)));
    }

    @Test
    void namesEveryInvalidVariable() {
        assertThatThrownBy(
                        () -> ServiceConfig.from(Map.of("REDTIER_GRPC_PORT", "8080", "REDTIER_SHUTDOWN_DELAY", "soon")))
                .hasMessageContainingAll("REDTIER_SHUTDOWN_DELAY: ", "use three different ports");
    }
}
