package io.redtier.redisgateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.redisgateway.OutsideAddresses.Address;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Answers as Redis 7 and Valkey 8 give them; blanks stand for the ends of lines. */
class ReplyRewriterTest {
    private static final String ID = "07c37dfeb235213a872192d90877d0cd55635b91";

    private static final OutsideAddresses ADDRESSES = (ip, port) -> Optional.ofNullable(Map.of(
                    "10.0.0.1 6379", new Address("redis.example.com", 31001),
                    "10.0.0.2 6379", new Address("redis.example.com", 31002),
                    "2600:1f14::3 6379", new Address("redis.example.com", 31003))
            .get(ip + " " + port));

    @Test
    void namesNodesOfSlotsByTheirOutsideAddresses() {
        assertThat(answer(
                        "*2 $7 CLUSTER $5 SLOTS ",
                        "*1 *4 :0 :5460 *4 $8 10.0.0.1 :6379 $40 " + ID + " *0 *4 $12 2600:1f14::3 :6379 $40 " + ID
                                + " *0 "))
                .isEqualTo("*1 *4 :0 :5460 *4 $17 redis.example.com :31001 $40 " + ID
                        + " *0 *4 $17 redis.example.com :31003 $40 " + ID + " *0 ");
    }

    @Test
    void namesNodesOfShardsByTheirOutsideAddresses() {
        assertThat(answer(
                        "*2 $7 cluster $6 shards ",
                        "*1 %2 $5 slots *2 :0 :9 $5 nodes *1 %4 $8 tls-port :6379 $2 ip $8 10.0.0.2 $8 endpoint $8"
                                + " 10.0.0.2 $4 role $6 master "))
                .isEqualTo("*1 %2 $5 slots *2 :0 :9 $5 nodes *1 %4 $8 tls-port :31002 $2 ip $17 redis.example.com $8"
                        + " endpoint $17 redis.example.com $4 role $6 master ");
    }

    @Test
    void translatesTheListOfNodes() {
        String node = ID + "_10.0.0.1:6379@16379_myself,master\n" + ID + "_10.0.0.9:6379@16379_slave\n";
        String outside = node.replace("10.0.0.1:6379", "redis.example.com:31001");

        assertThat(answer("CLUSTER_NODES ", "$" + node.length() + " " + node + " "))
                .isEqualTo("$" + outside.length() + " " + outside + " ");
    }

    @Test
    void translatesRedirections() {
        assertThat(answer("*2 $3 GET $1 a ", "-MOVED_3999_10.0.0.2:6379 "))
                .isEqualTo("-MOVED_3999_redis.example.com:31002 ");
        assertThat(answer("*2 $3 GET $1 a ", "-ASK_3999_2600:1f14::3:6379 "))
                .isEqualTo("-ASK_3999_redis.example.com:31003 ");
        assertThat(answer("*2 $3 GET $1 a ", "-REDIRECT_10.0.0.2:6379 "))
                .isEqualTo("-REDIRECT_redis.example.com:31002 ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$13 10.0.0.1:6379 ",
                "*2 $8 10.0.0.1 $4 6379 ",
                "-ERR_unknown_command_'10.0.0.1:6379' ",
                "$-1 ",
                "*-1 ",
                "_ ",
                "*0 "
            })
    void leavesWhatUsersHaveStoredAsItIs(String data) {
        assertThat(answer("*2 $3 GET $1 a ", data)).isEqualTo(data);
    }

    @Test
    void tellsAnswersApart() {
        String data = "*2 $8 10.0.0.1 $4 6379 ";
        String commands = "*3 $6 LRANGE $1 a $1 0 *1 $4 ROLE *3 $6 LRANGE $1 a $1 0 ";

        assertThat(answer(commands, data + "*3 $5 slave $8 10.0.0.1 :6379 " + data))
                .isEqualTo(data + "*3 $5 slave $17 redis.example.com :31001 " + data);
    }

