package io.redtier.operator.migration.follow;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.MigrationConditions.SourceCompatible;
import io.redtier.crds.conditions.MigrationConditions.SourceFollowing;
import io.redtier.crds.conditions.RedisClusterConditions.ConfigurationApplied;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.SourcePhase;
import io.redtier.crds.rediscluster.SourceStatus;
import io.redtier.operator.admission.NamespaceLimitsCache;
import io.redtier.operator.apiclient.Placeholder;
import io.redtier.operator.externalredis.ExternalAccess;
import io.redtier.operator.image.ImageSettings;
import io.redtier.operator.migration.Migration;
import io.redtier.operator.migration.SourceCheck;
import io.redtier.operator.migration.model.Following;
import io.redtier.operator.rediscluster.execution.PlanExecution;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.ReferencedSecrets;
import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.plan.SourceCopy;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.relay.api.RelayConfig;
import io.redtier.relay.api.RelayStatus;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** Takes a RedisCluster with {@code spec.source} from the checks through the copy to its promotion. Thread-safe. */
@Singleton
public final class FollowStep {

    private static final Logger LOG = Logger.getLogger(FollowStep.class);
    private static final Duration IMMEDIATELY = Duration.ofMillis(1);

    private final Migration migration;
    private final ReferencedSecrets secrets;
    private final Clock clock;
    private final SourceChecks checks;
    private final Relays relays;
    private final PromotionStep promotion;
    private final PromotedStep promoted;

    public FollowStep(
            ClusterMemory memory,
            Migration migration,
            PlanExecution execution,
            ReferencedSecrets secrets,
            ImageSettings images,
            NamespaceLimitsCache limits,
            Clock clock) {
        this.migration = migration;
        this.secrets = secrets;
        this.clock = clock;
        this.checks = new SourceChecks(memory, migration, clock);
        this.relays = new Relays(memory, images, limits);
        this.promotion = new PromotionStep(memory, migration, execution, clock);
        this.promoted = new PromotedStep(memory, migration, relays, clock);
    }

    /** Returns the record of a RedisCluster that has or had a source. It must be read before the Redis nodes are. */
    public static Optional<RecordStore> records(RedisCluster cluster, Context<RedisCluster> context) {
        return cluster.getSpec().getSource() == null
                        && Following.status(cluster).isEmpty()
                ? Optional.empty()
                : Optional.of(new RecordStore(cluster, context));
    }

    /** Returns the corrected status, if the status lacks a decision that is in the record. */
    public static Optional<RedisClusterStatus> recall(RedisCluster cluster, RecordStore records) {
        SourceStatus before = Following.status(cluster).orElseGet(SourceStatus::new);
        SourceStatus recalled = records.get().applyTo(before);
        if (recalled.equals(before)) {
            return Optional.empty();
        }
        RedisClusterStatus status =
                cluster.getStatus() == null ? new RedisClusterStatus() : Serialization.clone(cluster.getStatus());
        status.setSource(recalled);
        return Optional.of(status);
    }

    /** Forgets a deleted RedisCluster, and tries once to lift a fence that its unfinished promotion may have left. */
    public void forget(RedisCluster cluster, KubernetesClient client) {
        migration.forget(cluster);
        if (!Placeholder.is(cluster)
                && Following.isFollowing(cluster)
                && cluster.getSpec().getSource().getPromote() != null) {
            CompletableFuture.runAsync(
                            () -> migration
                                    .abort(cluster, SourceChecks.external(cluster, client))
                                    .ifPresent(fenced -> LOG.warn(fenced.message())),
                            Thread::startVirtualThread)
                    .exceptionally(e -> {
                        LOG.warnf(
                                "Could not check the source of a deleted RedisCluster for a fence: %s", e.getMessage());
                        return null;
                    });
        }
    }

