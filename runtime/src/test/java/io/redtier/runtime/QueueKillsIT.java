package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.queue;
import static io.redtier.runtime.testing.Documents.queues;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.Peer;
import io.redtier.runtime.testing.QueueWorker;
import io.redtier.testredis.RedisServers;
import io.redtier.testredis.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;

/** Processes with workers are killed while jobs are added; each job still runs. */
class QueueKillsIT {
    private static final int JOBS = Tier.isFull() ? 4000 : 1500;
    private static final int KILLS = Tier.isFull() ? 3 : 1;

    @Test
    @Timeout(300)
    void losesNoJobOfAKilledWorker() throws Exception {
        List<Peer> peers = new ArrayList<>();
        try (RedisServers servers = new RedisServers()) {
            RedisServers.Server server = servers.primary();
            PolicyDocument document =
                    queues(standalone(server.address()), Map.of("mail", queue(8, Duration.ofSeconds(2))));
            byte[] json = PolicyDocuments.write(document);
            try (Jedis redis = server.connect();
                    Redtier redtier = Instances.patient().document(document).build()) {
                Queue<Integer> mail = redtier.queue("mail", Integer.class);
                peers.add(Peer.start(json, "work", server.port()));
                peers.add(Peer.start(json, "work", server.port()));
                for (int kill = 0; kill < KILLS; kill++) {
                    int first = kill * JOBS / KILLS;
                    mail.addAll(IntStream.range(first, (kill + 1) * JOBS / KILLS)
                            .mapToObj(i -> NewJob.of(i).withId("j" + i))
                            .toList());
                    eventually("jobs are being done")
                            .until(() -> redis.hlen(QueueWorker.DONE), actual -> actual > first + 50);
                    peers.get(kill).kill();
                    peers.add(Peer.start(json, "work", server.port()));
                }
                eventually("all are done").until(() -> redis.hlen(QueueWorker.DONE), actual -> actual == JOBS);
                eventually("nothing is left over")
                        .until(mail::stats, new QueueStats(0, 0, 0, 0, Duration.ZERO)::equals);
                long repeated = redis.hvals(QueueWorker.DONE).stream()
                        .filter(count -> !count.equals("1"))
                        .count();
                assertThat(repeated)
                        .as("only jobs that a killed process was doing are done twice")
                        .isLessThanOrEqualTo(8L * KILLS);
            } finally {
                for (Peer peer : peers) {
                    peer.close();
                }
            }
        }
    }
}
