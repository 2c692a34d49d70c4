package io.redtier.operator.rediscluster.execution;

import io.redtier.crds.conditions.FeatureConditions.SlowScript;
import io.redtier.crds.conditions.Reason;
import io.redtier.crds.conditions.RedisClusterConditions.Degraded;
import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.PersistenceMode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.OperatorConfig;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.plan.NodeIssue;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.ScriptKiller;
import io.redtier.operator.rediscluster.redis.ScriptKiller.Culprit;
import io.redtier.operator.status.EventRecorder;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jboss.logging.Logger;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Ends scripts that block a node for too long, and reports whose they were. Losing its memory gives a script its time
 * once more. Thread-safe.
 */
@ApplicationScoped
public class LongScripts {

    private static final Logger LOG = Logger.getLogger(LongScripts.class);

    /** How long the condition stays. */
    private static final Duration REPORTED = Duration.ofHours(1);

    private final ScriptKiller killer;
    private final EventRecorder recorder;
    private final Clock clock;
    private final Duration limit;
    private final Slot<State> states;

    public LongScripts(
            ClusterMemory memory, ScriptKiller killer, EventRecorder recorder, Clock clock, OperatorConfig config) {
        this.states = memory.slot();
        this.killer = killer;
        this.recorder = recorder;
        this.clock = clock;
        this.limit = config.rediscluster().scriptLimit();
    }

    /** Of one RedisCluster, which is reconciled by one thread at a time. */
    private static final class State {
        private final Map<String, Busy> busy = new HashMap<>();
        private StatusCondition reported;
        private Instant reportedAt;
    }

    /**
     * A node that is blocked by a script.
     *
     * @param killed whether the script was told to end
     * @param copied whether another node had all data when the script began, or has them now; its link breaks after a minute
     */
    private record Busy(Instant since, boolean killed, boolean copied) {}

    /**
     * Ends what has run for too long.
     *
     * @param nodes what the nodes have just said
     */
    public void killOverdue(
            RedisCluster cluster, ClusterPods pods, List<NodeView> nodes, ClusterCredentials credentials) {
        State state = states.computeIfAbsent(cluster.getMetadata().getUid(), uid -> new State());
        state.busy.keySet().retainAll(nodes.stream().map(NodeView::uid).toList());
        for (NodeView node : nodes) {
            Busy busy = state.busy.get(node.uid());
            Optional<PodRef> pod = pods.data().stream()
                    .filter(each -> each.uid().equals(node.uid()))
                    .findFirst();
            try {
                if (pod.isPresent() && runsScript(node)) {
                    boolean copied = busy != null && busy.copied() || isCopied(pods, pod.get());
                    Busy now = busy == null
                            ? new Busy(clock.instant(), false, copied)
                            : new Busy(busy.since(), busy.killed(), copied);
                    state.busy.put(node.uid(), now);
                    if (!clock.instant().isBefore(now.since().plus(limit))) {
                        killOverdue(cluster, pod.get(), node.data().unsaved(), now, state, credentials);
                    }
                } else if (pod.isPresent() && node.isUp() && busy != null) {
                    String whose = describeCulprit(pod.get(), busy, killer.culprit(pod.get(), credentials));
                    state.busy.remove(node.uid());
                    report(cluster, state, reason(busy), whose);
                }
            } catch (JedisException e) {
                LOG.infof("Checking the script on %s failed and will be retried: %s", node.pod(), e.getMessage());
            }
        }
    }

    /** What was found in the last hour; empty when there was nothing. */
    public Optional<StatusCondition> report(RedisCluster cluster) {
        return Optional.ofNullable(states.get(cluster.getMetadata().getUid()))
                .filter(state -> state.reported != null && clock.instant().isBefore(state.reportedAt.plus(REPORTED)))
                .map(state -> state.reported);
    }

    private void killOverdue(
            RedisCluster cluster, PodRef pod, boolean unsaved, Busy busy, State state, ClusterCredentials credentials) {
        if (killer.kill(pod, credentials)) {
            state.busy.put(pod.uid(), new Busy(busy.since(), true, busy.copied()));
        } else if (busy.copied() || !unsaved && PersistenceMode.inEffect(cluster) == PersistenceMode.AppendOnly) {
            // Redis writes down and replicates what a script did as a whole, at its end.
            killer.restart(pod, credentials);
            state.busy.remove(pod.uid());
            report(
                    cluster,
                    state,
                    SlowScript.NODE_RESTARTED,
                    pod.name() + " was restarted: it was blocked for " + seconds(busy)
                            + " by a script that had written data. The pod's log names the script; Redis does not"
                            + " report which client ran it");
        } else {
            report(
                    cluster,
                    state,
                    SlowScript.SCRIPT_NOT_KILLED,
                    pod.name()
                            + " is blocked by a script that has written data, and holds the only copy of its data."
                            + " Wait for the script to finish. Only a restart of the pod ends it sooner, and erases "
                            + (ClusterSpec.isDurable(cluster) ? "all writes since the last snapshot" : "all data"));
        }
    }

    private void report(RedisCluster cluster, State state, Reason reason, String message) {
        state.reported = reason.with(message);
        state.reportedAt = clock.instant();
        recorder.record(cluster, reason.asEvent(), message);
    }

    private static boolean runsScript(NodeView node) {
        return node.issue()
                .map(NodeIssue::reason)
                .filter(Degraded.SCRIPT_RUNNING::equals)
                .isPresent();
    }

    private static Reason reason(Busy busy) {
        return busy.killed() ? SlowScript.SCRIPT_KILLED : SlowScript.SCRIPT_FINISHED;
    }

    private String describeCulprit(PodRef pod, Busy busy, Optional<Culprit> culprit) {
        String whose = culprit.map(found -> found.command() + " of "
                        + (found.users().isEmpty()
                                ? "a disconnected client"
                                : "user " + String.join(" or ", found.users()))
                        + " at " + found.client()
                        + (found.name().isEmpty() ? "" : " (" + found.name() + ")"))
                .orElse("a script from a client that the slow log does not identify");
        return pod.name() + " was blocked for " + seconds(busy) + " by " + whose
                + (busy.killed() ? "; the script was killed" : "");
    }

    private String seconds(Busy busy) {
        return Math.max(1, Duration.between(busy.since(), clock.instant()).toSeconds()) + " s";
    }

    /** Whether another node is in sync with this one, or has taken its place. */
    private static boolean isCopied(ClusterPods pods, PodRef pod) {
        return pods.data().stream()
                .anyMatch(other -> !other.uid().equals(pod.uid())
                        && pods.ready().contains(other.name())
                        && !other.terminating()
                        && other.shardLabel().equals(pod.shardLabel()));
    }
}