    @Test
    void goesOnAfterAnAnswerThatIsTooLongToTranslate() {
        Commands commands = new Commands();
        commands.observe(bytes("CLUSTER_NODES ROLE "));
        ReplyRewriter answers = new ReplyRewriter(commands, false, ADDRESSES);
        int length = 5 << 20;

        assertThat(answers.passOn(bytes("$" + length + " " + "x".repeat(length)))
                        .length())
                .isGreaterThan(length);
        assertThat(text(answers.passOn(bytes(" *3 $5 slave $8 10.0.0.1 :6379 "))))
                .isEqualTo(" *3 $5 slave $17 redis.example.com :31001 ");
    }

    @Test
    void findsTheAnswerAlsoAfterASubscription() {
        String events = "*3 $9 subscribe $1 a :1 *3 $7 message $1 a $4 news *3 $11 unsubscribe $1 a :0 ";

        assertThat(answer(
                        "*2 $9 SUBSCRIBE $1 a *2 $11 UNSUBSCRIBE $1 a *1 $4 ROLE *2 $3 GET $1 a ",
                        events + "*3 $5 slave $8 10.0.0.1 :6379 $13 10.0.0.1:6379 "))
                .isEqualTo(events + "*3 $5 slave $17 redis.example.com :31001 $13 10.0.0.1:6379 ");
    }

    @Test
    void translatesAllThatSentinelsSay() {
        ReplyRewriter sentinel = new ReplyRewriter(new Commands(), true, ADDRESSES);

        assertThat(text(sentinel.passOn(bytes("*2 $8 10.0.0.1 $4 6379 "))))
                .isEqualTo("*2 $17 redis.example.com $5 31001 ");
        assertThat(text(sentinel.passOn(
                        bytes("*3 $7 message $14 +switch-master $32 shop_10.0.0.1_6379_10.0.0.2_6379 "))))
                .isEqualTo(
                        "*3 $7 message $14 +switch-master $52 shop_redis.example.com_31001_redis.example.com_31002 ");
        assertThat(
                        text(
                                sentinel.passOn(
                                        bytes(
                                                "*1 *8 $4 name $13 10.0.0.2:6379 $2 ip $8 10.0.0.2 $4 port $4 6379 $11 master-host $8 10.0.0.1 "))))
                .isEqualTo("*1 *8 $4 name $23 redis.example.com:31002 $2 ip $17 redis.example.com $4 port $5 31002 $11"
                        + " master-host $8 10.0.0.1 ");
    }

    @Test
    void translatesTheBracketedNamesOfIpv6Replicas() {
        ReplyRewriter sentinel = new ReplyRewriter(new Commands(), true, ADDRESSES);
        String event = "slave_[2600:1f14::3]:6379_2600:1f14::3_6379_@_shop";
        String outside = "slave_redis.example.com:31003_redis.example.com_31003_@_shop";

        assertThat(text(sentinel.passOn(bytes("$" + event.length() + " " + event + " "))))
                .isEqualTo("$" + outside.length() + " " + outside + " ");
    }

    /** In parts of one byte and as a whole. */
    private static String answer(String command, String answer) {
        Commands atOnce = new Commands();
        atOnce.observe(bytes(command));
        String whole = text(new ReplyRewriter(atOnce, false, ADDRESSES).passOn(bytes(answer)));

        Commands commands = new Commands();
        for (byte part : bytes(command).getBytes()) {
            commands.observe(Buffer.buffer(new byte[] {part}));
        }
        ReplyRewriter answers = new ReplyRewriter(commands, false, ADDRESSES);
        Buffer parts = Buffer.buffer();
        for (byte part : bytes(answer).getBytes()) {
            parts.appendBuffer(answers.passOn(Buffer.buffer(new byte[] {part})));
        }
        assertThat(text(parts)).isEqualTo(whole);
        return whole;
    }

    private static Buffer bytes(String text) {
        return Buffer.buffer(text.replace(" ", "\r\n").replace('_', ' ').getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String text(Buffer bytes) {
        return bytes.toString(StandardCharsets.ISO_8859_1).replace(' ', '_').replace("\r\n", " ");
    }
}
