package io.redtier.operator.rediscluster.users;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.conditions.EventReasons.ClusterEvent;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.PasswordEntry;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.ClientUser;
import io.redtier.operator.acl.PasswordRotation;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.BlockingError;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.InternalPasswords;
import io.redtier.operator.rediscluster.model.PasswordSources;
import io.redtier.operator.rediscluster.model.Passwords;
import io.redtier.operator.rediscluster.model.PodIdentity;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.model.ReferencedSecrets;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.ObservedNodeConfig;
import io.redtier.operator.rediscluster.users.NodeUsers.Result;
import io.redtier.operator.status.EventRecorder;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reconciles the ACL users on the nodes of RedisClusters. Thread-safe. */
@ApplicationScoped
public class UserReconciliation {

    private final ReferencedSecrets secrets;
    private final NodeUsers nodes;
    private final EventRecorder recorder;
    private final Clock clock;
    private final Duration lookEvery;
    private final Slot<State> states;

    public UserReconciliation(
            ClusterMemory memory,
            ReferencedSecrets secrets,
            NodeUsers nodes,
            EventRecorder recorder,
            Clock clock,
            OperatorConfig config) {
        this.states = memory.slot();
        this.secrets = secrets;
        this.nodes = nodes;
        this.recorder = recorder;
        this.clock = clock;
        this.lookEvery = config.rediscluster().usersResync();
    }

    /**
     * What the Secret of a RedisCluster holds for its pods to start with.
     *
     * @param passwords of the internal users
     * @param dataNodes lines of {@code redis.conf}
     * @param sentinels lines of {@code sentinel.conf}
     * @param clientPassword of the user for apps
     * @param defaultPassword of the default user, to be remembered; empty while that is not known
     * @param rotation the last one
     * @param deniesDumps the default of {@link DumpCommands}
     * @param temporary the entries for {@link PendingPasswords} and {@link ReplacedPasswords}
     */
    public record Files(
            InternalPasswords passwords,
            String dataNodes,
            String sentinels,
            String clientPassword,
            Optional<String> defaultPassword,
            PasswordRotation rotation,
            boolean deniesDumps,
            Map<String, String> temporary) {

        @Override
        public String toString() {
            return "Files"; // never the passwords
        }
    }

    /** Of one RedisCluster, which is reconciled by one thread at a time. */
    private static final class State {
        private final AclCache memory = new AclCache();
        private final GeneratedPasswords passwords = new GeneratedPasswords();
        private final DumpCommands dumps = new DumpCommands();
        private final OldConnections oldConnections = new OldConnections();
        private final UserEvents events = new UserEvents();
        private StartFiles files;
        private Look last;
    }

    /** The last look at the nodes: what was asked for, and of whom. */
    private record Look(UserPlan plan, ClusterPods pods, List<Result> results, Instant at) {

        List<PodRef> allPods() {
            return Stream.concat(pods.data().stream(), pods.sentinels().stream())
                    .toList();
        }

        /** A pod that becomes ready may have been restarted. */
        boolean stillHolds(UserPlan now, ClusterPods podsNow) {
            return plan.equals(now)
                    && pods.equals(podsNow)
                    && results.stream().allMatch(result -> result.failure().isEmpty());
        }
    }

    /**
     * Returns the users that the RedisCluster should have; empty if Redis requires no password.
     *
     * @param acts whether this operator may change anything
     * @param blocked whether an error keeps the Secrets from being written
     */
    public Optional<UserSetup> prepare(
            RedisCluster cluster,
            boolean acts,
            boolean blocked,
            PasswordSources sources,
            Context<RedisCluster> context) {
        if (!ClusterSpec.hasPassword(cluster)) {
            return Optional.empty();
        }
        State state = state(cluster);
        Secret own = Passwords.owned(ClusterNames.usersSecret(cluster), context).orElse(null);
        state.dumps.read(own);
        state.passwords.read(cluster, context);
        state.passwords.note(state.oldConnections);
        Optional<String> defaultPassword = Passwords.of(cluster, sources, context);
        if (acts && defaultPassword.isPresent() && !ClusterSpec.isPaused(cluster)) {
            state.passwords
                    .rotate(cluster, defaultPassword.get(), blocked, clock.instant(), context)
                    .ifPresent(message -> recorder.record(cluster, ClusterEvent.PASSWORDS_ROTATED, message));
        }
        return Optional.of(render(cluster, defaultPassword, sources, false, context));
    }

    /** Returns the users with lost passwords kept valid for an overlap. Call this before any Secret or user is written. */
    public UserSetup keepLostPasswords(
            RedisCluster cluster,
            UserSetup setup,
            PasswordSources sources,
            List<String> acl,
            Context<RedisCluster> context) {
        Optional<String> message = state(cluster).passwords.keepLost(cluster, acl, clock.instant());
        if (message.isEmpty()) {
            return setup;
        }
        recorder.record(cluster, ClusterEvent.PASSWORDS_REPLACED, message.get());
        return render(cluster, setup.files().defaultPassword(), sources, true, context);
    }

    /** Returns whether a rotation has begun whose passwords are not in all Secrets yet. */
    public boolean isRotating(RedisCluster cluster) {
        return ClusterSpec.hasPassword(cluster) && state(cluster).passwords.isRotating();
    }

    /** Writes the administrator's new password to its Secret, once the nodes accept it. Returns why that has failed. */
    public Optional<BlockingError> publishAdministrator(
            RedisCluster cluster, PasswordSources sources, Context<RedisCluster> context) {
        return Passwords.of(cluster, sources, context)
                .flatMap(current -> state(cluster).passwords.administratorToPublish(cluster, current))
                .flatMap(next -> Passwords.replace(cluster, next, context));
    }

