package io.redtier.operator.rediscluster.sentinel.accidents;

import io.redtier.operator.rediscluster.plan.ApprovalRequest;
import io.redtier.operator.rediscluster.sentinel.accidents.Pod.Machine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** Shutdowns and pods that do not return, and the check that writes resume afterwards. */
record Outage(Tier tier, Operator operator, SplittableRandom random, Runnable tick) {

    /** Five minutes: the startup gates, the loading of data, the sentinels' attempts, and the delay of an approval. */
    private static final int PROGRESS_TICKS = 150;

    /** Writes count as resumed when they have outlasted the fence and the sentinels' timeouts. */
    private static final int STABLE_TICKS = 20;

    private static final int ADMINISTRATOR_TICKS = 40;

    /** Twice the delay of an automatic recovery. */
    private static final int CUT_OFF_TICKS = 60;

    /** Stops the pods up to 26 s apart, as when a node pool is scaled to zero. The operator may be among them. */
    void shutDownInStages() {
        advance(5);
        tier.nodes.forEach(pod -> pod.unschedulable = true);
        tier.sentinels.forEach(pod -> pod.unschedulable = true);
        for (Pod pod : shuffledPods()) {
            if (tier.operatorRuns && random.nextInt(3) == 0) {
                tier.log("stop the operator");
                operator.stop();
            }
            tier.log("shut down " + pod.name);
            pod.terminating = pod.exists();
            pause();
        }
        advance(1);
    }

    /** Decides which Kubernetes nodes and pods stay away, and returns the others one by one. */
    void losePods() {
        // Every spec includes the first two Redis pods, or the only one.
        RedisPod survivor = tier.nodes.get(random.nextInt(Math.min(2, tier.nodes.size())));
        for (Machine machine : tier.machines) {
            if (machine == survivor.machine || random.nextInt(3) > 0) {
                tier.log("restore Kubernetes node " + tier.machines.indexOf(machine));
                machine.off = false;
                machine.side = 0;
            } else {
                tier.log("lose Kubernetes node " + tier.machines.indexOf(machine));
                tier.powerOff(machine);
            }
        }
        tier.log("start the operator");
        operator.start();
        for (Pod pod : shuffledPods()) {
            if (pod != survivor && random.nextInt(4) == 0) {
                tier.log("lose " + pod.name);
                pod.unschedulable = true;
                pod.terminating = pod.exists();
            } else if (pod.unschedulable) {
                tier.log("schedule " + pod.name);
                pod.unschedulable = false;
                pause();
            }
        }
    }

    /** Fails unless writes resume: automatically with {@code autoRecovery}, and otherwise after any offered approval. */
    void awaitWrites() {
        tier.log("the faults stop");
        int writable = 0;
        for (int ticks = 1; writable < STABLE_TICKS; ticks++) {
            tick.run();
            writable = tier.isWritable() ? writable + 1 : 0;
            List<ApprovalRequest> offers = operator.offers();
            if (writable == 0 && ticks > PROGRESS_TICKS) {
                throw tier.failure("writes do not resume, " + (offers.isEmpty() ? "and no" : "although an")
                        + " approval is offered: "
                        + operator.state().orElseThrow().plan().problems());
            }
            if (writable == 0
                    && !operator.recovery.isEnabled()
                    && ticks % ADMINISTRATOR_TICKS == 0
                    && !offers.isEmpty()) {
                operator.approve(offers.get(random.nextInt(offers.size())));
            }
        }
    }

    void returnPods() {
        shuffledPods().forEach(pod -> pod.unschedulable = false);
    }

    /** Hides the primary and some other pods from the operator, and fails if the primary is replaced or fenced. */
    void cutOffOperator() {
        advance(5);
        RedisPod primary =
                tier.nodes.stream().filter(RedisPod::isPrimary).findFirst().orElseThrow();
        for (Pod pod : tier.pods()) {
            if (pod == primary || random.nextBoolean()) {
                tier.log("hide " + pod.name + " from the operator");
                pod.hidden = true;
            } else if (pod instanceof RedisPod && random.nextInt(3) == 0) {
                tier.log("crash " + pod.name);
                pod.kill();
            }
        }
        for (int ticks = 0; ticks < CUT_OFF_TICKS; ticks++) {
            tick.run();
            if (!tier.acceptsWrites(primary) || !tier.isWritable()) {
                throw tier.failure("the operator has acted against a serving primary that it cannot reach");
            }
        }
        tier.pods().forEach(pod -> pod.hidden = false);
    }

    private List<Pod> shuffledPods() {
        List<Pod> pods = new ArrayList<>(tier.nodes);
        pods.addAll(tier.sentinels);
        Collections.shuffle(pods, new Random(random.nextLong()));
        return pods;
    }

    private void pause() {
        advance(List.of(0, 0, 3, 13).get(random.nextInt(4)));
    }

    private void advance(int ticks) {
        for (int i = 0; i < ticks; i++) {
            tick.run();
        }
    }
}
