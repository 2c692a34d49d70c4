package io.redtier.operator.rediscluster.effectivespec;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.fleet.FleetRollouts;
import io.redtier.operator.rediscluster.maintenance.MaintenanceWindow;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import java.time.Clock;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MinorUpgradeStepTest {

    /** Version 0.3.0 wrote the status without a server. */
    @ParameterizedTest
    @CsvSource({"null, null, 8.1.3", "Redis, null, 8.1.3", "Valkey, null,", "Valkey, Valkey, 8.1.3", "null, Valkey,"})
    void anAutomaticUpgradeAppliesOnlyToItsServer(String specified, String upgraded, String version) {
        RedisCluster cluster = Serialization.unmarshal("""
                spec: {server: %s, version: "8.0"}
                status: {update: {server: %s, from: "8.0", version: 8.1.3, phase: Done}}
                """.formatted(specified, upgraded), RedisCluster.class);

        assertThat(MinorUpgradeStep.version(cluster).orElse(null)).isEqualTo(version);
    }

    @Test
    void reportsThatACustomImageIsNotUpgraded() {
        RedisCluster cluster = Serialization.unmarshal("""
                spec:
                  image: valkey/valkey:8.0
                  maintenanceWindow: {start: "0 5 * * 0", autoMinorUpgrade: true}
                """, RedisCluster.class);

        MinorUpgradeStep.Report report = new MinorUpgradeStep(
                        Clock.systemUTC(), Optional.empty(), new FleetRollouts(new ClusterMemory(), 3, ""))
                .apply(cluster, Optional.empty(), null, MaintenanceWindow.ALWAYS, null);

        assertThat(report.condition().orElseThrow().reason()).isEqualTo("CustomImage");
    }
}
