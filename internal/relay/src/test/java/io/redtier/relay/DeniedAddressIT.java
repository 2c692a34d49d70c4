package io.redtier.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.relay.api.RelayConfig;
import io.redtier.relay.api.RelayStatus.Reason;
import io.redtier.runtime.contract.AddressRule;
import io.redtier.testredis.RedisNode;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeniedAddressIT extends RelayFixture {

    @Test
    void doesNotConnectToASourceThatTheAddressRuleDenies() throws IOException {
        RedisNode primary = redis();
        source = standalone(primary, null);
        writeConfig();
        Relay relay = Relay.start(Map.of(
                RelayConfig.VARIABLE,
                directory.resolve("relay.json").toString(),
                "REDTIER_LISTEN_HOST",
                host,
                AddressRule.VARIABLE,
                "!" + primary.host));

        try (relay) {
            await().untilAsserted(() -> assertThat(
                            awaitProblem(0, Reason.SourceUnreachable).message())
                    .contains(primary.host + " is not an allowed address"));
        }
    }
}