    public FollowReport apply(
            RedisCluster cluster,
            RecordStore records,
            ClusterState state,
            ClusterCredentials credentials,
            Context<RedisCluster> context) {
        SourceStatus status =
                Following.status(cluster).map(Serialization::clone).orElseGet(SourceStatus::new);
        Optional.ofNullable(cluster.getSpec().getSource())
                .ifPresent(source -> status.setExternalRedis(source.getExternalRedis()));
        if (!Following.isFollowing(cluster)) {
            return promoted.apply(cluster, records, status, state, context);
        }
        return new Pass(cluster, records, state, credentials, context, status).run();
    }

    /** One reconciliation of a RedisCluster that is not promoted. */
    private final class Pass {

        private final RedisCluster cluster;
        private final RecordStore records;
        private final ClusterState state;
        private final ClusterCredentials credentials;
        private final Context<RedisCluster> context;
        private final SourceCopy copy;
        private final CopyAudit audit;
        private SourceStatus status;
        private ExternalRedis external;
        private Optional<StatusCondition> compatible = Optional.empty();
        private StatusCondition following;

        Pass(
                RedisCluster cluster,
                RecordStore records,
                ClusterState state,
                ClusterCredentials credentials,
                Context<RedisCluster> context,
                SourceStatus status) {
            this.cluster = cluster;
            this.records = records;
            this.state = state;
            this.credentials = credentials;
            this.context = context;
            this.status = status;
            this.copy = state.observation().copy().orElseGet(() -> new SourceCopy(List.of(), List.of(), false));
            this.audit = new CopyAudit(
                    cluster, records.get(), state.nodes(), context.getSecondaryResources(Pod.class), clock);
        }

        FollowReport run() {
            boolean wasStarted = isStarted();
            audit.observeCopy(migration.read(state.nodes(), credentials));
            storeAudit();
            try {
                follow();
            } catch (FollowException e) {
                if (isStarted()) {
                    report(CopyProgress.unknown(records.get().applyTo(status), e, clock.instant()));
                } else {
                    compatible = Optional.of(SourceCompatible.TYPE.because(e.reason(), e.getMessage()));
                    notStarted();
                }
            }
            List<StatusCondition> conditions =
                    new ArrayList<>(Stream.concat(compatible.stream(), Stream.of(audit.qualify(following)))
                            .toList());
            Optional<Duration> retryAfter = Optional.of(IMMEDIATELY).filter(any -> isStarted() && !wasStarted);
            if (!ClusterSpec.isPaused(cluster)) {
                PromotionStep.Outcome outcome =
                        promotion.apply(cluster, external, copy, credentials, audit, records, status);
                if (records.get().has(SourceRecord.PROMOTED_AT)) {
                    conditions.add(PromotionStep.result(records.get()));
                    return new FollowReport(conditions, records.get().applyTo(status), true, Optional.of(IMMEDIATELY));
                }
                outcome.condition().ifPresent(conditions::add);
                retryAfter = retryAfter.or(outcome::retryAfter);
            }
            storeAudit();
            conditions.addAll(audit.conditions(records.get().has(SourceRecord.COPIED_AT)));
            return new FollowReport(conditions, records.get().applyTo(status), false, retryAfter);
        }

        private void storeAudit() {
            SourceRecord audited = audit.addTo(records.get());
            if (isStarted() && !audited.equals(records.get())) {
                records.putIfOwned(audited);
            }
        }

        private boolean isStarted() {
            return records.get().has(SourceRecord.STARTED_AT);
        }

        private void follow() {
            if (ClusterSpec.isPaused(cluster)) {
                observeOnly();
                return;
            }
            try {
                external = SourceChecks.external(cluster, context.getClient());
            } catch (FollowException e) {
                relays.stop(cluster, context);
                throw e;
            }
            relays.restrict(cluster, records.get().shards(), context);
            if (state.error()
                    .filter(error -> error.reason() == ConfigurationApplied.SECRETS_LOST)
                    .isPresent()) {
                throw new FollowException(
                        SourceFollowing.SECRET_MISSING,
                        "the relay keeps its credentials while generated Secrets are lost; see the condition ConfigurationApplied");
            }
            // The checks wait for a source that is gone, which would delay a forced promotion.
            Optional<SourceCheck> check =
                    isStarted() && cluster.getSpec().getSource().getPromote() != null && status.getCopiedAt() != null
                            ? Optional.empty()
                            : Optional.of(checks.check(cluster, external, state.nodes(), credentials));
            check.ifPresent(found -> audit.observeSource(found.settings()));
            compatible = check.map(SourceCheck::condition);
            if (isStarted() || start(check.orElseThrow())) {
                relay(check);
            }
        }

