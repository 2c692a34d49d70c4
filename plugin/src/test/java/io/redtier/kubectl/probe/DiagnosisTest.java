package io.redtier.kubectl.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.httprules.routes.ProbeReport;
import io.redtier.runtime.document.Network;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiagnosisTest {

    private static InetAddress address(String text) {
        return text == null ? null : Network.address(text).orElseThrow();
    }

    private static ProbeResponse response(int status, String body, String local) {
        return new ProbeResponse(status, body, address(local), address("203.0.113.80"), Duration.ZERO);
    }

    private static ProbeReport report(String path, String client, List<String> hops, boolean proxy) {
        return new ProbeReport("shop.test", path, hops, client, proxy, true, List.of("shop/edge"), List.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | ''                                                            | not configured
            401 | <html>                                                        | pass credentials
            302 | ''                                                            | use the final URL
            503 | {"probe": 1}                                                  | cannot reach the rate limit service
            500 | {"type": "urn:redtier:problem:invalid-check", "detail": "no"} | is invalid: no
            429 | {"probe": {}}                                                 | rejected without a report
            """)
    void namesWhyNoReportArrived(int status, String body, String cause) {
        ProbeResponse response = response(status, body, "10.0.0.2");

        assertThat(response.report()).isEmpty();
        assertThat(Diagnosis.notArrived(response).line()).startsWith("FAILED").contains(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.0.0.2     |              | 10.0.0.2                 | false | OK      | is this computer
            10.0.0.2     | 198.51.100.7 | 198.51.100.7             | false | OK      | is this computer
            10.0.0.2     |              | 198.51.100.7             | false | UNKNOWN | --client
            10.0.0.2     | 198.51.100.7 | 198.51.100.9             | false | FAILED  | is a proxy
            10.0.0.2     |              | 198.51.100.7 203.0.113.9 | false | FAILED  | is a proxy
            10.0.0.2     |              | 203.0.113.80             | false | FAILED  | is a proxy
            10.0.0.2     |              | 10.8.0.1                 | false | FAILED  | externalTrafficPolicy
            198.51.100.7 |              | 198.51.100.9             | false | FAILED  | is a proxy
            10.0.0.2     |              | 10.8.0.1                 | true  | FAILED  | make the gateway trust
            """)
    void tellsAProxysAddressFromThisComputers(
            String local, String expected, String forwarded, boolean trusted, String result, String text) {
        List<String> hops = List.of(forwarded.split(" ", -1));
        ProbeReport report = report("/", hops.get(hops.size() - 1), hops, trusted);

        assertThat(Diagnosis.address(report, response(429, "", local), address(expected))
                        .line())
                .startsWith(result)
                .contains(text);
    }

    @ParameterizedTest
    @CsvSource({
        "/, 10.0.0.2, OK, neither",
        "/, 192.0.2.64, FAILED, choose the address",
        "/redtier-forged, 10.0.0.2, FAILED, choose the host or path"
    })
    void detectsForgedHeadersThatTakeEffect(String path, String client, String result, String text) {
        String body = new JsonObject()
                .put(ProbeReport.MEMBER, JsonObject.mapFrom(report(path, client, List.of(), false)))
                .encode();

        assertThat(Diagnosis.forgery(report("/", "10.0.0.2", List.of(), false), response(429, body, "10.0.0.2"))
                        .line())
                .startsWith(result)
                .contains(text);
    }

    @Test
    void aRouteOfAnotherPolicyIsAFailure() {
        assertThat(Diagnosis.limits(report("/", "10.0.0.2", List.of(), false), "shop/edge-2")
                        .line())
                .startsWith("FAILED");
    }

    @Test
    void rejectsMalformedOptionsWithoutQuotingThem() {
        for (String url : List.of("shop.test", "ftp://shop.test", "http://ann:secret@shop.test", "http://a b")) {
            assertThatThrownBy(() -> ProbeTarget.parse(url, null, null, List.of()))
                    .hasMessageContaining("needs an HTTP or HTTPS URL")
                    .hasMessageNotContaining("secret");
        }
        assertThatThrownBy(() -> ProbeTarget.parse("http://shop.test", null, null, List.of("Bearer secret")))
                .hasMessageNotContaining("secret");
    }
}
