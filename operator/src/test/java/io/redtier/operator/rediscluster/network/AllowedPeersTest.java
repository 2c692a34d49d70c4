package io.redtier.operator.rediscluster.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.resources.ClientNetworkPolicy;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AllowedPeersTest {

    private final NetworkPolicy wanted = ClientNetworkPolicy.desired(Specs.sentinel(), Optional.of("redtier-system"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ports: [{port: 9121}]                 | true
            ports: [{port: 6379, protocol: UDP}]  | true
            ports: [{port: 6379}]                 | false
            ports: [{port: 26379}]                | false
            ports: [{port: 6000, endPort: 7000}]  | false
            ports: [{port: redis}]                | false
            from: [{namespaceSelector: {}}]       | false
            """)
    void anAddedRuleMattersOnlyIfItOpensRedis(String rule, boolean matches) {
        NetworkPolicy actual = Serialization.clone(wanted);
        actual.getSpec().getIngress().add(Serialization.unmarshal(rule, NetworkPolicyIngressRule.class));

        assertThat(AllowedPeers.match(actual, wanted)).isEqualTo(matches);
    }
}
