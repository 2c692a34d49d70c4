package io.redtier.runtime.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.Network;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class UntrustedProxiesTest {
    private final AtomicLong time = new AtomicLong();
    private final UntrustedProxies proxies = new UntrustedProxies(time::get);

    @Test
    void detectsAProxyByItsSeveralClients() {
        proxies.saw("10.0.0.1", List.of("198.51.100.7"));
        proxies.saw("10.0.0.1", List.of("forged, 198.51.100.7"));
        assertThat(proxies.addresses()).as("one client, which is counted well").isEmpty();
        proxies.saw("10.0.0.2", List.of("198.51.100.8"));
        proxies.saw("10.0.0.1", List.of("198.51.100.7", "198.51.100.8"));
        assertThat(proxies.addresses()).containsExactly("10.0.0.1");
    }

    @Test
    void recordsOnlyPeersWhoseClientsShareAnAddress() {
        for (String hop : List.of("198.51.100.7", "198.51.100.8")) {
            assertThat(client("10.0.0.1", hop)).isEqualTo(hop);
            assertThat(client("192.0.2.1", hop)).isEqualTo("192.0.2.1");
            assertThat(client("192.0.2.2", "192.0.2.2:4711, " + hop))
                    .as("the server has already evaluated the header")
                    .isEqualTo("192.0.2.2");
            assertThat(client("192.0.2.3")).isEqualTo("192.0.2.3");
        }
        assertThat(proxies.addresses()).containsExactly("192.0.2.1");
    }

    private String client(String peer, String... forwarded) {
        List<Network> trusted = List.of(Network.parse("10.0.0.0/8"));
        return proxies.clientOf(Network.address(peer).orElseThrow(), List.of(forwarded), trusted)
                .getHostAddress();
    }

    @Test
    void forgetsAProxyAfterAnHour() {
        proxies.saw("10.0.0.1", List.of("a"));
        proxies.saw("10.0.0.1", List.of("b"));
        time.addAndGet(Duration.ofMinutes(50).toNanos());
        proxies.saw("10.0.0.1", List.of("c"));
        time.addAndGet(Duration.ofMinutes(50).toNanos());
        assertThat(proxies.addresses()).containsExactly("10.0.0.1");
        time.addAndGet(Duration.ofMinutes(11).toNanos());
        assertThat(proxies.addresses()).isEmpty();
    }

    @Test
    void remembersAndNamesAFew() {
        for (int i = 0; i < 10_000; i++) {
            proxies.saw("peer " + i, List.of("a"));
            proxies.saw("peer " + i, List.of("b"));
        }
        assertThat(proxies.addresses()).containsExactly("peer 0", "peer 1", "peer 10");
    }
}
