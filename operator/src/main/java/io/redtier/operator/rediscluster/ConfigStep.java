package io.redtier.operator.rediscluster;

import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.execution.LiveConfigSync;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.observation.ConfigReconciliation;
import io.redtier.operator.rediscluster.observation.ObservationStep;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.resources.ImageSource;
import io.redtier.operator.rediscluster.resources.PodTemplates;
import java.util.Optional;

/** Sets Redis' directives on running nodes, before any object carries them. Thread-safe. */
final class ConfigStep {

    private final LiveConfigSync liveConfig;
    private final ObservationStep observation;
    private final ImageSource images;

    ConfigStep(LiveConfigSync liveConfig, ObservationStep observation, ImageSource images) {
        this.liveConfig = liveConfig;
        this.observation = observation;
        this.images = images;
    }

    Observed apply(RedisCluster cluster, Observed observed, Context<RedisCluster> context) {
        if (ClusterSpec.isPaused(cluster)) {
            return observed;
        }
        Observed next = observed.error().isPresent() ? observed : configure(cluster, observed, context);
        return next.error().isPresent() ? allowWrites(next) : next;
    }

    private Observed configure(RedisCluster cluster, Observed observed, Context<RedisCluster> context) {
        ConfigReconciliation.Result result =
                observed.config().apply(liveConfig, observed.credentials(), observed.nodes(), observed.pods());
        Optional<BlockingError> error = result.refusal();
        // A template that is to come needs the replicas that are to go by the same edit.
        boolean begins = !observed.needsCopies()
                && ClusterSpec.dataPods(cluster) < observed.pods().dataReplicas()
                && result.accepted()
                        .filter(config -> PodTemplates.areNews(cluster, config, images, context))
                        .isPresent();
        boolean needsCopies = observed.needsCopies() || begins;
        Observed next = error.isPresent() || begins
                ? observation.observe(cluster, error, observed.credentials(), observed.config(), needsCopies, context)
                : observed;
        return next.with(result);
    }

    private Observed allowWrites(Observed observed) {
        return observed.with(observed.configured()
                .with(observed.config().allowWrites(liveConfig, observed.credentials(), observed.nodes())));
    }
}
