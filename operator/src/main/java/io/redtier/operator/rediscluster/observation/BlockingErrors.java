package io.redtier.operator.rediscluster.observation;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.StatusDetails;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.AggregatedOperatorException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.compiler.directives.RefusedDirectives;
import io.redtier.crds.conditions.Listing;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.RetainedVolumes;
import io.redtier.operator.rediscluster.persistence.EarlierVolumes;
import io.redtier.operator.status.Brief;
import io.redtier.operator.status.ServerRefusal;
import java.net.HttpURLConnection;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jboss.logging.Logger;

/** Errors that keep a spec from being applied, for people. Stateless. */
public final class BlockingErrors {

    private static final Logger LOG = Logger.getLogger(BlockingErrors.class);
    private static final List<Class<? extends HasMetadata>> KINDS = List.of(
            Service.class,
            StatefulSet.class,
            Deployment.class,
            Secret.class,
            ConfigMap.class,
            PodDisruptionBudget.class,
            NetworkPolicy.class);

    private BlockingErrors() {}

    /** Returns what a user has to correct before the spec can be applied. The previous spec stays in effect meanwhile. */
    static Optional<BlockingError> inSpec(
            RedisCluster cluster, Optional<BlockingError> password, Context<RedisCluster> context) {
        Map<String, String> refused = RefusedDirectives.in(ClusterSpec.config(cluster));
        if (!refused.isEmpty()) {
            return Optional.of(new BlockingError(
                    ConfigurationApplied.REFUSED,
                    RefusedDirectives.describe(refused)
                            + ". Until then, only the users of this generation are applied"));
        }
        Set<StatefulSet> sets = context.getSecondaryResources(StatefulSet.class);
        return password.or(() -> ClusterPods.owned(cluster, sets).isEmpty()
                        ? RetainedVolumes.of(cluster, context).otherMode(cluster)
                        : Optional.empty())
                .or(() -> EarlierVolumes.objection(
                        cluster, sets, context.getSecondaryResources(PersistentVolumeClaim.class)));
    }

    /**
     * Runs the workflow, and returns its failure. A failure stops nothing else, because the operator must follow a new primary
     * even if it cannot write a ConfigMap.
     */
    public static Optional<BlockingError> applying(WorkflowInput input, Context<RedisCluster> context) {
        try {
            input.runWorkflow(context);
            return Optional.empty();
        } catch (AggregatedOperatorException e) {
            Collection<Exception> failures = e.getAggregatedExceptions().values();
            return Optional.of(nameConflict(failures, input.cluster(), context.getClient())
                    .or(() -> refusal(failures))
                    .orElseGet(() -> failure(e)));
        }
    }

    private static BlockingError failure(AggregatedOperatorException e) {
        LOG.warn("Could not apply the resources of a RedisCluster", e);
        return new BlockingError(
                ConfigurationApplied.APPLY_FAILED,
                "applying the spec failed and will be retried automatically: " + Brief.quote(e.getMessage()));
    }

    /** The error that follows from conflicts among {@code failures}; empty when a retry can overcome them. */
    static Optional<BlockingError> nameConflict(
            Collection<? extends Exception> failures, RedisCluster cluster, KubernetesClient client) {
        return nameConflict(failures, cluster, (kind, name) -> client.resources(kind)
                .inNamespace(cluster.getMetadata().getNamespace())
                .withName(name)
                .get());
    }

    /** The same with a given way to look at an object as it is now, which gives null where there is none. */
    static Optional<BlockingError> nameConflict(
            Collection<? extends Exception> failures,
            RedisCluster cluster,
            BiFunction<Class<? extends HasMetadata>, String, HasMetadata> now) {
        String taken = failures.stream()
                .flatMap(failure -> conflict(failure).stream())
                .flatMap(details -> KINDS.stream()
                        .filter(kind -> HasMetadata.getPlural(kind).equals(details.getKind()))
                        .flatMap(kind -> Optional.ofNullable(now.apply(kind, details.getName())).stream()))
                .filter(object -> !belongsTo(object, cluster))
                .map(object -> object.getKind() + " " + object.getMetadata().getName())
                .distinct()
                .sorted()
                .collect(Listing.names());
        return taken.isEmpty()
                ? Optional.empty()
                : Optional.of(new BlockingError(
                        ConfigurationApplied.NAME_TAKEN,
                        "a name that this RedisCluster needs is taken by an object that it does not own: " + taken
                                + " in namespace "
                                + cluster.getMetadata().getNamespace()
                                + ". Delete or rename that object, or create the RedisCluster under another name"));
    }

    private static Optional<StatusDetails> conflict(Exception failure) {
        return failure instanceof KubernetesClientException refused
                        && refused.getCode() == HttpURLConnection.HTTP_CONFLICT
                        && refused.getStatus() != null
                ? Optional.ofNullable(refused.getStatus().getDetails())
                        .filter(details -> details.getKind() != null && details.getName() != null)
                : Optional.empty();
    }

    private static boolean belongsTo(HasMetadata object, RedisCluster cluster) {
        return object.getMetadata().getOwnerReferences().stream()
                .map(OwnerReference::getUid)
                .anyMatch(cluster.getMetadata().getUid()::equals);
    }

    /**
     * Refusals of the API server, in words: a request above its limit, a change of what can't be changed, a quota, a policy
     * of the namespace, a namespace that is being deleted. Empty when something else is among the failures, which is for a
     * retry to overcome.
     */
    static Optional<BlockingError> refusal(Collection<? extends Exception> failures) {
        if (failures.isEmpty() || !failures.stream().allMatch(ServerRefusal::is)) {
            return Optional.empty();
        }
        String words = failures.stream()
                .map(failure -> ServerRefusal.advice((KubernetesClientException) failure))
                .distinct()
                .sorted()
                .collect(Listing.clauses());
        return Optional.of(new BlockingError(
                ConfigurationApplied.APPLY_REFUSED,
                "the API server rejected part of the spec (the rest is applied): " + words
                        + ". Correct the spec or the rule that forbids it; the operator retries automatically"));
    }
}
