package io.redtier.kubectl.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.kubectl.command.Program.Result;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the command changes and prints. {@link RealRollbackIT} shows why a real API server needs it. */
class PrepareRollbackMockTest extends CommandFixture {

    private static List<ManagedFieldsEntry> managers() {
        return client().resources(RedisCluster.class)
                .inNamespace("default")
                .withName("shop")
                .get()
                .getMetadata()
                .getManagedFields();
    }

    @Test
    void movesEntriesOfV1ToTheStorageVersionAndKeepsTheirFields() {
        client().genericKubernetesResources("redtier.io/v1", "RedisCluster")
                .resource(read("""
                        apiVersion: redtier.io/v1
                        kind: RedisCluster
                        metadata: {name: shop, namespace: default, labels: {team: a}}
                        """, GenericKubernetesResource.class))
                .fieldManager("gitops")
                .serverSideApply();
        List<ManagedFieldsEntry> before = managers();
        assertThat(before).extracting(ManagedFieldsEntry::getApiVersion).contains("redtier.io/v1");

        Result result = kubectl.run("prepare-rollback", "-A");

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.out()).contains("RedisCluster default/shop prepared", "Objects changed: 1.");
        assertThat(result.err()).contains("default/shop was last applied as redtier.io/v1");
        assertThat(managers())
                .extracting(
                        ManagedFieldsEntry::getManager,
                        ManagedFieldsEntry::getApiVersion,
                        ManagedFieldsEntry::getFieldsV1)
                .containsExactlyInAnyOrderElementsOf(before.stream()
                        .map(entry -> tuple(entry.getManager(), "redtier.io/v1alpha1", entry.getFieldsV1()))
                        .toList());
    }
}
