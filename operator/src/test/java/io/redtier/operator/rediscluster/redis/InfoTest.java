package io.redtier.operator.rediscluster.redis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InfoTest {

    @Test
    void theVersionIsTheServersOwnAndNotTheOneItStandsInFor() {
        assertThat(Info.parse("redis_version:7.0.15\r\n").data().version()).isEqualTo("7.0.15");
        assertThat(Info.parse("redis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:8.0.1\r\n")
                        .data()
                        .version())
                .isEqualTo("8.0.1");
        assertThat(Info.parse("redis_version:7.2.4\r\nvalkey_version:8.0.1\r\n")
                        .data()
                        .server())
                .isEqualTo("Valkey 8.0.1");
    }

    @Test
    void whatCountsForAVolumeIsTheFileThatRedisStartsFrom() {
        assertThat(unsaved("0", "err", "ok")).isTrue();
        assertThat(unsaved("1", "err", "ok")).isFalse();
        assertThat(unsaved("1", "ok", "err")).isTrue();
    }

    private static boolean unsaved(String appendOnly, String snapshot, String appended) {
        return Info.parse("aof_enabled:" + appendOnly + "\r\nrdb_last_bgsave_status:" + snapshot
                        + "\r\naof_last_write_status:" + appended + "\r\n")
                .data()
                .unsaved();
    }
}
