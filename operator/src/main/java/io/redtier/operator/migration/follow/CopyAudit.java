package io.redtier.operator.migration.follow;

import static java.util.stream.Collectors.toMap;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.redtier.crds.conditions.MigrationConditions.SettingsMatch;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.conditions.StatusCondition.Truth;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import io.redtier.operator.migration.PromotionGate;
import io.redtier.operator.migration.audit.CopyDamage;
import io.redtier.operator.migration.audit.CopyMemory;
import io.redtier.operator.migration.audit.NodeReading;
import io.redtier.operator.migration.audit.ServerSettings;
import io.redtier.operator.migration.audit.SettingsComparison;
import io.redtier.operator.rediscluster.model.ApprovalOffers;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.plan.ApprovalKind;
import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.plan.NodeView;
import java.time.Clock;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Combines the stored evidence about a copy with the readings of one reconciliation, and derives the conditions that can
 * block its promotion. Does no I/O. Not thread-safe.
 */
final class CopyAudit implements PromotionGate {

    private final RedisCluster cluster;
    private final Clock clock;
    private final CopyDamage.Topology topology;
    private final List<CopyMemory.Container> containers;
    private final List<String> approvedSettings;
    private final Map<String, NodeReading> readings = new TreeMap<>();
    private CopyDamage damage;
    private List<ServerSettings> source;

    /** @param pods may include pods that are not among the {@code nodes} */
    CopyAudit(RedisCluster cluster, SourceRecord record, List<NodeView> nodes, Collection<Pod> pods, Clock clock) {
        this.cluster = cluster;
        this.clock = clock;
        this.topology = new CopyDamage.Topology(
                nodes.stream().collect(toMap(NodeView::pod, NodeView::ip)),
                host -> ClusterSpec.isSharded(cluster)
                        || record.get(SourceRecord.RELAY_ADDRESS).equals(Optional.of(host)));
        this.containers = pods.stream()
                .filter(pod -> nodes.stream()
                        .anyMatch(node -> node.uid().equals(pod.getMetadata().getUid())))
                .map(CopyAudit::container)
                .sorted(Comparator.comparing(CopyMemory.Container::pod))
                .toList();
        this.approvedSettings = record.approvedSettings();
        this.damage = record.damage();
        this.source = record.sourceSettings();
    }

    @Override
    public void observeSource(List<ServerSettings> primaries) {
        if (!primaries.isEmpty()) {
            source = primaries.stream().distinct().toList();
        }
    }

    @Override
    public void observeCopy(List<NodeReading> nodes) {
        nodes.forEach(node -> readings.put(node.pod(), node));
        damage = damage.after(nodes, topology, clock.instant());
    }

    @Override
    public List<StatusCondition> blockers() {
        return Stream.concat(
                        ofData().filter(condition -> condition.truth() == Truth.FALSE),
                        ofSettings().filter(condition -> condition.is(SettingsMatch.SETTINGS_NEED_APPROVAL)))
                .toList();
    }

    /** @param copied whether the first copy is complete. Until then, only problems with the data are reported */
    List<StatusCondition> conditions(boolean copied) {
        return Stream.concat(ofData().filter(condition -> copied || condition.truth() == Truth.FALSE), ofSettings())
                .toList();
    }

    /** Returns the condition {@code Following} without the claim that a diverged copy is complete. */
    StatusCondition qualify(StatusCondition following) {
        return following.truth() == Truth.TRUE && damage.condition(topology).truth() == Truth.FALSE
                ? following.withMessage(
                        "the copy receives the writes of the source, but lacks data; see the condition CopyIntact")
                : following;
    }

    /** Returns the record with what must outlast the operator, the Redis processes, the source and the annotation. */
    SourceRecord addTo(SourceRecord record) {
        List<String> approved = comparison()
                .map(SettingsComparison::weaknesses)
                .filter(weaknesses ->
                        !weaknesses.isEmpty() && request(weaknesses).isTaken(ClusterSpec.approved(cluster)))
                .map(this::approvalIds)
                .orElse(approvedSettings);
        return record.withAudit(damage, source, approved);
    }

    private Stream<StatusCondition> ofData() {
        return Stream.of(damage.condition(topology), CopyMemory.condition(readings.values(), containers));
    }

    private Stream<StatusCondition> ofSettings() {
        return comparison().map(this::condition).stream();
    }

    private Optional<SettingsComparison> comparison() {
        return source.isEmpty() || readings.isEmpty()
                ? Optional.empty()
                : Optional.of(new SettingsComparison(
                        source,
                        readings.values().stream().map(NodeReading::settings).toList(),
                        ClusterSpec.isSharded(cluster)));
    }

    private StatusCondition condition(SettingsComparison comparison) {
        List<String> weaknesses = comparison.weaknesses();
        ApprovalRequest request = request(weaknesses);
        return approvedSettings.containsAll(approvalIds(weaknesses)) || request.isTaken(ClusterSpec.approved(cluster))
                ? comparison.condition(false)
                : ApprovalOffers.condition(comparison.condition(true), cluster, request);
    }

    /** Each weakness is stored separately, so that fixing one of them does not withdraw the approval of the others. */
    private List<String> approvalIds(List<String> weaknesses) {
        return weaknesses.stream().map(one -> request(List.of(one)).id()).toList();
    }

    private ApprovalRequest request(List<String> weaknesses) {
        return new ApprovalRequest(
                ApprovalKind.AcceptWeakerSettings,
                ApprovalRequest.idOf("settings " + cluster.getMetadata().getUid() + " " + String.join(",", weaknesses)),
                "accept the weaker settings",
                "keys that the source would keep, in a later eviction or failure");
    }

    private static CopyMemory.Container container(Pod pod) {
        long limit = pod.getSpec().getContainers().stream()
                .filter(container -> Labels.REDIS.equals(container.getName()))
                .findFirst()
                .map(container -> container.getResources())
                .map(ResourceRequirements::getLimits)
                .map(limits -> limits.get("memory"))
                .map(memory -> Quantity.getAmountInBytes(memory).longValue())
                .orElse(0L);
        boolean killed = Stream.ofNullable(pod.getStatus())
                .flatMap(status -> status.getContainerStatuses().stream())
                .filter(status -> Labels.REDIS.equals(status.getName()))
                .flatMap(status -> Stream.of(status.getState(), status.getLastState()))
                .filter(Objects::nonNull)
                .map(ContainerState::getTerminated)
                .anyMatch(exit -> exit != null && "OOMKilled".equals(exit.getReason()));
        return new CopyMemory.Container(pod.getMetadata().getName(), limit, killed);
    }
}
