package io.redtier.operator.rediscluster.observation;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.apiclient.UnreadableFields;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ReferencedSecrets;
import io.redtier.operator.rediscluster.podtemplate.PodTemplateCheck;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Optional;

/** Finds the error that keeps a spec from being applied. Thread-safe. */
@Singleton
final class SpecValidation {

    private final ReferencedSecrets secrets;
    private final PodTemplateCheck podTemplates;

    SpecValidation(ReferencedSecrets secrets, ClusterMemory memory, OperatorConfig config, Clock clock) {
        this.secrets = secrets;
        this.podTemplates =
                new PodTemplateCheck(memory, clock, config.rediscluster().usersResync());
    }

    Optional<BlockingError> error(
            RedisCluster cluster, Optional<BlockingError> certificate, Context<RedisCluster> context) {
        // This also finds the password, which the observation needs.
        Optional<BlockingError> inSpec = BlockingErrors.inSpec(cluster, secrets, context);
        return UnreadableFields.problem(cluster)
                .map(problem -> new BlockingError(ConfigurationApplied.UNREADABLE, problem))
                .or(() -> inSpec)
                .or(() -> certificate)
                .or(() -> podTemplates.error(cluster, context.getClient()));
    }
}
