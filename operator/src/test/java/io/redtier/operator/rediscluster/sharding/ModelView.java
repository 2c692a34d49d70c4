package io.redtier.operator.rediscluster.sharding;

import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.rediscluster.plan.NodeView.State;
import io.redtier.operator.rediscluster.plan.PodPlacement;
import io.redtier.operator.rediscluster.sharding.ClusterNodesEntry.Liveness;
import io.redtier.operator.rediscluster.sharding.ClusterNodesEntry.MigratingSlots;
import io.redtier.operator.rediscluster.sharding.ClusterNodesEntry.SlotClaim;
import io.redtier.operator.rediscluster.sharding.ShardNode.Vitals;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** What the operator sees of the model. Pure. */
final class ModelView {

    private static final long LONG_AGO = 3_600_000;

    private ModelView() {}

    static ShardsView of(ModelCluster model) {
        return new ShardsView(
                model.servers.stream().map(server -> node(model, server)).toList());
    }

    private static ShardNode node(ModelCluster model, ModelServer server) {
        String label = model.labels.getOrDefault(server.ordinal, "/");
        String machine = "machine-" + server.machine;
        ModelServer primary = model.byId(server.primaryId);
        boolean answers = server.running && !server.foreign;
        Data data = !answers
                ? Data.NONE
                : new Data(
                        server.isPrimary() ? Role.PRIMARY : Role.REPLICA,
                        "history",
                        "",
                        IntStream.of(server.data).sum(),
                        server.keys(),
                        server.masterHost,
                        primary != null && model.isInSync(server, primary),
                        "7.0.15");
        NodeView pod = new NodeView(
                "shop-" + server.ordinal,
                server.uid,
                server.ip,
                server.foreign ? State.FOREIGN : server.running ? State.UP : State.STOPPED,
                false,
                label.substring(0, label.indexOf('/')),
                data);
        String shard = label.substring(label.indexOf('/') + 1);
        if (!answers) {
            return ShardNode.silent(pod, new PodPlacement(machine, "", shard));
        }
        List<ClusterNodesEntry> entries = new ArrayList<>();
        entries.add(new ClusterNodesEntry(
                server.id,
                server.ip,
                true,
                server.isPrimary(),
                server.primaryId,
                new Liveness(false, true, 0),
                new SlotClaim(server.epoch, server.slots, new MigratingSlots(server.migrating, server.importing))));
        server.table.forEach((id, row) -> {
            boolean reached = model.reaches(server, id);
            entries.add(new ClusterNodesEntry(
                    id,
                    row.ip(),
                    false,
                    row.primaryId().isEmpty(),
                    row.primaryId(),
                    new Liveness(!reached, reached, reached ? 0 : LONG_AGO),
                    new SlotClaim(row.epoch(), row.slots(), MigratingSlots.NONE)));
        });
        return new ShardNode(
                pod,
                new PodPlacement(machine, "", shard),
                server.id,
                server.key,
                new Vitals(LONG_AGO, 0, true, model.memory),
                entries);
    }
}
