package io.redtier.operator.rediscluster.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.CommandListFilterByParams;

/** A client of a source that uses every write command that the server lists. Each round writes new keys. Thread-safe. */
final class EveryWrite implements AutoCloseable {

    /** {@code @} starts a key of the round, {@code #} is a random number, and {@code $} starts a variable. */
    private static final String ROUND = """
            SET @s #; APPEND @s x; SETRANGE @s 20 #; GETSET @s v#; GETEX @s EX 9000; SETNX @nx #; SETEX @ex 9000 #
            PSETEX @px 9000000 #; SET @brief # PX 5; MSET @m1 # @m2 # @m3 #; MSETNX @m4 # @m5 #; GETDEL @m1; DEL @m2
            UNLINK @m3; INCR @n; INCRBY @n #; DECR @n; DECRBY @n #; INCRBYFLOAT @f 0.#; SETBIT @b # 1
            BITFIELD @b INCRBY u8 0 #; BITOP XOR @b2 @b @s; EXPIRE @n 9000; PEXPIRE @f 9000000; EXPIREAT @b $seconds
            PEXPIREAT @b2 $millis; PERSIST @ex; COPY @s @c; RENAME @m4 @r; RENAMENX @m5 @r2; RESTORE @d 0 $dump
            RESTORE-ASKING @d2 9000000 $dump; MIGRATE $sink 6379 @d2 0 20000 REPLACE
            RPUSH @l # # # # # # # # # # # # # # # #; LPUSH @l # 7; LPUSHX @l #; RPUSHX @l #; LINSERT @l AFTER 7 #
            LSET @l 0 #; LREM @l 1 7; LPOP @l; RPOP @l; BLPOP @l 1; BRPOP @l 1; LMPOP 1 @l LEFT; BLMPOP 1 1 @l RIGHT
            LMOVE @l @l2 LEFT RIGHT; BLMOVE @l @l2 RIGHT LEFT 1; RPOPLPUSH @l @l2; BRPOPLPUSH @l @l2 1; LTRIM @l 1 -1
            SORT @l STORE @sorted
            SADD @t a b c d e #; SADD @t2 c d 1 #; SREM @t a; SMOVE @t @t2 b; SUNIONSTORE @t3 @t @t2
            SINTERSTORE @t4 @t @t2; SDIFFSTORE @t5 @t @t2; SPOP @t3 2
            HSET @h a # b # c # d # e #; HMSET @h f # g #; HSETNX @h i #; HINCRBY @h a #; HINCRBYFLOAT @h b 0.#; HDEL @h c
            HEXPIRE @h 9000 FIELDS 1 a; HPEXPIRE @h 9000000 FIELDS 1 b; HEXPIREAT @h $seconds FIELDS 1 d
            HPEXPIREAT @h $millis FIELDS 1 e; HPERSIST @h FIELDS 1 a; HGETDEL @h FIELDS 1 f; HGETEX @h EX 9000 FIELDS 1 g
            HSETEX @h EX 9000 FIELDS 1 j #
            ZADD @z 1 a 2 b 3 c 4 d 5 e 6 f 7 g 8 h 9 i 10 j 11 k 12 l 13 m; ZINCRBY @z 0.# g; ZREM @z a; ZPOPMIN @z
            ZPOPMAX @z; BZPOPMIN @z 1; BZPOPMAX @z 1; ZMPOP 1 @z MIN; BZMPOP 1 1 @z MAX; ZRANGESTORE @z2 @z 0 2
            ZUNIONSTORE @z3 2 @z @z2; ZINTERSTORE @z4 2 @z @z2; ZDIFFSTORE @z5 2 @z @z2; ZREMRANGEBYRANK @z 0 0
            ZREMRANGEBYSCORE @z 10 10; ZADD @lex 0 a 0 b; ZREMRANGEBYLEX @lex [a [a
            GEOADD @g 13.# 38.1 a 15.1 37.# b; GEORADIUS @g 15 37 900 km STORE @g2
            GEORADIUSBYMEMBER @g a 900 km STORE @g3; GEOSEARCHSTORE @g4 @g FROMMEMBER a BYRADIUS 900 km
            PFADD @p # #; PFADD @p2 #; PFMERGE @p3 @p @p2; PFDEBUG TODENSE @p2; DEL @p2
            XADD @x 1-1 f #; XADD @x 2-1 f #; XADD @x 3-1 f #; XADD @x 4-1 f #; XADD @x * f #; XGROUP CREATE @x g 0
            XGROUP CREATE @x g2 0; XGROUP DESTROY @x g2; XGROUP CREATECONSUMER @x g idle; XGROUP DELCONSUMER @x g idle
            XGROUP SETID @x g 1-1; XREADGROUP GROUP g one COUNT 3 STREAMS @x >; XACK @x g 2-1; XCLAIM @x g two 0 4-1
            XAUTOCLAIM @x g three 0 3-1 COUNT 1; XDEL @x 2-1; XTRIM @x MINID 2; XSETID @x $millis
            FUNCTION LOAD REPLACE $library; FUNCTION DELETE library; FUNCTION FLUSH; FUNCTION RESTORE $functions
            FCALL bump 1 @called; EVAL $script 1 @scripted; MULTI; INCR @n; RPUSH @l #; EXEC
            """;

