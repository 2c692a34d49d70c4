package io.redtier.sample.page;

import java.net.URI;
import java.time.Duration;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientPauseMode;

/** Pauses a Redis. This needs a user of its own, because the app's user lacks the permission. */
final class RedisPause {
    private RedisPause() {}

    /** @param redis {@code redis://user:password@host:port} */
    static void pause(URI redis, Duration time) {
        try (Jedis jedis = new Jedis(redis)) {
            jedis.clientPause(time.toMillis(), ClientPauseMode.ALL);
        }
    }
}
