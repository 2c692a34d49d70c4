package io.redtier.backup;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.RedisNode;
import io.redtier.testredis.ServerLine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

@NeedsServers(ServerLine.REDIS_8_8)
class SnapshotSourceIT {

    @TempDir
    Path directory;

    @Test
    void aShardIsNotSavedWhileItImportsSlots() throws IOException {
        ConditionFactory retrying = eventually().ignoreExceptionsInstanceOf(JedisDataException.class);
        try (RedisNode source = node();
                RedisNode target = node();
                RedisNode replica = node()) {
            source.run("CLUSTER ADDSLOTSRANGE 100 16383");
            target.run("CLUSTER ADDSLOTSRANGE 0 99");
            target.run("CLUSTER MEET " + source.host + " 6379");
            target.run("CLUSTER MEET " + replica.host + " 6379");
            retrying.untilAsserted(() -> replica.run("CLUSTER REPLICATE " + target.ask(Jedis::clusterMyId)));
            retrying.untilAsserted(
                    () -> source.run(jedis -> IntStream.range(0, 600).forEach(i -> jedis.set("{a}" + i, "value"))));
            source.run("CONFIG SET rdb-key-save-delay 1000000");
            retrying.untilAsserted(() -> target.run("CLUSTER MIGRATION IMPORT 100 16383"));
            retrying.until(() -> replica.info("master_link_status").equals("up")
                    && !replica.info("db0").isEmpty());

            assertThatThrownBy(() -> slots(target)).hasMessage("slots are being migrated");
            assertThatThrownBy(() -> slots(replica)).hasMessage("slots are being migrated");
            assertThat(slots(source)).isEqualTo("100-16383");

            target.run("CLUSTER MIGRATION CANCEL ALL");
            retrying.until(() -> replica.info("db0").isEmpty());
            assertThat(slots(replica)).isEqualTo("0-99");
        }
    }

    private RedisNode node() throws IOException {
        return new RedisNode(directory, ServerLine.REDIS_8_8.program(), "cluster-enabled yes");
    }

    private String slots(RedisNode node) throws IOException {
        try (SnapshotSource source =
                SnapshotSource.open(node.host, RedisNode.PORT, RedisCredentials.in(directory, Optional.empty()))) {
            return source.slots();
        }
    }
}