    /** Cluster mode has one database. */
    private static final String DATABASES =
            "MOVE @c 1; SWAPDB 1 2; SELECT 3; SET @gone #; FLUSHDB; SET @last #; SELECT 0";

    private static final String LIBRARY = "#!lua name=library\n"
            + "redis.register_function('bump', function(keys) return redis.call('INCR', keys[1]) end)";
    private static final String SCRIPT = "return redis.call('SET', KEYS[1], redis.call('TIME')[2])";
    private static final Duration PERIOD = Duration.ofMillis(500);

    private final LegacySource source;
    private final Random random;
    private final String sink;
    private final List<List<String>> commands;
    private final byte[] dump;
    private final byte[] functions;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private boolean paused;
    private int round;

    /** Fails if the server lists a write command that this class does not use. Starts with no writes. */
    EveryWrite(LegacySource source, int seed) {
        this.source = source;
        this.random = new Random(seed);
        LegacyServer other = source.server(List.of("save \"\""));
        this.sink = other.host();
        other.run("RPUSH list a b");
        other.ask(jedis -> jedis.functionLoad(LIBRARY));
        this.dump = other.ask(jedis -> jedis.dump("list"));
        this.functions = other.ask(Jedis::functionDump);
        Set<String> known = Set.copyOf(other.ask(Jedis::commandList));
        this.commands = parse(source.isCluster() ? ROUND : ROUND + DATABASES)
                .filter(words -> known.contains(words.get(0).toLowerCase(Locale.ROOT)))
                .toList();
        assertThat(parse(ROUND + DATABASES + "; FLUSHALL").flatMap(EveryWrite::names))
                .as("the write commands that the test uses")
                .containsAll(other.ask(jedis -> jedis.commandListFilterBy(
                        CommandListFilterByParams.commandListFilterByParams().filterByAclCat("write"))));
    }

    private static Stream<List<String>> parse(String lines) {
        return Stream.of(lines.split("[;\n]")).map(line -> List.of(line.strip().split(" ")));
    }

    private static Stream<String> names(List<String> words) {
        return Stream.of(words.get(0), String.join("|", words.subList(0, Math.min(2, words.size()))))
                .map(name -> name.toLowerCase(Locale.ROOT));
    }

    /** Empties the source, and writes one round to each shard. No command may fail. */
    synchronized void flushAndWrite() {
        for (int shard = 0; shard < source.primaries().size(); shard++) {
            source.primaries().get(shard).run("FLUSHALL");
            assertThat(write(shard)).as("errors of the source").isEmpty();
        }
    }

    /** Keeps writing until it is closed. Faults and the fence make some commands fail. */
    @SuppressWarnings("FutureReturnValueIgnored") // Errors of the source are expected.
    void start() {
        thread.scheduleWithFixedDelay(this::writeAnywhere, 0, PERIOD.toMillis(), TimeUnit.MILLISECONDS);
    }

    private synchronized void writeAnywhere() {
        try {
            if (!paused) {
                write(random.nextInt(source.primaries().size()));
            }
        } catch (JedisException e) {
            // The next round connects again.
        }
    }

    /** Returns when no round is in progress. */
    synchronized void setPaused(boolean value) {
        paused = value;
    }

    private List<String> write(int shard) {
        String prefix = source.tag(shard, random.nextInt(1_000_000)) + round++ + ":";
        return source.primaries().get(shard).ask(jedis -> {
            List<Response<Object>> replies = new ArrayList<>();
            try (Pipeline pipeline = jedis.pipelined()) {
                for (List<String> words : commands) {
                    replies.add(pipeline.sendCommand(
                            () -> words.get(0).getBytes(UTF_8),
                            words.stream()
                                    .skip(1)
                                    .map(word -> argument(word, prefix))
                                    .toArray(byte[][]::new)));
                }
            }
            List<String> errors = new ArrayList<>();
            for (int i = 0; i < replies.size(); i++) {
                try {
                    replies.get(i).get();
                } catch (JedisDataException e) {
                    errors.add(commands.get(i) + ": " + e.getMessage());
                }
            }
            return errors;
        });
    }

    private byte[] argument(String word, String prefix) {
        long later = System.currentTimeMillis() + Duration.ofHours(3).toMillis();
        return switch (word) {
            case "$dump" -> dump;
            case "$functions" -> functions;
            case "$library" -> LIBRARY.getBytes(UTF_8);
            case "$script" -> SCRIPT.getBytes(UTF_8);
            case "$sink" -> sink.getBytes(UTF_8);
            case "$seconds" -> Long.toString(later / 1000).getBytes(UTF_8);
            case "$millis" -> Long.toString(later).getBytes(UTF_8);
            default ->
                word.replace("@", prefix)
                        .replace("#", Integer.toString(1 + random.nextInt(200)))
                        .getBytes(UTF_8);
        };
    }

    @Override
    public void close() {
        setPaused(true);
        thread.shutdownNow();
    }
}