        private void observeOnly() {
            RelayConfig config = relays.config(cluster, context)
                    .filter(any -> records.get().has(SourceRecord.RELAY_ADDRESS))
                    .orElseThrow(() -> new FollowException(
                            SourceFollowing.PAUSED, "spec.paused is set; remove it to copy the source"));
            report(CopyProgress.of(cluster, status, query(config), copy.followers(), clock.instant()));
        }

        /** Starts the copy if the source and the Redis nodes allow it, and returns whether it did. */
        private boolean start(SourceCheck check) {
            boolean outdated = state.rollout().rollingUpdate().data().isRolling();
            Optional<StatusCondition> problem = check.passed()
                    ? SourceChecks.targetProblem(cluster, state.nodes(), outdated)
                    : Optional.of(check.condition());
            if (problem.isPresent()) {
                compatible = problem;
                notStarted();
                return false;
            }
            if (Boolean.TRUE.equals(cluster.getSpec().getSource().getDryRun())) {
                status.setPhase(SourcePhase.Checked);
                following = SourceFollowing.DRY_RUN.with(
                        "the source passed the checks; remove spec.source.dryRun to copy it");
                return false;
            }
            SourceRecord record = records.get()
                    .with(SourceRecord.SLOTS, ClusterSpec.isSharded(cluster) ? String.join(" ", check.slots()) : null);
            records.put(record.with(SourceRecord.RELAY_ADDRESS, relays.applyService(cluster, record, context))
                    .with(SourceRecord.STARTED_AT, CopyProgress.seconds(clock.instant())));
            return true;
        }

        private void notStarted() {
            status.setPhase(SourcePhase.Checking);
            following = SourceFollowing.CHECKING.with(
                    "the copy starts when the checks pass; see the condition SourceCompatible");
        }

        private void relay(Optional<SourceCheck> check) {
            ExternalAccess access = ExternalAccess.of(external, name -> secrets.get(cluster, name));
            if (!access.problems().isEmpty()) {
                secrets.forget(cluster);
            }
            RelayConfig.Source source = RelayConfigs.source(external, access);
            RelayConfig.Target target = RelayConfigs.target(
                    relays.operatorKey(cluster, context),
                    credentials,
                    check,
                    relays.config(cluster, context).map(RelayConfig::target));
            RelayConfig config = RelayConfigs.of(cluster, source, target, records.get());
            // A restored record has no address if the Service was not restored with it.
            records.put(records.get()
                    .with(SourceRecord.RELAY_ADDRESS, relays.applyService(cluster, records.get(), context)));
            relays.applyRelay(cluster, config, context);

            RelayStatus relay = query(config);
            report(CopyProgress.of(cluster, status, relay, copy.followers(), clock.instant()));
            SourceRecord record = records.get().withMemos(relay);
            records.put(
                    record.has(SourceRecord.COPIED_AT)
                            ? record
                            : record.with(SourceRecord.COPIED_AT, status.getCopiedAt()));
            // A relay that restarts must know the copy as soon as the status calls it complete.
            relays.applyRelay(cluster, RelayConfigs.of(cluster, source, target, records.get()), context);
        }

        private RelayStatus query(RelayConfig config) {
            return relays.status(
                    cluster,
                    records.get().get(SourceRecord.RELAY_ADDRESS).orElseThrow(),
                    config,
                    credentials.transport(),
                    context);
        }

        private void report(CopyProgress progress) {
            status = progress.status();
            following = progress.condition();
        }
    }
}
