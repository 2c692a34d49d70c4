package io.redtier.operator.rediscluster;

import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.rediscluster.ApplyPhase.Applied;
import io.redtier.operator.rediscluster.ExecutePhase.Executed;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.status.StatusReport;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/** The last phase: concludes the status, the Events and the metrics, and schedules the next reconciliation. Thread-safe. */
@Singleton
final class ReportPhase {
    private final StatusReport report;
    private final ReconciliationPace pace;
    private final Clock clock;

    ReportPhase(StatusReport report, Clock clock, OperatorConfig config) {
        this.report = report;
        this.pace = new ReconciliationPace(
                config.rediscluster().resync(), config.rediscluster().retry());
        this.clock = clock;
    }

    UpdateControl<RedisCluster> run(Reconciliation pass, Applied applied, Executed executed) {
        List<Step> done =
                applied.observed().configured().with(executed.outcome().done()).done();
        Duration usual = executed.retryAfter().orElseGet(() -> pace.next(executed.state(), clock.millis()));
        Duration next = pass.dueIn().filter(due -> due.compareTo(usual) < 0).orElse(usual);
        return report.conclude(pass.cluster, executed.state(), done, executed.draft())
                .rescheduleAfter(executed.outcome().goesOn() ? Duration.ofMillis(1) : next);
    }
}
