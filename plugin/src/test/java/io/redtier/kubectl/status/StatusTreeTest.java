package io.redtier.kubectl.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.redtier.kubectl.text.Style;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class StatusTreeTest {

    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

    @Test
    void aHealthyOneShowsItsNodes() throws IOException {
        assertThat(draw("""
            metadata: {namespace: shop, name: shop}
            spec: {mode: Sentinel}
            status:
              phase: Ready
              version: 7.2.4
              nodes:
                - {pod: shop-0, role: Replica, ready: true, lagBytes: 0, version: 7.2.4}
                - {pod: shop-1, role: Primary, ready: true, lagBytes: 0, version: 7.2.4}
                - {pod: shop-10, role: Replica, ready: false, version: 7.0.1}
              conditions:
                - {type: Ready, status: "True", reason: Serving, message: all serve}
                - {type: Progressing, status: "False", reason: Settled, message: nothing}
                - {type: Degraded, status: "False", reason: AsExpected, message: nothing}
            """)).isEqualTo("""
                            shop/shop  Sentinel  Ready  7.2.4
                            ├─ shop-1   Primary  ready
                            ├─ shop-0   Replica  ready      in sync
                            └─ shop-10  Replica  not ready  not in sync  7.0.1
                            """);
    }

    @Test
    void showsTheLastAutomaticRecovery() throws IOException {
        String cluster = """
            metadata: {namespace: shop, name: shop}
            status:
              lastRecovery: {time: "2026-01-01T06:00:00Z", discards: the data on shop-2, %s}
            """;

        assertThat(draw(cluster.formatted("slots: 0-99")))
                .contains("recovery of slots 0-99 started at 2026-01-01T06:00:00Z");
        assertThat(draw(cluster.formatted("completionTime: '2026-01-01T06:00:03Z'")))
                .contains("recovery completed at 2026-01-01T06:00:03Z, giving up the data on shop-2");
    }

    @Test
    void shardsThePlanAndWhatWaitsForWhomAreBranches() throws IOException {
        assertThat(draw("""
            metadata: {namespace: shop, name: big}
            spec: {mode: Cluster}
            status:
              phase: Degraded
              nodes:
                - {pod: big-0, role: Primary, ready: true, shard: 0, slots: 0-8191}
                - {pod: big-2, role: Replica, ready: true, lagBytes: 3145728, shard: 0}
                - {pod: big-1, role: Primary, ready: true, shard: 1, slots: 8192-16383}
                - {pod: big-3, role: Unknown, ready: false}
              plan:
                - {step: Restart big-2, reason: it runs with an earlier template}
              pendingApprovals:
                - {id: 3f2a90c41d, reason: TwoHistories, allows: erase big-3; its 5 keys are lost then}
                - {id: 00000000aa, reason: TwoHistories, allows: give it slots}
              conditions:
                - {type: Ready, status: "True", reason: Serving, message: 2 primaries take writes}
                - {type: PodsSpread, status: "False", reason: OneNode, message: all on one machine}
                - type: Degraded
                  status: "True"
                  reason: TwoHistories
                  message: "big-3 has keys. To erase big-3; its 5 keys are lost then: kubectl annotate rdc big -n\\
                    \\ shop --overwrite redtier.io/approve=3f2a90c41d. To give it slots: kubectl annotate rdc big -n\\
                    \\ shop --overwrite redtier.io/approve=00000000aa"
              details: [{type: Degraded, message: a stored copy}]
            """)).isEqualTo("""
                            shop/big  Cluster  Degraded
                            ├─ shard 0  slots 0-8191
                            │  ├─ big-0  Primary  ready
                            │  └─ big-2  Replica  ready      3 MiB behind
                            ├─ shard 1  slots 8192-16383
                            │  └─ big-1  Primary  ready
                            ├─ not assigned to a shard
                            │  └─ big-3  Unknown  not ready
                            ├─ next
                            │  └─ Restart big-2: it runs with an earlier template
                            ├─ waits for you (TwoHistories): big-3 has keys
                            │  ├─ to erase big-3; its 5 keys are lost then:
                            │  │  └─ kubectl redtier approve big 3f2a90c41d -n shop
                            │  └─ to give it slots:
                            │     └─ kubectl redtier approve big 00000000aa -n shop
                            └─ warning (OneNode): all on one machine
                            """);
    }

    @Test
    void whatWaitsForTheMaintenanceWindowWaitsForNobodyElse() throws IOException {
        assertThat(draw("""
            metadata: {namespace: shop, name: shop}
            spec: {mode: Standalone}
            status:
              phase: Ready
              plan:
                - {step: Restart the pods of shop, reason: another image, deferred: true}
              conditions:
                - {type: Ready, status: "True", reason: Serving, message: all serve}
                - {type: ConfigurationApplied, status: "False", reason: MaintenancePending, message: part of it waits}
                - {type: AutoscalingActive, status: "False", reason: DryRun, message: 2 replicas}
                - {type: MaintenancePending, status: "True", reason: Waiting, message: the window opens on Sunday}
            """)).isEqualTo("""
                            shop/shop  Standalone  Ready
                            └─ waits for the maintenance window (Waiting): the window opens on Sunday
                            """);
        assertThat(draw("""
            metadata: {namespace: shop, name: shop}
            spec: {mode: Standalone}
            status:
              phase: Ready
              conditions:
                - {type: Ready, status: "True", reason: Serving, message: all serve}
                - {type: MaintenancePending, status: "False", reason: NothingWaits, message: the window opens on Sunday}
            """)).isEqualTo("shop/shop  Standalone  Ready\n");
    }

    @Test
    void oneThatNobodyHasLookedAtWaitsForAnOperator() throws IOException {
        assertThat(draw("{metadata: {namespace: shop, name: new}, spec: {mode: Standalone}}"))
                .startsWith(
                        "shop/new  Standalone  Unknown  not accepting writes\n└─ waits for the operator (NotObserved)");
    }

    @Test
    void aStandbyIsHealthyUntilItsReplicationIsInterrupted() throws IOException {
        String standby = """
            metadata: {namespace: shop, name: shop}
            spec: {mode: Standalone, source: {externalRedis: old}}
            status:
              phase: Progressing
              source: {externalRedis: old, phase: Copying, bytesCopied: 3145728, estimatedSecondsRemaining: 12}
              conditions:
                - {type: Ready, status: "False", reason: ReadOnly, message: follows old}
                - {type: Following, status: "False", reason: Copying, message: MESSAGE}
            """;
        String interrupted = standby.replace("phase: Copying", "phase: Interrupted")
                .replace("estimatedSecondsRemaining: 12", "lagSeconds: 90, lastInSyncAt: noon")
                .replace("reason: Copying", "reason: SourceUnreachable");

        assertThat(draw(standby)).isEqualTo("""
                shop/shop  Standalone  Progressing  read-only
                └─ source old  Copying  3 MiB copied  about 12 s remaining
                """);
        assertThat(ClusterSummary.of(YAML.readTree(standby)).isWell()).isTrue();
        assertThat(draw(interrupted)).isEqualTo("""
                shop/shop  Standalone  Progressing  not accepting writes
                ├─ source old  Interrupted  3 MiB copied  lag 90 s  last in sync at noon
                └─ waits for you (SourceUnreachable): MESSAGE
                """);
        assertThat(ClusterSummary.of(YAML.readTree(interrupted)).isWell()).isFalse();
    }

    private static String draw(String yaml) throws IOException {
        ClusterSummary cluster = ClusterSummary.of(YAML.readTree(yaml));
        return String.join("\n", StatusTree.of(cluster, new Style(false)).lines()) + "\n";
    }
}
