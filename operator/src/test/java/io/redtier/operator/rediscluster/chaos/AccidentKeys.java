package io.redtier.operator.rediscluster.chaos;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;

/** How clients store their numbered writes, so that the loss of each write can be detected. */
enum AccidentKeys {
    /** Each write creates a key. */
    GROWING {
        @Override
        void write(Jedis jedis, String tag, long number) {
            jedis.set(tag + number, "value");
        }

        @Override
        Set<String> read(Jedis jedis) {
            return jedis.keys("{*");
        }
    },

    /** Each write sets one bit of an existing key, so an outdated copy has as many keys as a current copy. */
    OVERWRITTEN {
        @Override
        void write(Jedis jedis, String tag, long number) {
            jedis.setbit(tag, number, true);
        }

        @Override
        Set<String> read(Jedis jedis) {
            Set<String> writes = new HashSet<>();
            for (String tag : jedis.keys("{?}")) {
                byte[] bits = jedis.get(tag.getBytes(StandardCharsets.UTF_8));
                IntStream.range(0, bits.length * 8)
                        .filter(number -> (bits[number / 8] & (0x80 >> (number % 8))) != 0)
                        .forEach(number -> writes.add(tag + number));
            }
            return writes;
        }
    };

    abstract void write(Jedis jedis, String tag, long number);

    /** Returns the writes that a primary holds, each as its hash tag followed by its number. */
    abstract Set<String> read(Jedis jedis);

    /** Creates keys that only take time to save and to load. */
    static void pad(Jedis jedis, String tag, int keys) {
        jedis.mset(IntStream.range(0, keys)
                .boxed()
                .flatMap(number -> Stream.of("padding" + tag + number, "value"))
                .toArray(String[]::new));
    }
}
