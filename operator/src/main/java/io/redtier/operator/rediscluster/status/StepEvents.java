package io.redtier.operator.rediscluster.status;

import static java.util.Map.entry;

import io.redtier.crds.conditions.EventReason;
import io.redtier.crds.conditions.EventReasons.ClusterEvent;
import io.redtier.crds.conditions.Listing;
import io.redtier.operator.rediscluster.execution.LiveConfigSync.SetConfig;
import io.redtier.operator.rediscluster.plan.DownAfterStep.Lower;
import io.redtier.operator.rediscluster.plan.PartitionStep;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Step.Monitor;
import io.redtier.operator.rediscluster.plan.Step.Promote;
import io.redtier.operator.rediscluster.plan.Step.Reset;
import io.redtier.operator.rediscluster.plan.Switchover;
import io.redtier.operator.rediscluster.rollout.RollingUpdate.Restart;
import io.redtier.operator.rediscluster.sharding.KeptKeys;
import io.redtier.operator.rediscluster.sharding.ShardStep;
import io.redtier.operator.rediscluster.status.ClusterEvents.NewEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Describes completed steps as Events. Steps of one kind with the same cause share an Event. Pure. */
final class StepEvents {

    /** The steps that cause an Event. Replicas and slot migrations cause one when they show in the status. */
    private static final Map<Class<? extends Step>, EventReason> STEPS = Map.ofEntries(
            entry(Promote.class, ClusterEvent.PRIMARY_ELECTED),
            entry(ShardStep.Takeover.class, ClusterEvent.PRIMARY_ELECTED),
            entry(PartitionStep.Confirm.class, ClusterEvent.PRIMARY_CONFIRMED),
            entry(Monitor.class, ClusterEvent.SENTINEL_CONFIGURED),
            entry(Reset.class, ClusterEvent.SENTINEL_RESET),
            entry(Lower.class, ClusterEvent.FAILOVER_STARTED),
            entry(ShardStep.Handover.class, ClusterEvent.FAILOVER_STARTED),
            entry(ShardStep.Election.class, ClusterEvent.FAILOVER_STARTED),
            entry(Restart.class, ClusterEvent.POD_RESTARTED),
            entry(ShardStep.ReplacePod.class, ClusterEvent.POD_RESTARTED),
            entry(Switchover.class, ClusterEvent.PLANNED_FAILOVER),
            entry(ShardStep.Meet.class, ClusterEvent.NODE_INTRODUCED),
            entry(ShardStep.MeetAll.class, ClusterEvent.NODE_INTRODUCED),
            entry(ShardStep.AddSlots.class, ClusterEvent.SLOTS_ASSIGNED),
            entry(ShardStep.Forget.class, ClusterEvent.NODE_FORGOTTEN),
            entry(ShardStep.Erase.class, ClusterEvent.NODE_ERASED),
            entry(ShardStep.Release.class, ClusterEvent.REPLICA_RELEASED),
            entry(SetConfig.class, ClusterEvent.CONFIGURATION_SET),
            entry(KeptKeys.class, ClusterEvent.KEY_CONFLICT),
            entry(ShardStep.Settle.class, ClusterEvent.SLOTS_SETTLED));

    private StepEvents() {}

    /** The words before and after the list of what the steps affected. */
    private record Sentence(EventReason reason, String start, String end) {}

    /** What one step did to {@code item}. */
    private record Action(String start, String item, String end) {}

    /** Returns the Events of these steps; {@code forming} means that the RedisCluster has never been ready. */
    static List<NewEvent> of(List<Step> done, boolean forming) {
        Map<Sentence, Set<String>> items = new LinkedHashMap<>();
        for (Step step : done) {
            EventReason reason = STEPS.get(step.getClass());
            if (reason != null && !(forming && promotesEmptyNode(step))) {
                Action action = forming ? whileForming(step) : action(step);
                items.computeIfAbsent(new Sentence(reason, action.start(), action.end()), key -> new LinkedHashSet<>())
                        .add(action.item());
            }
        }
        List<NewEvent> events = new ArrayList<>();
        items.forEach((sentence, names) ->
                events.add(new NewEvent(sentence.reason(), sentence.start() + Listing.names(names) + sentence.end())));
        return events;
    }

    /** The Event FormedCluster reports this step. */
    private static boolean promotesEmptyNode(Step step) {
        return step instanceof Promote promote && promote.node().data().keys() == 0;
    }

    /** Pods join over several reconciliations. Without their names, the recorder merges the repetitions. */
    private static Action whileForming(Step step) {
        if (step instanceof Monitor monitor) {
            return new Action(
                    "configured the sentinels to monitor ", monitor.primary().pod(), "");
        }
        if (step instanceof ShardStep.Meet || step instanceof ShardStep.MeetAll) {
            return new Action("connected the new Redis nodes to each other", "", "");
        }
        return action(step);
    }

    private static Action action(Step step) {
        String cause = ": " + step.reason();
        if (step instanceof Promote promote) {
            return new Action("promoted ", promote.node().pod(), " to primary" + cause);
        }
        if (step instanceof Monitor monitor) {
            return new Action(
                    "configured ",
                    monitor.sentinel().pod(),
                    " to monitor " + monitor.primary().pod() + cause);
        }
        if (step instanceof Reset reset) {
            return new Action("reset ", reset.sentinel().pod(), cause);
        }
        if (step instanceof Lower) {
            return new Action("told the sentinels to fail over early", "", cause);
        }
        if (step instanceof SetConfig set) {
            return new Action(
                    "set " + Listing.names(set.directives().keySet()) + " on ",
                    set.node().pod(),
                    cause);
        }
        if (step instanceof ShardStep.Takeover takeover) {
            return new Action("promoted ", takeover.replica().pod(), " to primary without an election" + cause);
        }
        if (step instanceof ShardStep.Election election) {
            return new Action("started a failover to ", election.replica().pod(), cause);
        }
        if (step instanceof ShardStep.Meet meet) {
            return new Action("connected ", meet.node().pod(), " to the cluster" + cause);
        }
        if (step instanceof ShardStep.MeetAll all) {
            return new Action("connected " + all.nodes().size() + " Redis nodes to each other", "", cause);
        }
        if (step instanceof ShardStep.AddSlots add) {
            return new Action(
                    "assigned slots ", add.slots() + " to " + add.node().pod(), cause);
        }
        if (step instanceof ShardStep.Forget forget) {
            return new Action("removed node ID ", forget.id(), " from the cluster" + cause);
        }
        if (step instanceof ShardStep.Release release) {
            return new Action("removed ", release.node().pod(), " from the cluster" + cause);
        }
        if (step instanceof ShardStep.Settle settle) {
            return new Action(
                    "resolved the migration of slots ",
                    settle.slots() + " of " + settle.owner().pod(),
                    cause);
        }
        return new Action(step.describe(), "", cause);
    }
}
