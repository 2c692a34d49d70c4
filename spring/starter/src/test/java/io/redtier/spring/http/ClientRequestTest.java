package io.redtier.spring.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.Network;
import io.redtier.runtime.policy.UntrustedProxies;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClientRequestTest {

    @Test
    void limitsSeeTheForwardedAddressesApartFromTrustedProxies() {
        Map<String, List<String>> headers =
                Map.of("X-Forwarded-For", List.of("203.0.113.7", "10.0.0.1"), "X-Real-IP", List.of("172.16.0.2"));
        ClientRequest request = new ClientRequest(
                "GET", "/", null, "172.16.0.1", null, false, name -> headers.getOrDefault(name, List.of()));

        assertThat(request.attributes(List.of(Network.parse("172.16.0.0/12")), new UntrustedProxies(System::nanoTime))
                        .forwardedAddresses())
                .containsExactlyInAnyOrder("203.0.113.7", "10.0.0.1");
    }
}
