package io.redtier.runtime.limit;

import static io.redtier.runtime.testing.Documents.limit;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.FormatOne;
import io.redtier.runtime.testing.LuaSources;
import io.redtier.runtime.testing.OneRedis;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;

/** A limit continues the counters that version 0.1.0 wrote. */
class LimitFormatsIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    @ParameterizedTest
    @EnumSource(value = Algorithm.class, mode = EnumSource.Mode.MATCH_ALL, names = Documents.RATE_ALGORITHMS)
    void aCounterOfFormat1IsContinued(Algorithm algorithm) {
        PreparedLimit limit =
                new PreparedLimit("shared", limit("shared", algorithm, new Rate(10, Duration.ofHours(1), null)));
        byte[] key = limit.key("bob").getBytes(StandardCharsets.UTF_8);
        List<byte[]> arguments = LimitCall.arguments(LimitCall.Mode.COUNT, List.of(new LimitCall(limit, "bob", 1)));
        try (Jedis redis = REDIS.server().connect()) {
            byte[] present = LuaSources.of("memory", "limits").getBytes(StandardCharsets.UTF_8);
            FormatOne older = new FormatOne(redis);
            for (int i = 0; i < 5; i++) {
                assertThat(allowed(older.askLimit(key, arguments))).isTrue();
            }
            for (int i = 0; i < 5; i++) {
                assertThat(allowed((byte[]) redis.eval(present, List.of(key), arguments)))
                        .isTrue();
            }
            assertThat(allowed((byte[]) redis.eval(present, List.of(key), arguments)))
                    .isFalse();
        }
    }

    private static boolean allowed(byte[] reply) {
        return ByteBuffer.wrap(reply).getDouble() == 1;
    }
}
