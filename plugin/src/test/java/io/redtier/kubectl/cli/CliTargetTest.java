package io.redtier.kubectl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.redtier.kubectl.cli.CliTarget.Role;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class CliTargetTest {

    private static JsonNode cluster(String spec, String status) throws IOException {
        return new YAMLMapper().readTree("{metadata: {name: s}, spec: {%s}, status: {%s}}".formatted(spec, status));
    }

    @Test
    void selectsAReadyPrimaryUnlessAShardIsGiven() throws IOException {
        JsonNode cluster = cluster("mode: Cluster", """
                nodes: [{pod: s-0, shard: 0, role: Primary}, {pod: s-1, shard: 1, role: Replica, ready: true},
                  {pod: s-4, shard: 1, role: Primary, ready: true}, {pod: s-2, shard: 2, role: Replica}]""");

        assertThat(CliTarget.primary(cluster, null).pod()).isEqualTo("s-4");
        assertThat(CliTarget.primary(cluster, 0).pod()).isEqualTo("s-0");
        assertThatThrownBy(() -> CliTarget.primary(cluster, 2)).hasMessageContainingAll("has no primary", "--pod");
        assertThatThrownBy(() -> CliTarget.primary(cluster, 3)).hasMessageContaining("use 0 to 2");
    }

    @Test
    void thePrimaryOfACopyMayBeAReplicaOfItsSource() throws IOException {
        assertThat(CliTarget.primary(cluster("mode: Sentinel", "currentPrimary: s-1"), null))
                .isEqualTo(new CliTarget("s-1", Role.PRIMARY));
        assertThat(CliTarget.primary(cluster("mode: Sentinel, source: {}", "currentPrimary: s-1"), null))
                .isEqualTo(new CliTarget("s-1", Role.ANY));
    }

    @Test
    void thePrimaryOfAPromotedCopyMustBeAPrimary() throws IOException {
        JsonNode cluster = cluster("mode: Sentinel, source: {}", "currentPrimary: s-1, source: {promotedAt: then}");

        assertThat(CliTarget.primary(cluster, null).role()).isEqualTo(Role.PRIMARY);
    }

    @Test
    void rejectsWhatTheRedisClusterLacks() throws IOException {
        JsonNode cluster = cluster("mode: Standalone", "");

        assertThatThrownBy(() -> CliTarget.primary(cluster, 0)).hasMessageContaining("omit --shard");
        assertThatThrownBy(() -> CliTarget.sentinel(cluster, List.of())).hasMessageContaining("omit --sentinel");
        assertThatThrownBy(() -> CliTarget.named(cluster, List.of(), "x")).hasMessageContaining("no pod 'x'");
    }
}
