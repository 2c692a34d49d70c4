package io.redtier.operator.rediscluster.sharding;

import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.sentinel.SimulatedRedis;
import java.util.stream.IntStream;

/** One of mode Cluster. */
public final class SimulatedShards implements SimulatedRedis {

    private ModelCluster model;
    /** What clients were told of each key last. */
    private int[] acknowledged = new int[ModelCluster.SAMPLES.length];

    public SimulatedShards(ShardsSpec spec) {
        this.model = new ModelCluster(spec, 0);
    }

    public void ask(ShardsSpec spec) {
        model = model.as(spec);
    }

    public ShardsView view() {
        return model.view();
    }

    @Override
    public void scale(int pods) {
        model.scale(pods);
        model.rememberWhatIsLeft();
    }

    @Override
    public void replace(int pod, boolean starts) {
        if (starts) {
            model.restart(pod, false);
        } else {
            model.stop(pod);
        }
    }

    @Override
    public void execute(Step step) {
        new ModelSteps(model, ModelSteps.NEVER_KILLED).execute(step);
    }

    @Override
    public void recreate() {}

    @Override
    public void settle() {
        model.settle();
    }

    @Override
    public void write() {
        if (isComplete()) {
            model.write();
            acknowledged = model.newest.clone();
        }
    }

    @Override
    public boolean isComplete() {
        return IntStream.range(0, acknowledged.length).allMatch(s -> model.served(s) == acknowledged[s]);
    }

    @Override
    public boolean isKept() {
        return IntStream.range(0, acknowledged.length)
                .allMatch(s -> model.servers.stream().anyMatch(server -> server.data[s] == acknowledged[s]));
    }

    @Override
    public void forgive() {
        model.rememberWhatIsLeft();
        acknowledged = model.newest.clone();
    }
}
