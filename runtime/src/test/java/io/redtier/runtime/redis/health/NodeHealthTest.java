package io.redtier.runtime.redis.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.UnusableNode;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

class NodeHealthTest {
    private static final Failure TIMEOUT = Failure.of(new JedisConnectionException(new SocketTimeoutException()));

    private final NodeHealth health = new NodeHealth("node");

    @Test
    void anyNumberOfSilentWritesLeavesReadsTrusted() {
        for (int i = 0; i < 100; i++) {
            health.failed(TIMEOUT, 0, false);
        }

        assertThat(health.isClosed()).isFalse();
        assertThat(health.isTrusted(false)).isFalse();
        assertThat(health.isTrusted(true)).isTrue();
        health.probeSucceeded();
        assertThat(health.isTrusted(true)).isTrue();
    }

    @Test
    void aSilentReadEndsTheTrustUntilAProbeSucceeds() {
        health.failed(TIMEOUT, 0, true);
        health.failed(TIMEOUT, 0, false);
        assertThat(health.isTrusted(true)).isFalse();

        health.probeSucceeded();
        assertThat(health.isTrusted(true)).isTrue();
    }

    @Test
    void aDemotedNodeIsNotTrustedWithReads() {
        health.failed(Failure.of(new JedisDataException("READONLY replica")), 0, false);

        assertThat(health.isTrusted(true)).isFalse();
        assertThat(health.whyUnusable()).isNull();
    }

    @Test
    void aFailedProbeRulesOutAPause() {
        health.failed(TIMEOUT, 0, false);
        health.probeFailed();

        assertThat(health.mayBePaused()).isFalse();
        assertThat(health.isTrusted(true)).isFalse();
        assertThat(health.whyUnusable()).isEqualTo(UnusableNode.UNREACHABLE);
    }

    @Test
    void theFailuresOfAShardDoNotCountForTheWholeCluster() {
        for (int i = 0; i < 100; i++) {
            assertThat(health.failed(TIMEOUT.onShard("shard").failure(), 0, true))
                    .isFalse();
        }

        assertThat(health.isTrusted(false)).isTrue();
    }
}
