package io.redtier.operator.rediscluster.demotion;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClientFiltersTest {

    @Test
    void namesEachUserOfAppsOnceAndSparesTheOwnUsers() {
        String clients = """
                id=1 addr=10.0.0.9:1 name= user=redtier-app.client
                id=2 addr=10.0.0.9:2 name= user=redtier-app.client
                id=3 addr=10.0.0.8:1 name= user=reports
                id=4 addr=10.0.0.7:1 name= user=redtier-exporter
                id=5 addr=10.0.0.6:1 name= user=redtier-sentinel
                """;

        assertThat(ClientFilters.ofApps(clients, "10.0.0.1"))
                .containsExactly(List.of("USER", "redtier-app.client"), List.of("USER", "reports"));
    }

    @Test
    void withoutAuthenticationSparesTheSentinelsTheOperatorAndThePod() {
        String clients = """
                id=1 addr=[fd00::11]:1 name=worker user=default
                id=2 addr=[fd00::1]:2 name= user=default
                id=3 addr=[fd00::3]:1 name=sentinel-0a1b2c3d-cmd user=default
                id=4 addr=[fd00::4]:1 name=redtier-operator user=default
                """;

        assertThat(ClientFilters.ofApps(clients, "fd00::1")).containsExactly(List.of("ID", "1"));
    }
}
