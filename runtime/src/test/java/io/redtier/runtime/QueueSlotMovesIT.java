package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.cluster;
import static io.redtier.runtime.testing.Documents.queue;
import static io.redtier.runtime.testing.Documents.queues;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.RedisClusters;
import io.redtier.testredis.RedisServers;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The slot of a queue migrates between nodes while its jobs run. */
class QueueSlotMovesIT {
    private static final int JOBS = 3000;

    @Test
    @Timeout(180)
    void loseNoJob() throws Exception {
        try (RedisServers servers = new RedisServers()) {
            RedisClusters nodes = RedisClusters.start(servers, false);
            try (Redtier redtier = Instances.patient()
                    .document(queues(cluster(nodes.endpoints()), Map.of("mail", queue(16, Duration.ofHours(1)))))
                    .build()) {
                Instances.awaitConnected(redtier);
                Queue<Integer> mail = redtier.queue("mail", Integer.class);
                mail.add(NewJob.of(-1).after(Duration.ofHours(1)));
                mail.addAll(IntStream.range(0, JOBS).mapToObj(NewJob::of).toList());
                Map<Integer, Integer> done = new ConcurrentHashMap<>();
                mail.work(job -> {
                    TimeUnit.MILLISECONDS.sleep(4);
                    done.merge(job.payload(), 1, Integer::sum);
                });
                int moves = 0;
                int shard = RedisClusters.shardOf("catalog:queue:{mail}");
                while (done.size() < JOBS && moves < 10) {
                    int before = done.size();
                    nodes.moveSlot("catalog:queue:{mail}", shard, (shard + 1) % 3);
                    shard = (shard + 1) % 3;
                    moves++;
                    eventually("the work goes on").until(() -> done.size() > before + 100 || done.size() == JOBS);
                }
                eventually("every job is done").until(done::size, size -> size == JOBS);
                assertThat(moves).isGreaterThan(1);
                assertThat(done.values()).containsOnly(1);
                eventually("only the delayed one is left")
                        .until(mail::stats, new QueueStats(0, 0, 1, 0, Duration.ZERO)::equals);
            }
        }
    }
}
