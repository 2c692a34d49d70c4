package io.redtier.operator.rediscluster.redis.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.redis.LocalPods;
import io.redtier.operator.rediscluster.redis.LocalShards;
import io.redtier.operator.rediscluster.sharding.ShardNode;
import io.redtier.operator.rediscluster.sharding.Slots;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.util.JedisClusterCRC16;

/** All keys of a queue share a slot, and its calls get TRYAGAIN until the last one has moved. */
class KeyTransferIT {

    @Test
    void aSingleSlotMovesInFullPipelinesOfShortCommands(@TempDir Path directory) throws IOException {
        try (LocalShards shards = new LocalShards(directory, "c1")) {
            int slot = JedisClusterCRC16.getSlot("{queue}");
            ShardNode source = shards.owner("{queue}");
            ShardNode target = shards.node(source.pod().equals("shop-0") ? "shop-1" : "shop-0");
            try (Jedis from = shards.open(source.pod());
                    Jedis to = shards.open(target.pod())) {
                from.eval("for i = 1, 8000 do redis.call('SET', KEYS[1] .. i, i) end", 1, "{queue}");
                to.clusterSetSlotImporting(slot, source.id());
                from.clusterSetSlotMigrating(slot, target.id());
                from.configResetStat();
                KeyTransfer keys = new KeyTransfer(
                        from,
                        source.pod(),
                        target.pod(),
                        target.ip(),
                        List.of("AUTH", LocalPods.PASSWORD),
                        1 << 30,
                        (key, transfer) -> transfer.run());

                assertThat(keys.move(Slots.of(List.of(slot)), () -> false)).isTrue();

                assertThat(to.clusterCountKeysInSlot(slot)).isEqualTo(8000);
                assertThat(from.info("commandstats"))
                        .contains("cmdstat_cluster|getkeysinslot:calls=11,", "cmdstat_migrate:calls=80,");
            }
        }
    }
}
