package io.redtier.runtime.testing;

import java.util.Arrays;
import java.util.List;
import redis.clients.jedis.Jedis;

/** Runs the scripts of version 0.1.0, to write data in format 1. */
public final class OldScripts {
    private final Jedis redis;

    public OldScripts(Jedis redis) {
        this.redis = redis;
    }

    public Object eval(String script, List<String> keys, Object... arguments) {
        return redis.eval(
                FormatOne.source(script),
                keys,
                Arrays.stream(arguments).map(String::valueOf).toList());
    }
}
