package io.redtier.runtime.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.Network;
import io.redtier.runtime.testing.TokenPolicies;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A limit's networks match every address that the client of a forwarded request may have. */
class ForwardedClientsTest {
    private static final String OUTSIDE_THE_OFFICE = "'when': {'notClientCidrs': ['10.0.0.0/8', 'fd00::/8']}";
    private static final String CLOSED = ", 'rate': {'limit': 0, 'window': '1m'}";
    private static final List<Network> TRUSTED = List.of(Network.parse("172.16.0.0/12"), Network.parse("10.9.0.0/16"));

    /** @param lines header lines, separated by {@code &} */
    private static boolean applies(String limit, String peer, String lines) {
        Function<String, List<String>> headers = name -> Stream.of(lines.split(" & ", -1))
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1))
                .toList();
        InetAddress address = Network.address(peer).orElseThrow();
        RequestAttributes request = RequestAttributes.builder()
                .method("GET")
                .path("/")
                .clientIp(Network.client(address, headers.apply("X-Forwarded-For"), TRUSTED)
                        .getHostAddress())
                .fromTrustedProxy(TRUSTED.stream().anyMatch(network -> network.contains(address)))
                .forwardingHeaders(headers, TRUSTED)
                .build()
                .onlyLimits(any -> true);
        String entry = "'key': [{'from': 'ClientIp'}], " + limit;
        return !LimitPreview.of(TokenPolicies.document("redis:1", Map.of("limit", entry)), request)
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.0.0.1    | X-Forwarded-For: 203.0.113.7
            10.0.0.1    | X-Forwarded-For: 10.1.1.1, 203.0.113.7
            10.0.0.1    | X-Forwarded-For: 203.0.113.7, 10.1.1.1
            10.0.0.1    | X-Forwarded-For: 10.1.1.1 & X-Forwarded-For: 203.0.113.7 & X-Forwarded-For: 10.1.1.2
            10.0.0.1    | X-Forwarded-For: [2001:db8::1]:443
            10.0.0.1    | X-Forwarded-For: unknown
            10.0.0.1    | X-Forwarded-For: 172.16.0.9
            10.0.0.1    | X-Real-IP: 203.0.113.7 & X-Forwarded-For: 10.1.1.1
            10.0.0.1    | Forwarded: proto=https;For="203.0.113.7:80" & X-Real-IP: 10.1.1.1
            10.0.0.1    | Forwarded: for=10.1.1.1;host=", for=203.0.113.7
            10.0.0.1    | Forwarded: for=_hidden
            203.0.113.7 | X-Forwarded-For: 10.1.1.1 & X-Real-IP: 10.1.1.1 & Forwarded: for=10.1.1.1
            172.16.0.1  | X-Forwarded-For: 203.0.113.7, 10.0.0.1
            10.9.0.1    | X-Forwarded-For: unknown
            10.9.0.1    | X-Real-IP: 203.0.113.7
            """)
    void oneUnlistedAddressEndsTheExemption(String peer, String headers) {
        assertThat(applies(OUTSIDE_THE_OFFICE, peer, headers)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.0.0.1   | Accept: */*
            10.0.0.1   | X-Forwarded-For:
            10.0.0.1   | X-Forwarded-For: ,10.1.1.1:5000, [fd00::1]:443 & X-Forwarded-For: fd00::2, ::ffff:10.1.1.2
            10.0.0.1   | X-Forwarded-For: 64:ff9b::10.1.1.1
            10.0.0.1   | X-Real-IP: 10.1.1.1 & Forwarded: for="[fd00::1]:80";by=203.0.113.1, proto=https
            172.16.0.1 | X-Forwarded-For: 10.1.1.1, 172.16.0.2 & X-Real-IP: 172.16.0.2
            """)
    void listedAddressesAndTrustedProxiesAreExempt(String peer, String headers) {
        assertThat(applies(OUTSIDE_THE_OFFICE, peer, headers)).isFalse();
    }

    @Test
    void aLongHeaderHidesNoAddress() {
        String many = "10.1.1.1, ".repeat(100);
        String blocked = "'when': {'clientCidrs': ['203.0.113.0/24']}" + CLOSED;

        assertThat(applies(OUTSIDE_THE_OFFICE, "10.0.0.1", "X-Forwarded-For: 203.0.113.7, " + many))
                .isTrue();
        assertThat(applies(blocked, "10.0.0.1", "X-Forwarded-For: " + many + "203.0.113.7"))
                .isTrue();
    }

    @Test
    void aForwardedAddressCanBeBlockedButCannotUseTheCounterOfANetwork() {
        String partners = "'when': {'clientCidrs': ['203.0.113.0/24']}";

        assertThat(applies(partners + CLOSED, "10.0.0.1", "X-Forwarded-For: 203.0.113.7"))
                .isTrue();
        assertThat(applies(partners + CLOSED, "10.0.0.1", "X-Forwarded-For: 198.51.100.7, unknown"))
                .isFalse();
        assertThat(applies(partners, "198.51.100.7", "X-Forwarded-For: 203.0.113.7"))
                .isFalse();
    }
}
