package io.redtier.kubectl.gateway;

import static io.redtier.kubectl.gateway.Printed.examples;
import static io.redtier.kubectl.gateway.Printed.existing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.kubectl.kube.PluginFailure;
import org.junit.jupiter.api.Test;

class ClusterDomainWiringTest {

    private final EdgePolicy policy = EdgePolicy.plain("shop");

    @Test
    void fullyQualifiedNamesUseTheDomainThatTheOperatorReports() {
        GatewayPolicy read = inDomain("example.internal");

        assertThat(istioService(read)).isEqualTo("redtier-ratelimit.shop.svc.example.internal");
        assertThat(istioService(read.withAddress(new ServiceAddress("other.shop.svc", 80))))
                .isEqualTo("other.shop.svc.example.internal");
    }

    @Test
    void aMalformedDomainIsNeverPrinted() {
        assertThatThrownBy(() -> istioService(inDomain("example; return 200")))
                .isInstanceOf(PluginFailure.class)
                .hasMessageContaining("status.gateway.clusterDomain");
    }

    private GatewayPolicy inDomain(String domain) {
        return policy.read(policy.yaml().replace("clusterDomain: cluster.local", "clusterDomain: '" + domain + "'"));
    }

    private static String istioService(GatewayPolicy policy) {
        return examples(IstioWiring.of(policy, existing(), false))
                .at("/extensionProviders/0/envoyExtAuthzHttp/service")
                .asText();
    }
}
