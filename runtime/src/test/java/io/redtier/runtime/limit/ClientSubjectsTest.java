package io.redtier.runtime.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.testing.TokenPolicies;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One credential or client has one subject, however it is written. */
class ClientSubjectsTest {
    private static final String BY_ADDRESS = "'key': [{'from': 'ClientIp'}]";

    private static List<String> subjects(String limit, RequestAttributes.Builder request) {
        return LimitPreview.of(
                        TokenPolicies.document("redis:1", Map.of("limit", limit)),
                        request.method("GET").path("/").build())
                .stream()
                .map(LimitPreview::subject)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Authorization | Bearer aBc           | Bearer aBc
            authorization | bEARER aBc           | Bearer aBc
            Authorization | Bearer    aBc        | Bearer aBc
            Authorization | bearer\taBc          | Bearer aBc
            Authorization | dpop aBc             | DPoP aBc
            Authorization | APIKEY aBc           | ApiKey aBc
            Authorization | mYsCHEME  aBc        | Myscheme aBc
            Authorization | Basic YTpiYw==       | Basic YTpiYw==
            Authorization | basic YTpiYx         | Basic YTpiYw==
            Authorization | bearerAbc            | bearerAbc
            X-Key         | BEARER  aBc          | Bearer aBc
            X-Key         | aNN  Smith           | aNN  Smith
            """)
    void aCredentialIsCountedInItsUsualSpelling(String header, String sent, String usual) {
        String key = "'key': [{'from': 'Header', 'name': '" + header + "', 'secret': %s}]";
        RequestAttributes.Builder request = RequestAttributes.builder().header(header, sent);

        assertThat(subjects(key.formatted(false), request)).containsExactly(usual);
        assertThat(subjects(key.formatted(true), request)).containsExactly(SecretValues.hash(usual));
    }

    @Test
    void aConditionOnACredentialMatchesEverySpelling() {
        String limit = BY_ADDRESS + ", 'when': {'headers': [{'name': 'Authorization', 'value': 'bearer trial'}]}";

        assertThat(subjects(limit, RequestAttributes.builder().header("Authorization", "BEARER  trial")))
                .hasSize(1);
        assertThat(subjects(limit, RequestAttributes.builder().header("Authorization", "bearer TRIAL")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "64:ff9b::203.0.113.7, 203.0.113.7",
        "64:FF9B:0:0:0:0:cb00:7108, 203.0.113.8",
        "64:ff9b::1:cb00:7107, 64:ff9b:0:0::/64",
        "2001:db8::203.0.113.7, 2001:db8:0:0::/64"
    })
    void aClientBehindNat64IsCountedByItsIpv4Address(String address, String subject) {
        assertThat(subjects(BY_ADDRESS, RequestAttributes.builder().clientIp(address)))
                .containsExactly(subject);
    }

    @ParameterizedTest
    @CsvSource({"203.0.113.0/24, 1", "64:ff9b::/96, 1", "198.51.100.0/24, 0"})
    void aClientBehindNat64IsInTheNetworksOfBothAddresses(String network, int limits) {
        String limit = BY_ADDRESS + ", 'when': {'clientCidrs': ['" + network + "']}";

        assertThat(subjects(limit, RequestAttributes.builder().clientIp("64:ff9b::203.0.113.7")))
                .hasSize(limits);
    }
}
