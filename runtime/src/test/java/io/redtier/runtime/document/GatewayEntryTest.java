package io.redtier.runtime.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.contract.GatewayCalls;
import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.document.RouteEntry.Match;
import io.redtier.runtime.document.RouteEntry.MatchType;
import io.redtier.runtime.document.RouteEntry.ValueMatch;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GatewayEntryTest {
    private static final GatewayEntry GATEWAY = new GatewayEntry(
            Map.of("shop/edge", new GatewayEntry.Policy(List.of(Network.parse("10.0.0.0/8")), true)),
            List.of(new RouteEntry(
                    "HTTPRoute/shop",
                    "Gateway/shop/public",
                    List.of("*.example.com"),
                    List.of(new Match(
                            MatchType.Exact,
                            "/api",
                            "POST",
                            List.of(new ValueMatch("X-Canary", MatchType.Regex, "y.*")),
                            List.of(new ValueMatch("v", MatchType.Exact, "2")))),
                    List.of("shop/edge"))));

    private static PolicyDocument withQualifiedLimit() throws Exception {
        PolicyDocument example = PolicyDocuments.read(PolicyDocumentsTest.example());
        return PolicyDocument.of(
                example.workload(),
                example.clusters(),
                Map.of(),
                Map.of(),
                Map.of(
                        GatewayEntry.qualifiedLimit("shop/edge", "per-user"),
                        example.limits().get("per-user")));
    }

    @Test
    void routesAndQualifiedLimitsAreReadAsWritten() throws Exception {
        PolicyDocument document = withQualifiedLimit().withGateway(GATEWAY).withGeneration(7);

        PolicyDocument read = PolicyDocuments.read(PolicyDocuments.write(document));

        assertThat(read).isEqualTo(document);
        assertThat(read.gateway()).isEqualTo(GATEWAY);
        assertThat(read.limits()).containsOnlyKeys("edge/per-user");
        assertThat(read.revision()).isNotEqualTo(withQualifiedLimit().revision());
    }

    @Test
    void qualifiedLimitNamesAreInvalidWithoutRoutes() {
        assertThatThrownBy(() -> PolicyDocuments.write(withQualifiedLimit()))
                .hasMessageContaining("is not a valid name");
    }

    @Test
    void documentsAndReportsOfWorkloadsDoNotChange() throws Exception {
        byte[] written = PolicyDocuments.write(PolicyDocuments.read(PolicyDocumentsTest.example()));
        InstanceReport previous = InstanceReport.read("{\"instance\":\"a\",\"generation\":1,\"revision\":\"r\"}")
                .orElseThrow();

        assertThat(new String(written, StandardCharsets.UTF_8)).doesNotContain("gateway");
        assertThat(previous.gateway()).isNull();
        assertThat(previous.write()).doesNotContain("gateway");
    }

    @Test
    void readsTheCallsOfAServiceThatDoesNotCountUnknownHosts() {
        String report = "{\"instance\":\"a\",\"revision\":\"r\",\"gateway\":{\"calls\":3,\"unmatched\":1}}";

        assertThat(InstanceReport.read(report).orElseThrow().gateway())
                .isEqualTo(new GatewayCalls(3, 1, null, null, null));
    }
}
