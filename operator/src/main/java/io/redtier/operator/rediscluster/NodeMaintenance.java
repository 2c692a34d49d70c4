package io.redtier.operator.rediscluster;

import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.ApplyPhase.Applied;
import io.redtier.operator.rediscluster.PlanPhase.Planned;
import io.redtier.operator.rediscluster.execution.CertificateDelivery;
import io.redtier.operator.rediscluster.execution.LongScripts;
import io.redtier.operator.rediscluster.exporter.ExporterCondition;
import io.redtier.operator.rediscluster.inputs.ClusterAccess;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.observation.CertificateObservation;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.tls.TlsFiles;
import io.redtier.operator.rediscluster.users.UserReconciliation;
import io.redtier.operator.rediscluster.users.UserSetup;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps the users, scripts, files, certificates and monitoring of the running Redis nodes in order. Thread-safe. */
@Singleton
final class NodeMaintenance {
    private final UserReconciliation users;
    private final LongScripts scripts;
    private final FileRewrites rewrites;
    private final CertificateObservation certificates;
    private final CertificateDelivery delivery;
    private final ExporterCondition exporter;

    /**
     * @param state without the slot moves whose fork has no room
     * @param conditions of the scripts, certificates and exporters
     * @param error why a password rotation cannot finish
     */
    record Maintained(
            ClusterState state,
            Optional<StatusCondition> users,
            List<StatusCondition> conditions,
            Optional<BlockingError> error) {}

    NodeMaintenance(
            UserReconciliation users,
            LongScripts scripts,
            FileRewrites rewrites,
            CertificateObservation certificates,
            CertificateDelivery delivery,
            ExporterCondition exporter) {
        this.users = users;
        this.scripts = scripts;
        this.rewrites = rewrites;
        this.certificates = certificates;
        this.delivery = delivery;
        this.exporter = exporter;
    }

    Maintained run(Reconciliation pass, Applied applied, Planned planned) {
        RedisCluster cluster = pass.cluster;
        Observed observed = applied.observed();
        Optional<BlockingError> error = updateUsers(pass, applied);
        scripts.killOverdue(cluster, observed.pods(), planned.state().nodes(), observed.credentials());
        ClusterState state = rewrites.startDue(pass, observed, planned.state());
        Maintained maintained =
                describe(pass, observed, state, true, exporter.applyMonitor(cluster, pass.context.getClient()), error);
        Optional<TlsFiles> files = observed.access().tls().files();
        if (files.isPresent()
                && delivery.deliver(files.get(), observed.pods().data(), observed.credentials(), pass.context)) {
            pass.repeatWithin(Duration.ofSeconds(1));
        }
        return maintained;
    }

    /** Returns the same report without changing anything. */
    Maintained inspect(Reconciliation pass, Applied applied, Planned planned) {
        Observed observed = applied.observed();
        ClusterState state = rewrites.riskyForks(pass, observed).applyTo(planned.state());
        return describe(pass, observed, state, false, Optional.empty(), Optional.empty());
    }

    private Maintained describe(
            Reconciliation pass,
            Observed observed,
            ClusterState state,
            boolean loadsTrust,
            Optional<String> monitorFailure,
            Optional<BlockingError> error) {
        RedisCluster cluster = pass.cluster;
        return new Maintained(
                state,
                observed.access().users().map(setup -> users.condition(cluster, setup.plan())),
                Stream.of(
                                scripts.report(cluster),
                                certificates.report(cluster, observed, loadsTrust, pass.context),
                                exporter.report(cluster, monitorFailure, pass.context))
                        .flatMap(Optional::stream)
                        .toList(),
                error);
    }

    private Optional<BlockingError> updateUsers(Reconciliation pass, Applied applied) {
        Observed observed = applied.observed();
        ClusterAccess access = observed.access();
        users.apply(
                pass.cluster,
                access.users().map(UserSetup::plan),
                observed.pods(),
                observed.credentials(),
                observed.config().readings(),
                pass.context);
        if (observed.error().isEmpty() && (users.isRotating(pass.cluster) || access.withholdsBindings())) {
            Optional<BlockingError> error = users.publishAdministrator(pass.cluster, access.passwords(), pass.context);
            if (error.isEmpty() && applied.error().isEmpty()) {
                pass.repeatWithin(Duration.ofSeconds(1));
            }
            return error;
        }
        return Optional.empty();
    }
}
