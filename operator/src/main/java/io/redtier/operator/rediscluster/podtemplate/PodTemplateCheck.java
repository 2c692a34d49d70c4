package io.redtier.operator.rediscluster.podtemplate;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.PodTemplate;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.BlockingError;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Checks whether {@code spec.podTemplate} may be applied. Objects that it names are read when the spec changes and now
 * and then, not watched: an informer would keep all of their kind in memory. Thread-safe.
 */
public final class PodTemplateCheck {

    private final Clock clock;
    private final Duration every;
    private final Slot<Passed> passed;

    public PodTemplateCheck(ClusterMemory memory, Clock clock, Duration every) {
        this.passed = memory.slot();
        this.clock = clock;
        this.every = every;
    }

    /** A generation of the spec in which there was nothing wrong. */
    private record Passed(Long generation, Instant since) {}

    /** What a person has to correct before the spec can be applied. */
    public Optional<BlockingError> error(RedisCluster cluster, KubernetesClient client) {
        PodTemplate given = cluster.getSpec().getPodTemplate();
        if ((given == null && Consent.labels(cluster).isEmpty()) || isFresh(passed.get(uid(cluster)), cluster)) {
            return Optional.empty();
        }
        PodTemplate template = given == null ? new PodTemplate() : given;
        List<String> objections = new ArrayList<>(
                PodTemplateRules.faults(template).stream().map(Fault::toString).toList());
        if (objections.isEmpty()) {
            Reference.in(template)
                    .forEach(reference -> objection(reference, cluster, client).ifPresent(objections::add));
            if (!Consent.labels(cluster).isEmpty()) {
                client.services().inNamespace(cluster.getMetadata().getNamespace()).list().getItems().stream()
                        .flatMap(service -> Consent.objection(service, cluster).stream())
                        .forEach(objections::add);
            }
        }
        if (objections.isEmpty()) {
            passed.put(uid(cluster), new Passed(cluster.getMetadata().getGeneration(), clock.instant()));
            return Optional.empty();
        }
        return Optional.of(new BlockingError(
                ConfigurationApplied.REFUSED,
                String.join("; ", objections)
                        + ". Until this is fixed, only the users of this generation are applied"));
    }

    private boolean isFresh(Passed last, RedisCluster cluster) {
        return last != null
                && Objects.equals(last.generation(), cluster.getMetadata().getGeneration())
                && last.since().plus(every).isAfter(clock.instant());
    }

    private static Optional<String> objection(Reference reference, RedisCluster cluster, KubernetesClient client) {
        try {
            HasMetadata object = reference.name().isEmpty()
                    ? null
                    : client.resources(reference.kind())
                            .inNamespace(cluster.getMetadata().getNamespace())
                            .withName(reference.name())
                            .get();
            return Consent.objection(reference, object, cluster);
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return Optional.of("spec.podTemplate.spec references the " + HasMetadata.getKind(reference.kind()) + " "
                    + reference.name()
                    + ", but the operator has no permission to check its opt-in label; "
                    + "grant the operator's role the verb get on "
                    + HasMetadata.getPlural(reference.kind()) + ", as the Helm chart of this version does");
        }
    }

    private static String uid(RedisCluster cluster) {
        return cluster.getMetadata().getUid();
    }
}
