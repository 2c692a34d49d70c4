package io.redtier.operator.rediscluster.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.rediscluster.redis.AofDamage.Stage;
import org.junit.jupiter.api.Test;

class AofDamageTest {

    private static final String HEALTHY = """
            run_id:first
            aof_enabled:1
            aof_rewrites:4
            aof_rewrite_in_progress:0
            aof_last_bgrewrite_status:ok
            aof_last_write_status:ok
            """;

    private AofDamage damage = AofDamage.UNKNOWN;

    @Test
    void aRewriteThatStartedDuringTheErrorDoesNotCount() {
        assertThat(after()).isEqualTo(Stage.INTACT);
        assertThat(after("aof_last_write_status:err")).isEqualTo(Stage.WRITES_FAILING);
        assertThat(after("aof_rewrites:5", "aof_rewrite_in_progress:1")).isEqualTo(Stage.REWRITING);
        assertThat(after("aof_rewrites:5")).isEqualTo(Stage.REWRITE_DUE);
        assertThat(after("aof_rewrites:6")).isEqualTo(Stage.INTACT);
    }

    @Test
    void aFailedRewriteDoesNotCount() {
        assertThat(after("errorstat_MISCONF:count=1")).isEqualTo(Stage.REWRITE_DUE);
        assertThat(after("errorstat_MISCONF:count=1", "aof_rewrites:5", "aof_last_bgrewrite_status:err"))
                .isEqualTo(Stage.REWRITE_DUE);
    }

    @Test
    void anErrorDuringTheRewriteNeedsAnotherRewrite() {
        after("errorstat_MISCONF:count=1");
        assertThat(after("errorstat_MISCONF:count=2", "aof_rewrites:5")).isEqualTo(Stage.REWRITE_DUE);
        assertThat(after("errorstat_MISCONF:count=2", "aof_rewrites:6")).isEqualTo(Stage.INTACT);
        assertThat(after("errorstat_MISCONF:count=2", "aof_rewrites:6")).isEqualTo(Stage.INTACT);
    }

    @Test
    void resetStatisticsNeitherHideTheDamageNorPreventItsRepair() {
        after("errorstat_MISCONF:count=1");
        assertThat(after("aof_rewrites:0")).isEqualTo(Stage.REWRITE_DUE);
        assertThat(after("aof_rewrites:1")).isEqualTo(Stage.INTACT);
    }

    @Test
    void aRestartedRedisHasLoadedItsFile() {
        after("aof_last_write_status:err");
        assertThat(after("run_id:second")).isEqualTo(Stage.INTACT);
    }

    @Test
    void aFailedSnapshotNeedsNoRewrite() {
        assertThat(after("aof_enabled:0", "errorstat_MISCONF:count=1")).isEqualTo(Stage.INTACT);
    }

    private Stage after(String... fields) {
        damage = damage.after(Info.parse(HEALTHY + String.join("\n", fields)));
        return damage.stage();
    }
}
