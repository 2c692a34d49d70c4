package io.redtier.operator.rediscluster.sharding;

import io.redtier.operator.rediscluster.observation.ClusterState;
import io.redtier.operator.rediscluster.replacement.PlannedChanges;
import io.redtier.operator.rediscluster.replacement.SimulatedCluster;
import io.redtier.operator.rediscluster.replacement.SimulatedKubernetes;
import io.redtier.operator.rediscluster.replacement.SimulatedPods;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;

/** Applies {@link PlannedChanges} to the model of Cluster mode. */
record ShardsChanges(AccidentWorld world, Accidents accidents) implements SimulatedCluster {

    @Override
    public SimulatedPods pods() {
        return world.pods;
    }

    @Override
    public SimulatedKubernetes kubernetes() {
        return world.kubernetes;
    }

    @Override
    public int nodes() {
        return Accidents.NODES;
    }

    @Override
    public int nodeOf(String pod) {
        return world.pods.named(pod).machine;
    }

    @Override
    public void changeTemplate() {
        world.model.servers.forEach(server -> server.outdated = true);
    }

    @Override
    public void addPersistence() {
        world.addPersistence();
        changeTemplate();
    }

    /** As hand-over.sh, which prefers a replica that has written its first append-only file. */
    @Override
    public boolean runPreStopHook(String pod, Duration elapsed) {
        ModelServer primary = world.pods.named(pod);
        world.model.servers.stream()
                .filter(replica -> !primary.slots.isEmpty() && world.model.isInSync(replica, primary))
                .filter(new ModelTime(world.model)::reachesMajority)
                .min(Comparator.comparing(replica -> replica.files.isRewriting()))
                .ifPresent(replica -> world.switchOverInHook(primary, replica));
        return true;
    }

    @Override
    public void remove(String pod) {
        world.act(pod + " is gone", () -> world.model.stop(world.pods.named(pod).ordinal));
    }

    @Override
    public void eraseVolume(String pod) {
        world.act(pod + " gets a new claim", () -> world.model.wipe(world.pods.named(pod).ordinal));
    }

    @Override
    public void create(String pod, int node) {
        ModelServer server = world.pods.named(pod);
        accidents.replace(server);
        server.machine = node;
    }

    @Override
    public void passTime() {
        world.write();
        world.passTime();
        world.write();
    }

    @Override
    public ClusterState reconcile() {
        world.reconcile(false, Optional.empty());
        return world.state();
    }

    @Override
    public void checkData() {
        world.checkData();
    }

    @Override
    public AssertionError failure(String problem) {
        return new AssertionError(problem);
    }
}
