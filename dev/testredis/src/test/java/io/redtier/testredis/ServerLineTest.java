package io.redtier.testredis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ServerLineTest {

    /** Otherwise, the tests of such a module would be skipped as if the servers were missing. */
    @Test
    void aNestedModuleFindsTheFetchedServers() {
        Path state = Path.of(System.getenv().getOrDefault("REDTIER_STATE", "../../.redtier"));

        assertThat(ServerLine.searchModule())
                .startsWithRaw(state.toAbsolutePath().normalize());
    }
}
