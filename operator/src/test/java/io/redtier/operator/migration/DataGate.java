package io.redtier.operator.migration;

import io.redtier.crds.conditions.StatusCondition;
import io.redtier.operator.migration.audit.CopyDamage;
import io.redtier.operator.migration.audit.CopyMemory;
import io.redtier.operator.migration.audit.NodeReading;
import io.redtier.operator.migration.audit.ServerSettings;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operator's checks of errors and memory, for plain replicas that have no pods and no approvals. */
final class DataGate implements PromotionGate {

    List<ServerSettings> source = List.of();
    List<NodeReading> nodes = List.of();
    private CopyDamage damage = new CopyDamage(Map.of());

    @Override
    public void observeSource(List<ServerSettings> primaries) {
        source = primaries;
    }

    @Override
    public void observeCopy(List<NodeReading> readings) {
        nodes = readings;
        damage = damage.after(nodes, topology(), Instant.EPOCH);
    }

    @Override
    public List<StatusCondition> blockers() {
        return Stream.of(damage.condition(topology()), CopyMemory.condition(nodes, List.of()))
                .filter(condition -> condition.truth() == StatusCondition.Truth.FALSE)
                .toList();
    }

    private CopyDamage.Topology topology() {
        return new CopyDamage.Topology(
                nodes.stream().collect(Collectors.toMap(NodeReading::pod, node -> "")), host -> true);
    }
}
