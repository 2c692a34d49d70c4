package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.model.PodRef;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.PodPlacement;
import io.redtier.operator.rediscluster.sentinel.ClusterView;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nodes that take connections and then say nothing, as frozen ones do. */
@Timeout(300)
class SilentNodesIT {

    private static final int MANY = 40;
    private static final Duration LONG = Duration.ofMinutes(10);

    private final String network = "127." + ThreadLocalRandom.current().nextInt(60, 90) + "."
            + ThreadLocalRandom.current().nextInt(256) + ".";
    private final TopologyObserver observer =
            new TopologyObserver(new ClusterMemory(), new Connections(LONG, LONG), Clock.systemUTC());

    @Test
    void manyOfOneClusterDoNotDelayTheLookAtAnother() throws IOException {
        List<Socket> taken = new CopyOnWriteArrayList<>();
        List<ServerSocket> frozen = new ArrayList<>();
        for (int i = 1; i <= MANY; i++) {
            frozen.add(new ServerSocket(6379, 8, InetAddress.getByName(network + i)));
        }
        try {
            CompletableFuture<ClusterView> slow = CompletableFuture.supplyAsync(
                    () -> look("slow", MANY, 1), Thread.ofPlatform().daemon()::start);
            for (ServerSocket socket : frozen) {
                taken.add(socket.accept());
            }

            ClusterView other = look("other", 1, MANY + 1); // nothing listens there

            assertThat(other.nodes()).extracting(NodeView::state).containsExactly(NodeView.State.DOWN);
            assertThat(slow).isNotDone();
            for (Socket socket : taken) {
                socket.close();
            }
            eventually("all of the others were asked").untilAsserted(() -> assertThat(slow)
                    .isCompletedWithValueMatching(view -> view.nodes().size() == MANY));
        } finally {
            for (ServerSocket socket : frozen) {
                socket.close();
            }
            observer.stop();
        }
    }

    private ClusterView look(String cluster, int pods, int firstHost) {
        List<PodRef> refs = IntStream.range(0, pods)
                .mapToObj(i -> new PodRef(
                        cluster + "-" + i,
                        "u" + i,
                        network + (firstHost + i),
                        true,
                        PodRef.Storage.VOLUME,
                        false,
                        "",
                        PodPlacement.NONE))
                .toList();
        return observer.observe(
                new ClusterCredentials("shop", "uid", cluster, Optional.empty(), Optional.empty()),
                refs,
                List.of(),
                "",
                "",
                new ObservedNodeConfig(List.of(), false, false));
    }
}
