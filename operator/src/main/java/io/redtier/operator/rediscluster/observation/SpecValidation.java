package io.redtier.operator.rediscluster.observation;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.apiclient.UnreadableFields;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.PasswordSources;
import io.redtier.operator.rediscluster.model.Passwords;
import io.redtier.operator.rediscluster.model.ReferencedSecrets;
import io.redtier.operator.rediscluster.podtemplate.PodTemplateCheck;
import io.redtier.operator.rediscluster.tls.Certificates;
import io.redtier.operator.rediscluster.tls.PreparedTls;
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

    /** The first error of a spec, and the password and certificates that were read to find it. */
    record Validated(Optional<BlockingError> error, PasswordSources passwords, PreparedTls tls) {}

    Validated validate(
            RedisCluster cluster, boolean acts, Optional<String> externalHost, Context<RedisCluster> context) {
        Optional<LostSecret> lostCertificate = lostSecrets.certificate(cluster, context);
        LostSecrets.RunningPassword running = lostSecrets.password(cluster, acts, context);
        List<LostSecret> lost =
                Stream.concat(running.lost().stream(), lostCertificate.stream()).toList();
        PreparedTls tls = lostCertificate.isPresent()
                ? PreparedTls.NONE
                : certificates.prepare(cluster, acts, externalHost, context);
        Passwords.Given given = Passwords.findGiven(cluster, secrets);
        Optional<BlockingError> error = UnreadableFields.problem(cluster)
                .map(problem -> new BlockingError(ConfigurationApplied.UNREADABLE, problem))
                .or(() -> LostSecret.error(cluster, lost))
                .or(() -> BlockingErrors.inSpec(cluster, given.error(), context))
                .or(tls::error)
                .or(() -> podTemplates.error(cluster, context.getClient()));
        return new Validated(error, new PasswordSources(given.password(), running.known()), tls);
    }
}
