package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.redtier.compiler.rules.Policy;
import io.redtier.operator.policy.model.PublishedObjects;
import io.redtier.operator.policy.watch.Informers.WatchedObjects;
import io.redtier.runtime.document.Workload;
import java.util.List;
import java.util.Map;

/** The ConfigMaps with documents, found by the policies that had a part in them. Thread-safe. */
final class PublishedMaps {

    private static final String OWNER = "owner";

    private final WatchedObjects<ConfigMap> maps;

    /** @param maps these ConfigMaps; their informers are not started yet */
    PublishedMaps(WatchedObjects<ConfigMap> maps) {
        this.maps = maps;
        maps.addIndexers(Map.of(OWNER, map -> map.getMetadata().getOwnerReferences().stream()
                .map(OwnerReference::getUid)
                .toList()));
    }

    /** The workloads for whose document a policy was an owner when it was published last. */
    List<Workload> workloads(Policy policy) {
        return maps.storedByIndex(OWNER, policy.metadata().uid())
                .flatMap(map -> PublishedObjects.workloadOf(map).stream())
                .toList();
    }
}
