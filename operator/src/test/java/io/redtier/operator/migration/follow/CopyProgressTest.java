package io.redtier.operator.migration.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.MigrationConditions.SourceFollowing;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.crds.rediscluster.SourcePhase;
import io.redtier.crds.rediscluster.SourceStatus;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.NodeView.Data;
import io.redtier.operator.rediscluster.plan.NodeView.Role;
import io.redtier.operator.status.Brief;
import io.redtier.relay.api.RelayStatus;
import io.redtier.relay.api.RelayStatus.LinkStatus;
import io.redtier.relay.api.RelayStatus.Problem;
import io.redtier.relay.api.RelayStatus.Reason;
import io.redtier.relay.api.RelayStatus.ShardStatus;
import io.redtier.relay.api.RelayStatus.State;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopyProgressTest {

    private static final Instant NOW = Instant.parse("2026-12-26T10:00:00Z");
    private static final LinkStatus STREAMING = new LinkStatus("a", State.Streaming, 700, 700, 0, 9, 0, 0);

    @Test
    void sumsTheBytesOfAllShardsAndEstimatesByTheSlowest() {
        SourceStatus status = progress(
                        new SourceStatus(),
                        NOW,
                        shard(-1, null, copying(100, 1000)),
                        shard(-1, null, copying(300, 500)))
                .status();

        assertThat(status.getPhase()).isEqualTo(SourcePhase.Copying);
        assertThat(status.getBytesCopied()).isEqualTo(400);
        assertThat(status.getEstimatedSecondsRemaining()).isEqualTo(91);
        assertThat(status.getCopiedAt()).isNull();
    }

    @Test
    void theCopyIsCompleteOnlyWhenEveryShardStreams() {
        assertThat(progress(new SourceStatus(), NOW, shard(0, null, STREAMING), shard(-1, null))
                        .status()
                        .getCopiedAt())
                .isNull();
        assertThat(following().getCopiedAt()).isEqualTo(NOW.toString());
    }

    @Test
    void aCopyThatKeepsUpChangesTheStatusOnlyNowAndThen() {
        assertThat(progress(following(), NOW.plusSeconds(3), shard(0, null, STREAMING))
                        .status())
                .isEqualTo(following());
        assertThat(progress(following(), NOW.plusSeconds(3), shard(2500, null, STREAMING))
                        .status()
                        .getLagSeconds())
                .isEqualTo(2);
        assertThat(progress(following(), NOW.plusSeconds(11), shard(0, null, STREAMING))
                        .status()
                        .getLastInSyncAt())
                .isEqualTo("2026-12-26T10:00:11Z");
    }

    @Test
    void theLagGrowsWhileTheRelayIsGoneAndAfterItsRestart() {
        FollowException gone = new FollowException(SourceFollowing.RELAY_UNAVAILABLE, "gone");
        SourceStatus withoutRelay =
                CopyProgress.unknown(following(), gone, NOW.plusSeconds(60)).status();
        SourceStatus restarted =
                progress(withoutRelay, NOW.plusSeconds(90), shard(-1, null)).status();

        assertThat(withoutRelay.getLagSeconds()).isEqualTo(60);
        assertThat(restarted.getLagSeconds()).isEqualTo(90);
        assertThat(restarted.getPhase()).isEqualTo(SourcePhase.Interrupted);
        assertThat(restarted.getBytesCopied()).isEqualTo(700);
    }

    @Test
    void aRequestForApprovalComesFirstAndKeepsItsCommandWhenShortened() {
        CopyProgress progress = progress(
                following(),
                NOW,
                shard(0, new Problem(Reason.SourceUnreachable, "down", null)),
                shard(0, new Problem(Reason.ResyncNeedsApproval, "the source is empty ".repeat(7), "abc123")));

        assertThat(progress.condition().reason()).isEqualTo("ResyncNeedsApproval");
        assertThat(Brief.of(progress.condition().message()))
                .contains("kubectl annotate rdc shop -n prod --overwrite redtier.io/approve=abc123");
    }

    private static SourceStatus following() {
        return progress(new SourceStatus(), NOW, shard(0, null, STREAMING)).status();
    }

    private static CopyProgress progress(SourceStatus before, Instant now, ShardStatus... shards) {
        RedisCluster cluster = new RedisCluster();
        cluster.getMetadata().setName("shop");
        cluster.getMetadata().setNamespace("prod");
        Data data = new Data(Role.REPLICA, "source", "", 9, 1, "relay", true, "7.0");
        NodeView follower = new NodeView("shop-0", "uid", "a", NodeView.State.UP, false, "", data);
        return CopyProgress.of(
                cluster,
                before,
                new RelayStatus("", List.of(shards)),
                Collections.nCopies(shards.length, follower),
                now);
    }

    private static LinkStatus copying(long copied, long total) {
        return new LinkStatus("a", State.Copying, copied, total, 10, 0, -1, -1);
    }

    private static ShardStatus shard(long lagMillis, Problem problem, LinkStatus... links) {
        return new ShardStatus(7000, "host:6379", "source", 9, 1, 1, false, lagMillis, List.of(links), problem, null);
    }
}