    /** Drops the remembered passwords. */
    public void forget(RedisCluster cluster) {
        states.remove(cluster.getMetadata().getUid());
    }

    private UserSetup render(
            RedisCluster cluster,
            Optional<String> defaultPassword,
            PasswordSources sources,
            boolean withholdsBindings,
            Context<RedisCluster> context) {
        State state = state(cluster);
        Secret own = Passwords.owned(ClusterNames.usersSecret(cluster), context).orElse(null);
        SpecUsers given = SpecUsers.read(cluster, name -> secrets.get(cluster, name));
        if (!given.problems().isEmpty()) {
            secrets.forget(cluster);
        }
        String before = PasswordEntry.read(own, ClusterNames.USERS_FILE).orElse("");
        AclUser client = ClientUser.withPassword(
                state.passwords.clientOnNodes(),
                Boolean.TRUE.equals(cluster.getSpec().getAuth().getAllowRestore()));
        UserPlan plan = new UserPlan(
                state.passwords.internal(),
                given,
                Stream.concat(Stream.of(client), WorkloadSecrets.users(cluster, state.passwords.rotation(), context))
                        .toList(),
                defaultPassword
                        .map(current -> AclUser.hash(state.passwords.administratorOnNodes(cluster, current)))
                        .orElse(""),
                state.passwords.previous(),
                RestrictedDefaultUser.hash(cluster, client, before, sources),
                state.dumps.areAllowed(cluster.getSpec().getAuth()));
        Set<Pod> pods = context.getSecondaryResources(Pod.class);
        state.memory.keep(pods.stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet()));
        state.files = StartFiles.of(
                state.files,
                plan,
                StartCommands.isServerChanging(cluster, pods) ? Set.of() : StartCommands.of(pods, state.memory, before),
                before,
                state.memory::hasTaken);
        Files files = new Files(
                plan.internal(),
                state.files.dataNodes(),
                state.files.sentinels(),
                state.passwords.client(),
                defaultPassword,
                state.passwords.rotation(),
                state.dumps.areDeniedByDefault(),
                state.passwords.temporaryEntries());
        return new UserSetup(files, plan, withholdsBindings);
    }

    /** Returns the credentials with which the operator logs in. */
    public static ClusterCredentials credentials(
            RedisCluster cluster, Optional<UserSetup> setup, PasswordSources sources, Context<RedisCluster> context) {
        ClusterCredentials credentials = new ClusterCredentials(
                        cluster.getMetadata().getNamespace(),
                        cluster.getMetadata().getUid(),
                        cluster.getMetadata().getName(),
                        Passwords.of(cluster, sources, context),
                        setup.map(UserSetup::plan).map(UserPlan::internal))
                .withPodId(PodIdentity.of(cluster).id())
                .withNames(ClusterNames.monitored(cluster), Passwords.administrator(cluster));
        return setup.flatMap(users -> users.files().rotation().at())
                .map(credentials::rotated)
                .orElse(credentials);
    }

    /** Returns whether the users of the Redis nodes have to be read, because they may differ from the plan. */
    public boolean isDue(RedisCluster cluster, UserPlan plan, ClusterPods pods) {
        Look last = state(cluster).last;
        return last == null
                || !last.stillHolds(plan, pods)
                || !last.at().plus(lookEvery).isAfter(clock.instant());
    }

    /** Returns when the nodes are asked for their users again; empty if they were never asked. */
    public Optional<Instant> nextCheck(RedisCluster cluster) {
        return Optional.ofNullable(state(cluster).last).map(last -> last.at().plus(lookEvery));
    }

    /**
     * Brings the users of all nodes up to date.
     *
     * @param readings what the nodes have just said; nothing is done if they were not asked for their users
     */
    public void apply(
            RedisCluster cluster,
            Optional<UserPlan> plan,
            ClusterPods pods,
            ClusterCredentials credentials,
            ObservedNodeConfig readings,
            Context<RedisCluster> context) {
        State state = state(cluster);
        if (plan.isEmpty()) {
            nodes.allowReplication(pods.data(), credentials, state.memory);
        }
        if (plan.isEmpty() || !readings.includesUsers()) {
            return;
        }
        List<Result> results = nodes.apply(
                plan.get(),
                pods.data(),
                pods.sentinels(),
                credentials,
                state.memory,
                readings,
                user -> WorkloadSecrets.confirm(plan.get(), user, cluster, context));
        state.passwords.markSent();
        state.last = new Look(plan.get(), pods, results, clock.instant());
        state.events
                .describe(plan.get(), results, pods.ready())
                .ifPresent(message -> recorder.record(cluster, ClusterEvent.USERS_CHANGED, message));
        if (OldConnections.areDue(cluster, state.passwords.rotation())) {
            state.oldConnections
                    .close(state.passwords.rotation(), plan.get(), pods, results, nodes.disconnector(credentials))
                    .ifPresent(message -> recorder.record(cluster, ClusterEvent.CONNECTIONS_CLOSED, message));
        }
    }

    /** Returns the condition of the users, according to the last {@link #apply}. */
    public StatusCondition condition(RedisCluster cluster, UserPlan plan) {
        Optional<Look> last = Optional.ofNullable(state(cluster).last);
        return UserReport.condition(
                plan,
                last.map(Look::allPods).orElse(List.of()),
                last.map(Look::results).orElse(List.of()),
                ClusterSpec.isPaused(cluster));
    }

    private State state(RedisCluster cluster) {
        return states.computeIfAbsent(cluster.getMetadata().getUid(), uid -> new State());
    }
}
