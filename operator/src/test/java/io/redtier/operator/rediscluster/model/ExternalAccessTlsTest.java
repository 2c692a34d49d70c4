package io.redtier.operator.rediscluster.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.operator.SecretData;
import io.redtier.operator.rediscluster.ReconciliationContext;
import io.redtier.operator.rediscluster.Specs;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which objects and statuses show that external access without {@code spec.tls} is not new. */
class ExternalAccessTlsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                                               | {}                               |                   | false | REQUIRED
                                               | {}                               | False TlsRequired | false | REQUIRED
                                               | {}                               | False NoAddress   | false | REQUIRED
                                               | {tls: {enabled: true}}           |                   | true  | REQUIRED
            v1 Service deleted                 | {}                               |                   | false | REQUIRED
            v1 Service foreign                 | {}                               |                   | false | REQUIRED
            v1 Service                         | {}                               |                   | false | AS_SPECIFIED
            v1 Service                         | {}                               | False TlsRequired | false | AS_SPECIFIED
            v1 Secret                          | {}                               |                   | false | AS_SPECIFIED
            apps/v1 Deployment                 | {tls: {enabled: false}}          |                   | false | AS_SPECIFIED
            networking.k8s.io/v1 NetworkPolicy | {}                               | False NoAddress   | false | AS_SPECIFIED
                                               | {}                               | True Reachable    | false | AS_SPECIFIED
                                               | {endpoints: {external: "a:6379"}} | False NotReady   | false | AS_SPECIFIED
            v1 Service                         | {tls: {enabled: true}}           | True Reachable    | true  | KEPT
            v1 Secret                          | {}                               |                   | true  | KEPT
            v1 Service                         | {tls: {enabled: false}}          | False TlsPending  | false | WITHHELD
            v1 Service                         | {}                               | False TlsRemoved  | false | WITHHELD
            v1 Secret encrypted                | {}                               |                   | false | WITHHELD
            apps/v1 Deployment                 | {}                               | True TlsRemoved   | false | WITHHELD
            """)
    void decidesFromObjectsAndStatus(
            String object, String status, String condition, boolean redisUsesTls, ExternalAccessTls expected) {
        RedisCluster cluster = Specs.external();
        cluster.setStatus(Serialization.unmarshal("---\n" + status, RedisClusterStatus.class));
        if (condition != null) {
            String[] words = condition.split(" ", -1);
            cluster.getStatus()
                    .setConditions(List.of(new Condition(null, "", 1L, words[1], words[0], "ExternallyReachable")));
        }
        HasMetadata[] objects = object == null ? new HasMetadata[0] : new HasMetadata[] {object(object, cluster)};
        assertThat(ExternalAccessTls.of(cluster, redisUsesTls, ReconciliationContext.with(cluster, objects)))
                .as("with spec.tls")
                .isEqualTo(ExternalAccessTls.AS_SPECIFIED);

        cluster.getSpec().setTls(null);

        assertThat(ExternalAccessTls.of(cluster, redisUsesTls, ReconciliationContext.with(cluster, objects)))
                .isEqualTo(expected);
    }

    private static HasMetadata object(String description, RedisCluster cluster) {
        String[] words = description.split(" ", -1);
        HasMetadata object = new KubernetesSerialization()
                .unmarshal("apiVersion: %s\nkind: %s\nmetadata: {name: shop-external}".formatted(words[0], words[1]));
        object.getMetadata().setNamespace(cluster.getMetadata().getNamespace());
        if (!description.endsWith("foreign")) {
            object.addOwnerReference(cluster);
        }
        if (description.endsWith("deleted")) {
            object.getMetadata().setDeletionTimestamp("2027-01-01T00:00:00Z");
        }
        if (object instanceof Secret secret) {
            secret.setData(Map.of("tls", SecretData.encode(String.valueOf(description.endsWith("encrypted")))));
        }
        return object;
    }
}
