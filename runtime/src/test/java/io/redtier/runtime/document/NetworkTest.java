package io.redtier.runtime.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NetworkTest {

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/8, 10.255.0.1, true",
        "10.0.0.0/8, 11.0.0.1, false",
        "10.0.0.0/9, 10.127.255.255, true",
        "10.0.0.0/9, 10.128.0.0, false",
        "192.0.2.7, 192.0.2.7, true",
        "192.0.2.7, 192.0.2.6, false",
        "0.0.0.0/0, 203.0.113.9, true",
        "0.0.0.0/0, ::1, false",
        "fd00::/8, fd12::1, true",
        "2001:db8::/33, 2001:db8:8000::, false",
        "fe80::/10, fe80::1%eth0, true",
        "::ffff:10.0.0.1, 10.0.0.1, true"
    })
    void holdsAddresses(String network, String address, boolean holds) {
        assertThat(Network.parse(network).contains(Network.address(address).orElseThrow()))
                .isEqualTo(holds);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "10.0.0.0/33",
                "10.0.0.0/-1",
                "10.0.0.0/x",
                "300.0.0.1",
                "10.0/8",
                "example.com",
                "abc",
                ".:1",
                "::/129",
                "1:2",
                ":"
            })
    void whatIsNoneIsRefusedWithoutAskingDns(String text) {
        assertThatThrownBy(() -> Network.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("\"" + text + "\" is not a valid CIDR block; use");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "10.0.0.1 |                              | 10.0.0.1",
                "10.0.0.1 | 198.51.100.7                 | 198.51.100.7",
                "10.0.0.1 | 198.51.100.7, 10.1.1.1       | 198.51.100.7",
                "10.0.0.1 | 1.2.3.4, 198.51.100.7        | 198.51.100.7",
                "10.0.0.1 | 1.2.3.4,198.51.100.7,10.0.0.2| 198.51.100.7",
                "10.0.0.1 | 10.0.0.3                     | 10.0.0.3",
                "10.0.0.1 | 198.51.100.7:4711            | 198.51.100.7",
                "10.0.0.1 | [2001:db8::1]:4711           | 2001:db8:0:0:0:0:0:1",
                "10.0.0.1 | 2001:db8::1                  | 2001:db8:0:0:0:0:0:1",
                "10.0.0.1 | 198.51.100.7, unknown        | 10.0.0.1",
                "10.0.0.1 | ,                            | 10.0.0.1",
                "192.0.2.9| 198.51.100.7                 | 192.0.2.9",
            })
    void aClientIsTheNearestThatIsNoTrustedProxy(String peer, String forwarded, String client) {
        assertThat(client(peer, forwarded == null ? List.of() : List.of(forwarded)))
                .isEqualTo(client);
    }

    @Test
    void severalHeadersAreReadFromTheLast() {
        assertThat(client("10.0.0.1", List.of("1.2.3.4", "198.51.100.7", "10.0.0.9")))
                .isEqualTo("198.51.100.7");
    }

    @Test
    void anEndlessChainOfProxiesIsNotFollowed() {
        assertThat(client("10.0.0.1", List.of("1.2.3.4," + "10.0.0.2,".repeat(100_000) + "10.0.0.2")))
                .isEqualTo("10.0.0.2");
    }

    private static String client(String peer, List<String> forwarded) {
        return Network.client(Network.address(peer).orElseThrow(), forwarded, List.of(Network.parse("10.0.0.0/8")))
                .getHostAddress();
    }
}
