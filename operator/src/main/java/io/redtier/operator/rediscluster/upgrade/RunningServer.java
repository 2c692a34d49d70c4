package io.redtier.operator.rediscluster.upgrade;

import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.RedisClusterStatus;
import io.redtier.crds.rediscluster.Server;
import io.redtier.operator.rediscluster.plan.NodeView;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The server whose data a RedisCluster holds. It decides whether the product can change in place. Pure. */
public record RunningServer(Server product, String version) {

    /**
     * Sets the server of the primaries in {@code status}. During a change, the server that rules out the other product
     * counts. Without a primary, the previous server stays, because the validation of a change depends on it.
     */
    public static void report(Stream<NodeView> primaries, RedisClusterStatus before, RedisClusterStatus status) {
        RunningServer running = primaries
                .filter(NodeView::isUp)
                .map(node -> new RunningServer(
                        node.data().valkey() ? Server.Valkey : Server.Redis,
                        node.data().version()))
                .min(Comparator.comparing(RunningServer::allowsOtherProduct))
                .orElseGet(() -> new RunningServer(before.getServer(), before.getVersion()));
        status.setServer(running.product());
        status.setVersion(running.version());
    }

    /**
     * Returns the line of start.env with which server-change.sh stops a pod of the other product; empty if that product
     * can replicate the primary. Only a pod knows which product its image contains.
     */
    public static String startVariable(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getStatus())
                .filter(status -> cluster.getSpec().getMode() != Mode.Standalone)
                .filter(status -> status.getServer() != null && status.getVersion() != null)
                .map(status -> new RunningServer(status.getServer(), status.getVersion()))
                .filter(running -> running.version().matches("[0-9.]+")) // the shell runs the line
                .filter(running -> !running.allowsOtherProduct())
                .map(running -> "REQUIRED_SERVER=\"" + running.product() + " " + running.version() + "\"\n")
                .orElse("");
    }

    /** Returns a warning if {@code server: Redis} has no effect, because the chart's repository for Redis has Valkey. */
    public static List<String> warnings(RedisCluster cluster, String redisRepository) {
        return cluster.getSpec().getServer() == Server.Redis && redisRepository.matches("(.*/)?valkey[^/]*")
                ? List.of("spec.server: Redis runs Valkey, because the chart value redisImageRepository is "
                        + redisRepository + "; set server: Valkey, or set spec.image to a Redis image")
                : List.of();
    }

    /** Later versions write formats or commands that the other product does not have. The CRD's rules agree. */
    private boolean allowsOtherProduct() {
        return version.matches(product == Server.Valkey ? "(7|8[.]0)[.].*" : "(6|7[.][02])[.].*");
    }
}
