package io.redtier.operator.policy.instances;

import io.redtier.runtime.contract.InstanceReport;
import io.redtier.runtime.contract.ZoneHint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Computes the changes to the {@link ZoneHint}s in a workload's hash of reports. An empty value deletes a field. Pure. */
final class ZoneHints {

    /** A workload can write any number of reports. The remaining hints follow at the next check. */
    private static final int MAX_CHANGES = 1000;

    private ZoneHints() {}

    /**
     * Returns the changes that give each reporting instance a current hint.
     *
     * @param addressesByZone the sorted addresses of the Redis nodes; empty to delete all hints
     * @param zoneOfHost returns the zone of the pod with a host name, or an empty string. It is called only for
     *     instances without a hint, because a pod never changes its zone
     */
    static Map<String, String> changes(
            Map<String, String> hash, Map<String, List<String>> addressesByZone, UnaryOperator<String> zoneOfHost) {
        Map<String, String> wanted = new TreeMap<>();
        hash.keySet().stream().filter(ZoneHint::isField).forEach(field -> wanted.put(field, ""));
        if (!addressesByZone.isEmpty()) {
            hash.forEach((field, report) -> zone(hash, field, zoneOfHost)
                    .map(zone -> new ZoneHint(zone, addressesByZone.getOrDefault(zone, List.of())))
                    .ifPresent(hint -> wanted.put(ZoneHint.field(field), hint.write())));
        }
        Map<String, String> changes = new TreeMap<>();
        wanted.entrySet().stream()
                .filter(hint -> !hint.getValue().equals(hash.get(hint.getKey())))
                .limit(MAX_CHANGES)
                .forEach(hint -> changes.put(hint.getKey(), hint.getValue()));
        return changes;
    }

    private static Optional<String> zone(Map<String, String> hash, String field, UnaryOperator<String> zoneOfHost) {
        if (ZoneHint.isField(field)) {
            return Optional.empty();
        }
        return ZoneHint.read(hash.get(ZoneHint.field(field)))
                .map(ZoneHint::zone)
                .or(() -> InstanceReport.read(hash.get(field))
                        .map(InstanceReport::instance)
                        .map(zoneOfHost))
                .filter(zone -> !zone.isEmpty());
    }
}
