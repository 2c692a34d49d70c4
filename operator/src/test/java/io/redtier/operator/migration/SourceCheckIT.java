package io.redtier.operator.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.rediscluster.Mode;
import io.redtier.operator.externalredis.ExternalAccess.Login;
import io.redtier.operator.externalredis.ExternalNodes;
import io.redtier.operator.migration.Compatibility.Target;
import io.redtier.runtime.protocol.InfoReply;
import io.redtier.testredis.RedisProcess;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** The checks before a copy, against real servers. */
class SourceCheckIT extends MigrationFixture {

    @Test
    void eachProblemHasARemedyAndTheSourceIsNeverModified() {
        RedisProcess source = primary();
        RedisProcess node = servers.redis("--maxmemory", "4mb");
        Target target = new Target(Mode.Sentinel, InfoReply.parse(on(node, Jedis::info)), 4);
        ExternalNodes admin = external(Mode.Standalone, source.host());
        on(source, jedis -> jedis.set("key", "value"));
        Object settings = on(source, jedis -> jedis.configGet("*"));
        String changes = InfoReply.parse(on(source, Jedis::info)).text("rdb_changes_since_last_save");

        assertCheck(admin, target, "ChecksPassed", "1 keys");
        assertThat(SourceCheck.run(admin, Optional.empty()).condition().reason())
                .isEqualTo("WaitingForPods");
        assertCheck(
                external(Mode.Standalone, source.host(), new Login(null, "wrong")),
                target,
                "WrongPassword",
                "correct the username and password");
        assertCheck(as("+ping", source), target, "PermissionDenied", "+info");
        assertCheck(as("+ping +info +replconf", source), target, "ReplicationDenied", "+psync");
        assertCheck(as("+ping +info +psync", source), target, "ReplicationDenied", "+replconf");
        assertCheck(as(COPY_RULES, source), target, "ChecksPassed", Compatibility.CUT_OVER_RULES);
        assertCheck(
                as(COPY_RULES + " " + Compatibility.CUT_OVER_RULES + " +config|get", source),
                target,
                "ChecksPassed",
                "stop the writers yourself");
        assertCheck(admin, new Target(Mode.Cluster, target.info(), 1), "ModeMismatch", "mode: Sentinel");

        InfoReply after = InfoReply.parse(on(source, Jedis::info));
        assertThat(after.fields())
                .containsEntry("total_forks", "0")
                .containsEntry("sync_full", "0")
                .containsEntry("rdb_changes_since_last_save", changes);
        Object settingsAfter = on(source, jedis -> jedis.configGet("*"));
        assertThat(settingsAfter).isEqualTo(settings);

        on(source, jedis -> jedis.eval("redis.call('select', 9); redis.call('set', 'key', 1)"));
        assertCheck(admin, target, "TooManyDatabases", "set databases in spec.config to 10");
        on(source, jedis -> jedis.setrange("large", 5 << 20, "x"));
        assertThat(SourceCheck.run(admin, Optional.of(target)).condition())
                .returns("SourceTooLarge", StatusCondition::reason)
                .extracting(StatusCondition::message)
                .asString()
                .contains("maxmemory of the RedisCluster is 4Mi", "database 9");

        RedisProcess managed = servers.redis("--rename-command", "PSYNC", "", "--rename-command", "CONFIG", "");
        assertCheck(external(Mode.Standalone, managed.host()), target, "ReplicationDisabled", "spec.restoreFrom");
    }

    private static ExternalNodes as(String rules, RedisProcess source) {
        return external(Mode.Standalone, source.host(), user(rules, source));
    }

    private static void assertCheck(ExternalNodes source, Target target, String reason, String remedy) {
        SourceCheck check = SourceCheck.run(source, Optional.of(target));

        assertThat(check.condition().reason()).as(check.condition().message()).isEqualTo(reason);
        assertThat(check.condition().message()).contains(remedy);
        assertThat(check.passed()).isEqualTo(reason.equals("ChecksPassed"));
    }
}
