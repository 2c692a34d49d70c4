package io.redtier.operator.migration.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.migration.audit.NodeReading;
import io.redtier.operator.migration.audit.ServerSettings;
import io.redtier.operator.rediscluster.plan.NodeView;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Each audit stands for a new operator process, which has only the record. */
class CopyAuditTest {

    private static final long MIB = 1 << 20;

    /** As version 0.3.0 stores it. */
    private static final SourceRecord PREVIOUS =
            new SourceRecord(Map.of("started-at", "2026-12-26T10:00:00Z", "relay-address", "10.96.0.9"));

    private static final ServerSettings DURABLE = settings("noeviction", "yes");

    private final RedisCluster cluster = Serialization.unmarshal(
            "---\n{apiVersion: redtier.io/v1alpha1, kind: RedisCluster,"
                    + " metadata: {name: shop, namespace: shop, uid: one}, spec: {mode: Standalone}}",
            RedisCluster.class);
    private String podStatus = "{}";

    @Test
    void aHealthyCopyOfThePreviousVersionIsNotBlocked() {
        CopyAudit audit = audit(PREVIOUS, node(DURABLE, 10, 20));

        assertThat(audit.blockers()).isEmpty();
        assertThat(audit.conditions(true)).map(StatusCondition::reason).containsExactly("NoErrors", "EnoughMemory");
        assertThat(audit.addTo(PREVIOUS)).isEqualTo(PREVIOUS);
    }

    @Test
    void readsTheEvidenceAsVersion1StoresIt() {
        SourceRecord stored = PREVIOUS.with("copy-damage", """
                        {"shop-0":{"skipped":true,"evicted":false,"process":"p","errors":3,"evictions":0,\
                        "countedAt":1,"link":"p/5","viaPeer":false,"later":1}}""")
                .with("source-settings", "[{\"maxmemory\":\"0\",\"appendonly\":\"yes\"}]");

        CopyAudit audit = audit(stored, node(settings("noeviction", "no"), 10, 20));

        assertThat(audit.risks())
                .contains("the copy lacks writes that shop-0 could not apply;"
                        + " the RedisCluster is less durable than the source");
        assertThat(audit(audit.addTo(stored)).blockers())
                .map(StatusCondition::reason)
                .containsExactly("CopyDiverged");
    }

    @Test
    void anApprovalOutlastsItsAnnotationAndCoversOnlyTheNamedWeaknesses() {
        NodeReading weak = node(settings("volatile-lru", "no"), 10, 20);
        CopyAudit first = audit(PREVIOUS, weak);
        first.observeSource(List.of(DURABLE));
        String message = first.blockers().get(0).message();
        cluster.getMetadata()
                .setAnnotations(Map.of("redtier.io/approve", message.substring(message.lastIndexOf('=') + 1)));
        assertThat(first.blockers()).isEmpty();
        SourceRecord approved = first.addTo(PREVIOUS);

        assertThat(reasons(approved, node(settings("allkeys-lru", "no"), 10, 20)))
                .containsExactly("SettingsNeedApproval");
        cluster.getMetadata().setAnnotations(Map.of());
        assertThat(reasons(approved, weak)).isEmpty();
        assertThat(reasons(approved, node(settings("noeviction", "no"), 10, 20)))
                .isEmpty();
        cluster.getMetadata().setUid("restored");
        assertThat(reasons(approved, weak)).containsExactly("SettingsNeedApproval");
    }

    @Test
    void theCopyMustFitIntoMaxmemoryAndTheContainer() {
        assertThat(reasons(PREVIOUS, node(DURABLE, 100, 180))).isEmpty();
        assertThat(audit(PREVIOUS, node(DURABLE, 101, 120)).risks().orElseThrow())
                .contains("needs 101Mi, but maxmemory is 100Mi", "rejects writes");
        assertThat(audit(PREVIOUS, node(settings("allkeys-lru", "no"), 99, 120))
                        .risks()
                        .orElseThrow())
                .contains("evicts keys");
        assertThat(audit(PREVIOUS, node(DURABLE, 50, 195)).risks().orElseThrow())
                .contains("195Mi of its memory limit of 200Mi");

        podStatus = "{containerStatuses: [{name: redis, lastState: {terminated: {reason: OOMKilled}}}]}";
        assertThat(audit(PREVIOUS).conditions(false))
                .map(StatusCondition::reason)
                .containsExactly("CopyTooLarge");
        assertThat(reasons(PREVIOUS, node(DURABLE, 50, 60))).isEmpty();
    }

    private List<String> reasons(SourceRecord record, NodeReading node) {
        return audit(record, node).blockers().stream()
                .map(StatusCondition::reason)
                .toList();
    }

    private CopyAudit audit(SourceRecord record, NodeReading... readings) {
        NodeView view = new NodeView("shop-0", "pod", "10.0.0.1", NodeView.State.UP, false, "", NodeView.Data.NONE);
        Pod pod = Serialization.unmarshal(
                "---\n{apiVersion: v1, kind: Pod, metadata: {name: shop-0, uid: pod}, status: " + podStatus
                        + ", spec: {containers: [{name: redis, resources: {limits: {memory: 200Mi}}}]}}",
                Pod.class);
        CopyAudit audit = new CopyAudit(cluster, record, List.of(view), List.of(pod), Clock.systemUTC());
        audit.observeCopy(List.of(readings));
        return audit;
    }

    static NodeReading node(ServerSettings settings, long countedMib, long processMib) {
        NodeReading.Link link = new NodeReading.Link("10.96.0.9", Optional.of("5"), true);
        return new NodeReading(
                "shop-0", "p", link, 0, 0, false, new NodeReading.Memory(countedMib * MIB, processMib * MIB), settings);
    }

    static ServerSettings settings(String policy, String appendOnly) {
        return new ServerSettings(
                Map.of("maxmemory", String.valueOf(100 * MIB), "maxmemory-policy", policy, "appendonly", appendOnly));
    }
}
