package io.redtier.operator.rediscluster;

import io.fabric8.kubernetes.api.model.Pod;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.rediscluster.config.RedisConf;
import io.redtier.operator.rediscluster.eviction.EvictionGuard;
import io.redtier.operator.rediscluster.execution.ConfigMapRefresh;
import io.redtier.operator.rediscluster.execution.LiveConfigSync;
import io.redtier.operator.rediscluster.execution.LongScripts;
import io.redtier.operator.rediscluster.execution.SentinelEventSource;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.Passwords;
import io.redtier.operator.rediscluster.model.RewriteRoom;
import io.redtier.operator.rediscluster.observation.ConfigReconciliation;
import io.redtier.operator.rediscluster.observation.FullOfClients;
import io.redtier.operator.rediscluster.observation.NodeAnswers;
import io.redtier.operator.rediscluster.observation.ObservationStep;
import io.redtier.operator.rediscluster.observation.ObservationStep.Observed;
import io.redtier.operator.rediscluster.observation.RiskyForks;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.RiskyFork;
import io.redtier.operator.rediscluster.redis.TopologyObserver;
import io.redtier.operator.rediscluster.resources.ImageSource;
import io.redtier.operator.rediscluster.resources.PodTemplates;
import io.redtier.operator.rediscluster.users.UserReconciliation;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The steps that observe and configure running Redis nodes and sentinels. Thread-safe. */
@Singleton
final class NodeSteps {

    private final ObservationStep observation;
    private final LiveConfigSync liveConfig;
    private final UserReconciliation users;
    private final LongScripts scripts;
    private final TopologyObserver observer;
    private final SentinelEventSource sentinels;
    private final EvictionGuard evictions;
    private final ImageSource images;

    NodeSteps(
            ObservationStep observation,
            LiveConfigSync liveConfig,
            UserReconciliation users,
            LongScripts scripts,
            TopologyObserver observer,
            SentinelEventSource sentinels,
            EvictionGuard evictions,
            OperatorConfig config) {
        this.evictions = evictions;
        this.observation = observation;
        this.liveConfig = liveConfig;
        this.users = users;
        this.scripts = scripts;
        this.observer = observer;
        this.sentinels = sentinels;
        this.images = ImageSource.of(config);
    }

    void warmUp(RedisCluster cluster, Context<RedisCluster> context) {
        observation.warmUp(cluster, context);
    }

    void ignoreSentinelsIfPaused(Reconciliation pass) {
        sentinels.stopFollowingIfPaused(pass.cluster);
    }

    void observe(Reconciliation pass) {
        // The answers come with a plan for the spec as the user wrote it.
        Optional<NodeAnswers> answers = pass.answers.filter(any ->
                pass.cluster.getSpec().equals(pass.context.getPrimaryResource().getSpec()));
        pass.observed = observation.observe(pass.cluster, pass.spec.window(), answers, pass.context);
    }

    /** Holds the spec back while its maxmemory or eviction policy would make Redis reject writes, or evict the state of policies. */
    void checkMaxMemory(Reconciliation pass) {
        Observed seen = pass.observed;
        if (!pass.isPaused() && seen.error().isEmpty()) {
            Optional<BlockingError> error = evictions.objection(pass.cluster, seen, pass.context);
            if (error.isPresent()) {
                pass.observed = observation.observe(
                        pass.cluster, error, seen.credentials(), seen.config(), seen.needsCopies(), pass.context);
            }
        }
    }

    /** Sets directives on running Redis nodes, before any Kubernetes object contains them. */
    void setDirectives(Reconciliation pass) {
        if (!pass.isPaused() && pass.observed.error().isEmpty()) {
            pass.observed = configure(pass.cluster, pass.observed, pass.mayRoll, pass.context);
            pass.status.reportUnconfigured(pass.observed.configured().missed());
            if (pass.observed.config().isChangingHostnames()) {
                pass.repeatWithin(Duration.ofSeconds(1));
            }
            ConfigMapRefresh.request(
                    pass.cluster, FullOfClients.among(pass.observed.nodes().nodes()), pass.context);
        }
        Observed observed = pass.observed;
        if (!pass.isPaused() && observed.error().isPresent()) {
            pass.observed = observed.with(observed.configured()
                    .with(observed.config().allowWrites(liveConfig, observed.credentials(), observed.nodes())));
        }
    }

