package io.redtier.operator.policy.publish;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.redtier.compiler.rules.Generations;
import io.redtier.compiler.rules.Generations.Published;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.operator.policy.model.PublishedObjects;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.policy.watch.PublishedDocuments;
import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.Workload;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads, writes and deletes the ConfigMaps from which pods mount the policy document of their workload. */
final class DocumentConfigMaps {

    private final PolicyWatch watch;

    DocumentConfigMaps(PolicyWatch watch) {
        this.watch = watch;
    }

    /** The document as it was written last, unless there is none that can be read. */
    Optional<Published> published(Workload workload) {
        return PublishedDocuments.publishedIn(find(workload));
    }

    /** Writes what differs. Returns whether the document is of another generation than the one before. */
    boolean apply(PolicyDocument document, List<Policy> owners) {
        ConfigMap before = find(document.workload());
        ConfigMap desired = watch.installation().own(PublishedObjects.configMap(document, owners));
        if (PublishedObjects.isAsDesired(desired, before)) {
            return false;
        }
        watch.configMaps().apply(desired);
        return PublishedDocuments.publishedIn(before).map(Published::generation).orElse(0L) != document.generation();
    }

    /**
     * Deletes the ConfigMap of a workload without policies. A rate limit service that keeps running gets a document without
     * limits and without a Redis instead.
     *
     * @param last the document that instances may have loaded
     */
    void withdraw(Workload workload, Optional<Published> last, Instant now) {
        if (watch.serviceObjects().isServing(workload)) {
            PolicyDocument idle = PolicyDocument.of(workload, Map.of(), Map.of(), Map.of(), Map.of())
                    .withGateway(new GatewayEntry(Map.of(), List.of()));
            List<Published> known =
                    Stream.concat(last.stream(), published(workload).stream()).toList();
            apply(Generations.number(idle, known, now), List.of());
        } else {
            Optional.ofNullable(find(workload)).ifPresent(watch.configMaps()::delete);
        }
    }

    private ConfigMap find(Workload workload) {
        return watch.configMaps().get(workload.namespace(), PublishedNames.configMap(workload));
    }
}
