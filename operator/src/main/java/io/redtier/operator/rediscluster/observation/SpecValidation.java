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
import io.redtier.operator.rediscluster.tls.Certificates;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the error that keeps a spec from being applied. Thread-safe. */
@Singleton
final class SpecValidation {

    private final ReferencedSecrets secrets;
    private final PodTemplateCheck podTemplates;
    private final Certificates certificates;
    private final LostSecrets lostSecrets;

    SpecValidation(
            ReferencedSecrets secrets,
            ClusterMemory memory,
            OperatorConfig config,
            Clock clock,
            Certificates certificates,
            LostSecrets lostSecrets) {
        this.certificates = certificates;
        this.lostSecrets = lostSecrets;
        this.secrets = secrets;
        this.podTemplates =
                new PodTemplateCheck(memory, clock, config.rediscluster().usersResync());
    }

    /** Returns the first error, and prepares the certificates and the password for the rest of the reconciliation. */
    Optional<BlockingError> error(RedisCluster cluster, boolean acts, Context<RedisCluster> context) {
        Optional<LostSecret> lostCertificate = lostSecrets.certificate(cluster, context);
        List<LostSecret> lost = Stream.concat(
                        lostSecrets.password(cluster, acts, context).stream(), lostCertificate.stream())
                .toList();
        Optional<BlockingError> certificate =
                lostCertificate.isPresent() ? Optional.empty() : certificates.prepare(cluster, acts, context);
        // This also finds the password, which the observation needs.
        Optional<BlockingError> inSpec = BlockingErrors.inSpec(cluster, secrets, context);
        return UnreadableFields.problem(cluster)
                .map(problem -> new BlockingError(ConfigurationApplied.UNREADABLE, problem))
                .or(() -> LostSecret.error(cluster, lost))
                .or(() -> inSpec)
                .or(() -> certificate)
                .or(() -> podTemplates.error(cluster, context.getClient()));
    }
}
