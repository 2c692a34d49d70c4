package io.redtier.runtime.redis.data;

import static io.redtier.runtime.redis.data.PrefixedData.atLeast;
import static io.redtier.runtime.redis.data.PrefixedData.atLeastOne;

import io.redtier.runtime.RedisData;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.data.PrefixedData.Key;
import io.redtier.runtime.redis.script.Script;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.params.ZRangeParams;
import redis.clients.jedis.resps.Tuple;

/** Maps the data structures of {@link RedisData} to Redis commands. Stateless. */
final class JedisStructures {
    private static final long LARGEST_BIT = (1L << 32) - 1;
    private static final Script PUSH = Script.load("list_push");
    private static final Script TAKE = Script.load("counter_take");
    private static final Script TRANSFER = Script.load("counter_transfer");

    private JedisStructures() {}

    private static byte[] bytes(Object value) {
        return value.toString().getBytes(StandardCharsets.UTF_8);
    }

    record JedisSortedSet(Key key) implements RedisData.SortedSet {
        @Override
        public boolean add(String member, double score) {
            return key.call(Repeat.PATIENT, (redis, name) -> redis.zadd(name, score, member)) > 0;
        }

        @Override
        public long addAll(Map<String, Double> scores) {
            return key.call(Repeat.PATIENT, (redis, name) -> redis.zadd(name, scores));
        }

        @Override
        public double increment(String member, double by) {
            return key.once((redis, name) -> redis.zincrby(name, by, member));
        }

        @Override
        public boolean remove(String member) {
            return key.once((redis, name) -> redis.zrem(name, member)) > 0;
        }

        @Override
        public OptionalDouble score(String member) {
            Double score = key.call(Repeat.PATIENT_READ, (redis, name) -> redis.zscore(name, member));
            return score == null ? OptionalDouble.empty() : OptionalDouble.of(score);
        }

        @Override
        public OptionalLong rankFromTop(String member) {
            Long rank = key.call(Repeat.PATIENT_READ, (redis, name) -> redis.zrevrank(name, member));
            return rank == null ? OptionalLong.empty() : OptionalLong.of(rank);
        }

        @Override
        public List<RedisData.Scored> top(long skip, long count) {
            long last = atLeast(0, "skip", skip) + atLeastOne("count", count) - 1;
            return scored(key.call(
                    Repeat.PATIENT_READ,
                    (redis, name) -> redis.zrangeWithScores(
                            name, ZRangeParams.zrangeParams(skip, last).rev())));
        }

        // Older test kits don't know ZRANGE with BYSCORE, which Jedis recommends instead.
        @SuppressWarnings("deprecation")
        @Override
        public List<RedisData.Scored> below(double score, long count) {
            int most = (int) Math.min(atLeastOne("count", count), Integer.MAX_VALUE);
            return scored(key.call(
                    Repeat.PATIENT_READ,
                    (redis, name) -> redis.zrevrangeByScoreWithScores(name, "(" + score, "-inf", 0, most)));
        }

        @Override
        public long countAbove(double score) {
            return key.call(Repeat.PATIENT_READ, (redis, name) -> redis.zcount(name, "(" + score, "+inf"));
        }

        private static List<RedisData.Scored> scored(List<Tuple> tuples) {
            return tuples.stream()
                    .map(tuple -> new RedisData.Scored(tuple.getElement(), tuple.getScore()))
                    .toList();
        }

        @Override
        public long keepTop(long count) {
            long last = -atLeast(0, "count", count) - 1;
            return key.call(Repeat.PATIENT, (redis, name) -> redis.zremrangeByRank(name, 0, last));
        }

        @Override
        public long size() {
            return key.call(Repeat.PATIENT_READ, UnifiedJedis::zcard);
        }
    }

    record JedisBitmap(Key key) implements RedisData.Bitmap {
        @Override
        public boolean set(long bit, boolean value) {
            return key.once((redis, name) -> redis.setbit(name, checked(bit), value));
        }

        @Override
        public boolean get(long bit) {
            return key.call(Repeat.PATIENT_READ, (redis, name) -> redis.getbit(name, checked(bit)));
        }

        @Override
        public long count() {
            return key.call(Repeat.PATIENT_READ, (redis, name) -> redis.bitcount(name));
        }

        private static long checked(long bit) {
            if (bit < 0 || bit > LARGEST_BIT) {
                throw new IllegalArgumentException("bit " + bit + " is out of range; use 0 to " + LARGEST_BIT);
            }
            return bit;
        }
    }

    record JedisHyperLogLog(Key key) implements RedisData.HyperLogLog {
        @Override
        public boolean add(String... elements) {
            return key.call(Repeat.PATIENT, (redis, name) -> redis.pfadd(name, elements)) > 0;
        }

        @Override
        public long count() {
            return key.call(Repeat.PATIENT, (redis, name) -> redis.pfcount(name));
        }
    }

    record JedisList(Key key) implements RedisData.RedisList {
        @Override
        public long pushHead(String element, long keep) {
            return (Long) key.eval(PUSH, List.of(bytes(element), bytes(atLeastOne("keep", keep))));
        }

        @Override
        public long pushTail(String element) {
            return key.once((redis, name) -> redis.rpush(name, element));
        }

        @Override
        public Optional<String> popHead() {
            return Optional.ofNullable(key.once((redis, name) -> redis.lpop(name)));
        }

        @Override
        public List<String> range(long skip, long count) {
            long last = atLeast(0, "skip", skip) + atLeastOne("count", count) - 1;
            return key.call(Repeat.PATIENT_READ, (redis, name) -> redis.lrange(name, skip, last));
        }

        @Override
        public long size() {
            return key.call(Repeat.PATIENT_READ, UnifiedJedis::llen);
        }
    }

    record JedisCounter(Key key) implements RedisData.Counter {
        @Override
        public long add(long amount) {
            return key.once((redis, name) -> redis.incrBy(name, amount));
        }

        @Override
        public OptionalLong takeIfEnough(long amount) {
            Object left = key.eval(TAKE, List.of(bytes(atLeastOne("amount", amount))));
            return left == null ? OptionalLong.empty() : OptionalLong.of((Long) left);
        }

        @Override
        public OptionalLong transferIfEnough(String to, long amount) {
            Object left = key.eval(TRANSFER, to, List.of(bytes(atLeastOne("amount", amount))));
            return left == null ? OptionalLong.empty() : OptionalLong.of((Long) left);
        }

        @Override
        public long get() {
            String value = key.call(Repeat.PATIENT_READ, (redis, name) -> redis.get(name));
            return value == null ? 0 : Long.parseLong(value);
        }
    }

    record JedisCounters(Key key) implements RedisData.Counters {
        @Override
        public long add(String field, long amount) {
            return key.once((redis, name) -> redis.hincrBy(name, field, amount));
        }

        @Override
        public long get(String field) {
            String value = key.call(Repeat.PATIENT_READ, (redis, name) -> redis.hget(name, field));
            return value == null ? 0 : Long.parseLong(value);
        }

        @Override
        public Map<String, Long> all() {
            Map<String, Long> numbers = new HashMap<>();
            key.call(Repeat.PATIENT_READ, UnifiedJedis::hgetAll)
                    .forEach((field, value) -> numbers.put(field, Long.valueOf(value)));
            return numbers;
        }
    }
}
