package io.redtier.sidecar.ratelimit;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.Network;
import io.redtier.runtime.policy.UntrustedProxies;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class ClientAddressTest {
    private static final List<Network> TRUSTED = List.of(Network.parse("10.0.0.0/8"));

    @Test
    void isTheNearestThatIsNoTrustedProxy() {
        ClientAddress addresses = new ClientAddress(TRUSTED, new UntrustedProxies(System::nanoTime));
        assertThat(addresses.of("10.0.0.1", List.of("1.2.3.4, 198.51.100.7"))).isEqualTo("198.51.100.7");
        assertThat(addresses.of("10.0.0.1", List.of())).isEqualTo("10.0.0.1");
        assertThat(addresses.of("192.0.2.9", List.of("198.51.100.7"))).isEqualTo("192.0.2.9");
    }

    @Property
    void forwardedForOfAnUntrustedPeerIsIgnored(@ForAll List<String> forwarded) {
        assertThat(of("192.0.2.9", forwarded, TRUSTED)).isEqualTo("192.0.2.9");
    }

    @Property
    void anyTextOfATrustedPeerGivesAnAddress(@ForAll List<String> forwarded) {
        assertThat(Network.address(of("10.0.0.1", forwarded, TRUSTED))).isPresent();
    }

    private static String of(String peer, List<String> forwarded, List<Network> trusted) {
        return new ClientAddress(trusted, new UntrustedProxies(System::nanoTime)).of(peer, forwarded);
    }
}
