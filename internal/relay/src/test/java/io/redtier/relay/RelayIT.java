package io.redtier.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.relay.api.RelayConfig.Login;
import io.redtier.relay.api.RelayConfig.Shard;
import io.redtier.relay.api.RelayStatus.Problem;
import io.redtier.relay.api.RelayStatus.Reason;
import io.redtier.runtime.protocol.RespConnection;
import io.redtier.testredis.RedisNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The relay between two real servers. */
class RelayIT extends RelayFixture {

    @Test
    void keepsTheCopyOfASourceThatRestartsEmptyUntilTheResyncIsApproved() throws IOException {
        RedisNode primary = redis("user copy on >secret +psync +replconf +ping +info");
        primary.run("DEBUG POPULATE 1000");
        source = standalone(primary, new Login("copy", "outdated"));
        startRelay();
        RedisNode follower = follower(PORT);
        assertThat(awaitProblem(0, Reason.AuthenticationFailed).message()).contains("spec.auth.secretRef");

        source = standalone(primary, new Login("copy", "secret"));
        writeConfig();
        awaitInSync(0, primary, follower);
        assertThat(status(0).links().get(0).copiedBytes()).isGreaterThan(10_000);
        primary.run("SET later value EX 1000");
        awaitInSync(0, primary, follower);
        long expiry = primary.ask(jedis -> jedis.pexpireTime("later"));
        assertThat(follower.<Long>ask(jedis -> jedis.pexpireTime("later"))).isEqualTo(expiry);

        // The relay restarts too, and clients refill the source before the relay sees it.
        shards = List.of(new Shard(PORT, null, status(0).memo()));
        stopRelay();
        primary.close();
        primary.start();
        primary.run("DEBUG POPULATE 900 refilled");
        startRelay();
        Problem withheld = awaitProblem(0, Reason.ResyncNeedsApproval);
        assertThat(follower.keys()).isEqualTo(1001);
        assertThat(primary.info("sync_full")).isEqualTo("0");

        approved = List.of(withheld.approval());
        applyConfig();
        awaitInSync(0, primary, follower);
        assertThat(follower.keys()).isEqualTo(900);
    }

    @Test
    void servesDataOnlyToNodesAndItsStatusOnlyToTheOperator() throws IOException {
        RedisNode primary = redis();
        source = standalone(primary, null);
        startRelay();

        try (RespConnection client = RespConnection.open(host, PORT, null, Duration.ofSeconds(60))) {
            assertThatThrownBy(() -> client.call("PSYNC", "?", "-1")).hasMessageStartingWith("NOAUTH");
            assertThatThrownBy(() -> client.call("AUTH", "redtier-replication", "outdated"))
                    .hasMessageStartingWith("WRONGPASS");
            assertThatThrownBy(() -> client.call("RELAY", "STATUS")).hasMessageStartingWith("NOAUTH");
            client.call("AUTH", NODE_KEY);
            assertThatThrownBy(() -> client.call("RELAY", "APPLY", config().toJson()))
                    .hasMessageStartingWith("READONLY");
            assertThatThrownBy(() -> client.call("SYNC")).hasMessageStartingWith("READONLY");
            assertThatThrownBy(() -> client.call("SET", "key", "value")).hasMessageStartingWith("READONLY");
        }
        assertThat(primary.keys()).isZero();
        assertThat(primary.info("sync_full")).isEqualTo("0");
    }
}
