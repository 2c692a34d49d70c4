package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.products;
import static io.redtier.runtime.testing.Documents.standalone;
import static io.redtier.runtime.testing.Documents.writeBehind;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.testing.FlushWorker;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.Peer;
import io.redtier.testredis.RedisServers;
import io.redtier.testredis.Tier;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;

/** Flushing processes are killed; no change is lost, and no key returns to an older value. */
class WriteBehindKillsIT {
    private static final int KEYS = 40;
    private static final int ROUNDS = 60;
    private static final int KILLS = Tier.isFull() ? 3 : 1;

    @Test
    @Timeout(300)
    void writesEveryKeysLastValueInOrder() throws Exception {
        List<Peer> peers = new ArrayList<>();
        try (RedisServers servers = new RedisServers()) {
            RedisServers.Server server = servers.primary();
            PolicyDocument document = products(standalone(server.address()), writeBehind(1_000_000));
            byte[] json = PolicyDocuments.write(document);
            try (Jedis redis = server.connect();
                    Redtier redtier = Instances.patient().document(document).build()) {
                Cache<Integer> products = redtier.cache("products", Integer.class);
                peers.add(Peer.start(json, "flush", server.port()));
                for (int kill = 0; kill < KILLS; kill++) {
                    peers.add(Peer.start(json, "flush", server.port()));
                    long before = redis.llen(FlushWorker.LOG);
                    for (int round = 0; round < ROUNDS; round++) {
                        for (int key = 0; key < KEYS; key++) {
                            products.put("k" + key, kill * ROUNDS + round);
                        }
                        if (round == ROUNDS / 2) {
                            eventually("changes are being written")
                                    .until(() -> redis.llen(FlushWorker.LOG), actual -> actual > before);
                            peers.get(kill).kill();
                        }
                    }
                }
                eventually("all is written")
                        .until(() -> redtier.writeBehind("products", Integer.class)
                                        .stats()
                                        .pending()
                                == 0);
                int[] last = new int[KEYS];
                for (String line : redis.lrange(FlushWorker.LOG, 0, -1)) {
                    String[] words = line.split(" ", -1);
                    int key = Integer.parseInt(words[0].substring(1));
                    int value = Integer.parseInt(words[1]);
                    assertThat(value).as("order of " + words[0]).isGreaterThanOrEqualTo(last[key]);
                    last[key] = value;
                }
                assertThat(last).containsOnly(KILLS * ROUNDS - 1);
                assertThat(redtier.writeBehind("products", Integer.class)
                                .stats()
                                .dead())
                        .isZero();
            } finally {
                for (Peer peer : peers) {
                    peer.close();
                }
            }
        }
    }
}
