package io.redtier.operator.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.crds.rediscluster.Mode;
import io.redtier.crds.rediscluster.SourceStatus;
import io.redtier.operator.externalredis.ExternalNodes;
import io.redtier.operator.externalredis.Obstacle;
import io.redtier.operator.migration.audit.SettingsComparison;
import io.redtier.testredis.RedisProcess;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.params.ClientKillParams;

/** Cut-overs to real replicas that reach the offset of their source, but are not safe to promote. */
class PromotionGateIT extends MigrationFixture {

    private final CutOver cutOver = new CutOver(FENCE, true, clock);

    @Test
    void aSkippedCommandBlocksUntilAFullCopyReplacesTheData() {
        RedisProcess source = primary();
        RedisProcess copy = copyOf(source, "--rename-command", "APPEND", "");
        Copies target = new Copies(copy);
        ExternalNodes external = external(Mode.Standalone, source.host());
        on(source, jedis -> jedis.append("log", "entry"));
        advanceTo("CopyDiverged", cutOver, external, target);

        on(copy, jedis -> jedis.clientKill(new ClientKillParams().type(ClientType.MASTER)));
        on(copy, Jedis::configResetStat);
        until(() -> on(source, Jedis::info), info -> info.contains("sync_partial_ok:1"));
        awaitLink(copy);
        advanceTo("CopyDiverged", cutOver, external, target);

        // A source that becomes a primary twice forgets its replication history.
        on(source, jedis -> {
            AbstractTransaction together = jedis.multi();
            for (int i = 0; i < 2; i++) {
                together.sendCommand(Node.command("REPLICAOF"), "127.0.0.1", "1");
                together.sendCommand(Node.command("REPLICAOF"), "NO", "ONE");
            }
            return together.exec();
        });
        advanceTo("CutOverComplete", cutOver, external, target);
        String log = on(copy, jedis -> jedis.get("log"));
        assertThat(log).isEqualTo("entry");
    }

    @Test
    void aCommandThatIsSkippedJustBeforeTheFenceEndsThePause() throws Obstacle {
        RedisProcess source = primary();
        Copies target = new Copies(copyOf(source, "--rename-command", "APPEND", ""));
        ExternalNodes external = external(Mode.Standalone, source.host());
        try (SourceNodes nodes = SourceNodes.connect(external, true);
                Handover handover = new Handover(external, nodes, target, FENCE)) {
            until(() -> on(source, jedis -> jedis.set("first", "1") + jedis.waitReplicas(1, 100)), "OK1"::equals);
            handover.connect();
            on(source, jedis -> jedis.append("log", "entry"));

            assertThatThrownBy(handover::withFence).hasMessageContaining("could not apply");
        }

        assertThat(target.committed).isNull();
        advanceTo("CopyDiverged", cutOver, external, target);
        assertThat(setting(source, "min-replicas-to-write")).isEqualTo("0");
    }

    @Test
    void aCopyAboveMaxmemoryWaitsAndForceNamesTheRisk() throws Obstacle {
        RedisProcess source = servers.redis("--hash-max-listpack-entries", "1000");
        on(source, jedis -> jedis.eval("for h=1,150 do for f=1,700 do redis.call('HSET', h, f, f) end end"));
        RedisProcess copy = copyOf(source, "--maxmemory", "3mb", "--maxmemory-policy", "allkeys-lru");
        Copies target = new Copies(copy);
        ExternalNodes external = external(Mode.Standalone, source.host());

        advanceTo("CopyTooLarge", cutOver, external, target);
        assertThat(new SettingsComparison(
                                target.gate.source,
                                List.of(target.gate.nodes.get(0).settings()),
                                false)
                        .condition(false)
                        .message())
                .endsWith("spec.memory.policy: noeviction, spec.config.hash-max-listpack-entries: \"1000\"");

        on(copy, jedis -> jedis.configSet("replica-ignore-maxmemory", "no"));
        until(() -> on(copy, Jedis::dbSize), keys -> keys < 150);
        on(copy, jedis -> jedis.configSet("maxmemory", "64mb"));
        advanceTo("CopyDiverged", cutOver, external, target);

        SourceStatus status = new SourceStatus();
        status.setCopiedAt("2027-01-01T00:00:00Z");
        assertThat(ForcedPromotion.run(status, target).message()).contains("lacks keys that copy-0 evicted");
    }

    @Test
    void aSourceWithoutConfigIsComparedByInfo() {
        RedisProcess source = servers.redis("--appendonly", "yes", "--rename-command", "CONFIG", "");

        SourceCheck check = SourceCheck.run(external(Mode.Standalone, source.host()), Optional.empty());

        assertThat(check.settings().get(0).values())
                .hasSize(3)
                .containsEntry("appendonly", "yes")
                .containsEntry("maxmemory-policy", "noeviction");
    }
}
