package io.redtier.testredis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

class RedisProcessIT {

    /** Under 127.0.0.1:6379, a sentinel of a test would find and reconfigure the developer's own Redis. */
    @Test
    void aPrimaryKnowsItsReplicaByTheReplicasOwnAddress(@TempDir Path directory) {
        try (RedisProcess primary = RedisProcess.start(directory, "--protected-mode", "no");
                RedisProcess replica =
                        RedisProcess.withPassword(directory, "secret", "--replicaof", primary.host(), "6379");
                Jedis redis = primary.connect()) {
            String replication = eventually().until(() -> redis.info("replication"), info -> info.contains(":ip="));

            assertThat(replication).contains(":ip=" + replica.host() + ",");
        }
    }
}
