package io.redtier.sidecar.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiConfigTest {
    @Test
    void theApiIsOffByDefaultAndAWorkerNeedsNoAppPort() {
        assertThat(SidecarConfig.from(Map.of("REDTIER_APP_PORT", "3000")).api()).isNull();
        assertThat(SidecarConfig.from(Map.of("REDTIER_API_PORT", "15902")).hasProxy())
                .isFalse();
    }

    @Test
    void anotherAddressNeedsAToken() {
        Map<String, String> environment =
                new HashMap<>(Map.of("REDTIER_API_PORT", "15902", "REDTIER_API_HOST", "0.0.0.0"));
        assertThatThrownBy(() -> SidecarConfig.from(environment))
                .hasMessageStartingWith("REDTIER_API_TOKEN is required");

        environment.put("REDTIER_API_TOKEN", "0123456789abcdef");
        assertThat(SidecarConfig.from(environment).toString())
                .contains("host=0.0.0.0")
                .doesNotContain("0123456789");
    }

    @Test
    void anAppInAnotherContainerMayUseThePortOfTheSidecar() {
        Map<String, String> environment = new HashMap<>(Map.of(
                "REDTIER_APP_HOST", "app",
                "REDTIER_APP_PORT", "8080",
                "REDTIER_API_PORT", "15902",
                "REDTIER_JOB_QUEUES", "mails",
                "REDTIER_JOB_TOKEN", "0123456789abcdef"));
        assertThat(SidecarConfig.from(environment).api().jobPort()).isEqualTo(8080);

        environment.put("REDTIER_APP_HOST", "localhost");
        assertThatThrownBy(() -> SidecarConfig.from(environment)).hasMessageContaining("a port of the sidecar");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            REDTIER_API_PORT        | ''
            REDTIER_API_PORT        | 3000
            REDTIER_API_HOST        | 0.0.0.0:15902
            REDTIER_API_TOKEN       | short
            REDTIER_JOB_PORT        | 8080
            REDTIER_JOB_TOKEN       | short
            REDTIER_JOB_QUEUES      | a b
            REDTIER_JOB_PATH_PREFIX | /a/../b
            """)
    void anInvalidVariableIsNamed(String variable, String value) {
        Map<String, String> environment = new HashMap<>(Map.of(
                "REDTIER_APP_PORT", "3000",
                "REDTIER_API_PORT", "15902",
                "REDTIER_JOB_QUEUES", "mails",
                "REDTIER_JOB_TOKEN", "0123456789abcdef"));
        assertThat(SidecarConfig.from(environment).api().jobPort()).isEqualTo(3000);
        environment.put(variable, value);

        assertThatThrownBy(() -> SidecarConfig.from(environment)).hasMessageStartingWith(variable);
    }
}