    private Observed configure(
            RedisCluster cluster, Observed observed, boolean mayRoll, Context<RedisCluster> context) {
        ConfigReconciliation.Result result = observed.config()
                .apply(
                        liveConfig,
                        observed.credentials(),
                        observed.nodes(),
                        observed.pods(),
                        riskyForks(cluster, observed, context));
        Optional<BlockingError> error = result.refusal();
        if (error.isEmpty()) {
            evictions.accept(cluster, observed, !result.done().isEmpty(), context);
        }
        // The rollout of a new template needs the replicas that the same edit removes.
        boolean begins = !observed.needsCopies()
                && ClusterSpec.dataPods(cluster) < observed.pods().dataReplicas()
                && result.accepted()
                        .filter(config -> PodTemplates.areNews(cluster, config, images, mayRoll, context))
                        .isPresent();
        boolean needsCopies = observed.needsCopies() || begins;
        Observed next = error.isPresent() || begins
                ? observation.observe(cluster, error, observed.credentials(), observed.config(), needsCopies, context)
                : observed;
        return next.with(result);
    }

    void updateUsers(Reconciliation pass) {
        Observed seen = pass.observed;
        users.apply(pass.cluster, seen.pods(), seen.credentials(), seen.config().readings(), pass.context);
        pass.status.add(users.condition(pass.cluster, pass.context));
        boolean publishes = users.isRotating(pass.cluster) || Passwords.areBindingsWithheld(pass.context);
        if (publishes && !pass.isPaused() && seen.error().isEmpty()) {
            Optional<BlockingError> error = users.publishAdministrator(pass.cluster, pass.context);
            pass.error = pass.error.or(() -> error);
            if (pass.error.isEmpty()) {
                pass.repeatWithin(Duration.ofSeconds(1));
            }
        }
    }

    void killOverdueScripts(Reconciliation pass) {
        if (!pass.isPaused()) {
            scripts.killOverdue(pass.cluster, pass.observed.pods(), pass.state.nodes(), pass.observed.credentials());
        }
    }

    void rewriteDamagedFiles(Reconciliation pass) {
        RiskyForks forks = riskyForks(pass.cluster, pass.observed, pass.context);
        pass.state = forks.applyTo(pass.state);
        if (!pass.isPaused()) {
            observer.aofRewrites()
                    .startDue(
                            pass.state.nodes(),
                            pass.observed.credentials(),
                            node -> forks.room(node, room(node, pass.cluster, pass.context)));
        }
    }

    private RiskyForks riskyForks(RedisCluster cluster, Observed seen, Context<RedisCluster> context) {
        List<RiskyFork> forks = observer.aofRewrites()
                .riskyForks(
                        seen.nodes().nodes(),
                        seen.credentials().clusterUid(),
                        node -> room(node, cluster, context),
                        node -> RedisConf.lacksSnapshots(
                                cluster, seen.config().readings().of(node.pod()).orElse(Map.of())));
        return RiskyForks.decide(forks, seen.nodes(), ClusterSpec.approved(cluster));
    }

    private static RewriteRoom room(NodeView node, RedisCluster cluster, Context<RedisCluster> context) {
        return context.getSecondaryResourcesAsStream(Pod.class)
                .filter(pod -> node.uid().equals(pod.getMetadata().getUid()))
                .findFirst()
                .map(pod -> RewriteRoom.of(cluster, pod))
                .orElse(RewriteRoom.NONE);
    }

    void listenToSentinels(Reconciliation pass) {
        if (ClusterSpec.hasSentinels(pass.cluster)) {
            List<NodeView> followed =
                    pass.isPaused() ? List.of() : pass.observed.nodes().nodes();
            sentinels.listen(
                    pass.cluster,
                    pass.observed.credentials(),
                    pass.state.observation().sentinels().addresses(),
                    followed);
        }
    }
}
