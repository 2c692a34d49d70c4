package io.redtier.operator.rediscluster;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.rediscluster.eviction.EvictionGuard;
import io.redtier.operator.rediscluster.execution.ConfigMapRefresh;
import io.redtier.operator.rediscluster.execution.LiveConfigSync;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ConfigReconciliation;
import io.redtier.operator.rediscluster.observation.FullOfClients;
import io.redtier.operator.rediscluster.observation.ObservationStep;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.resources.ImageSource;
import io.redtier.operator.rediscluster.resources.PodTemplates;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/** Sets directives on running Redis nodes, so that no Kubernetes object contains one that Redis rejects. Thread-safe. */
@Singleton
final class LiveDirectives {
    private final ObservationStep observation;
    private final LiveConfigSync liveConfig;
    private final EvictionGuard evictions;
    private final FileRewrites rewrites;
    private final ImageSource images;

    LiveDirectives(
            ObservationStep observation,
            LiveConfigSync liveConfig,
            EvictionGuard evictions,
            FileRewrites rewrites,
            OperatorConfig config) {
        this.observation = observation;
        this.liveConfig = liveConfig;
        this.evictions = evictions;
        this.rewrites = rewrites;
        this.images = ImageSource.of(config);
    }

    /** Returns the observation with the result, and with a new plan if the spec turns out to be blocked. */
    Observed apply(Reconciliation pass, Observed observed, boolean mayRoll) {
        Observed checked = observed.error().isEmpty() ? checkEviction(pass, observed) : observed;
        Observed configured = checked.error().isEmpty() ? configure(pass, checked, mayRoll) : checked;
        return configured.error().isEmpty()
                ? configured
                : configured.with(configured
                        .configured()
                        .with(configured
                                .config()
                                .allowWrites(liveConfig, configured.credentials(), configured.nodes())));
    }

    /** Blocks a spec whose maxmemory or eviction policy would make Redis reject writes, or evict the state of policies. */
    private Observed checkEviction(Reconciliation pass, Observed observed) {
        Optional<BlockingError> error = evictions.objection(pass.cluster, observed, pass.context);
        return error.isEmpty()
                ? observed
                : observation.observeAgain(pass.cluster, error, observed.needsCopies(), observed, pass.context);
    }

    private Observed configure(Reconciliation pass, Observed observed, boolean mayRoll) {
        RedisCluster cluster = pass.cluster;
        ConfigReconciliation.Result result = observed.config()
                .apply(
                        liveConfig,
                        observed.credentials(),
                        observed.nodes(),
                        observed.pods(),
                        rewrites.riskyForks(pass, observed));
        Optional<BlockingError> error = result.refusal();
        if (error.isEmpty()) {
            evictions.accept(cluster, observed, !result.done().isEmpty(), pass.context);
        }
        // The rolling update to a new template needs the replicas that the same edit removes.
        boolean begins = !observed.needsCopies()
                && ClusterSpec.dataPods(cluster) < observed.pods().dataReplicas()
                && result.accepted()
                        .filter(config -> PodTemplates.areNews(cluster, config, images, mayRoll, pass.context))
                        .isPresent();
        Observed next = error.isPresent() || begins
                ? observation.observeAgain(cluster, error, observed.needsCopies() || begins, observed, pass.context)
                : observed;
        if (next.config().isChangingHostnames()) {
            pass.repeatWithin(Duration.ofSeconds(1));
        }
        ConfigMapRefresh.request(cluster, FullOfClients.among(next.nodes().nodes()), pass.context);
        return next.with(result);
    }
}
