package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.eventually;

import io.redtier.crds.rediscluster.NodeRole;
import io.redtier.crds.rediscluster.NodeStatus;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisException;

/** Watches the atomic slot migrations that the current primaries take part in from now on. Not thread-safe. */
final class SlotMigrations implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(SlotMigrations.class);
    private static final String MICROS_PER_KEY = "rdb-key-save-delay";

    private final ClusterUnderTest shop;
    private final List<Jedis> primaries;
    private final Set<Object> earlier = new HashSet<>();

    /** The pods of a migration. */
    record Migration(String source, String target) {}

    SlotMigrations(ClusterUnderTest shop) {
        this.shop = shop;
        this.primaries = owners(shop).stream().map(shop::connectTo).toList();
        tasks().forEach(task -> earlier.add(task.get("id")));
    }

    static List<NodeStatus> owners(ClusterUnderTest shop) {
        return shop.status().getNodes().stream()
                .filter(node -> node.getRole() == NodeRole.Primary && node.getSlots() != null)
                .toList();
    }

    /** Prolongs the snapshots that begin before {@link #close}, so that a fault can hit one. */
    void slowDown() {
        primaries.forEach(primary -> primary.configSet(MICROS_PER_KEY, "100"));
    }

    Migration awaitSnapshot() {
        return awaitState("send-bulk-and-stream");
    }

    Migration awaitHandoff() {
        return awaitState("completed");
    }

    private Migration awaitState(String state) {
        Map<String, Object> found = eventually("an atomic slot migration has the state " + state)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(5))
                .until(
                        () -> tasks().filter(task -> state.equals(task.get("state")))
                                .filter(task -> !earlier.contains(task.get("id")))
                                // A new shard first gets a single slot, which has hardly any keys.
                                .filter(task -> !task.get("slots").toString().matches("(\\d+)-\\1"))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
        return new Migration(pod(found.get("source")), pod(found.get("dest")));
    }

    private Stream<Map<String, Object>> tasks() {
        return primaries.stream()
                .map(primary -> (List<?>) primary.sendCommand(Protocol.Command.CLUSTER, "MIGRATION", "STATUS", "ALL"))
                .flatMap(List::stream)
                .map(BuilderFactory.ENCODED_OBJECT_MAP::build);
    }

    private String pod(Object nodeId) {
        String nodes = primaries.get(0).clusterNodes();
        return shop.pods("redis").stream()
                .filter(pod -> nodes.contains(nodeId + " " + pod.getStatus().getPodIP() + ":"))
                .findFirst()
                .orElseThrow()
                .getMetadata()
                .getName();
    }

    @Override
    public void close() {
        for (Jedis primary : primaries) {
            try (primary) {
                primary.configSet(MICROS_PER_KEY, "0");
            } catch (JedisException e) {
                LOG.debug("A killed Redis node restarts without the delay", e);
            }
        }
    }
}
