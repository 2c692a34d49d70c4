package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.acl.ClientUser;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.users.UserPlans;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.exceptions.JedisException;

/** What the user for apps may do on a real Redis and a real Sentinel, which the real scripts have started with it. */
class ClientUserIT {

    private static final String REDIS = "shop-0";
    private static final String SENTINEL = "shop-sentinel-0";
    private static final int MOST_ARGUMENTS = 8;

    private final Connections connections = new Connections(Duration.ofSeconds(10), Duration.ofSeconds(20));

    @TempDir
    Path directory;

    private LocalPods pods;
    private ClusterCredentials credentials;

    @BeforeEach
    void start() throws Exception {
        RedisCluster cluster = Specs.sentinel();
        pods = new LocalPods(directory, cluster);
        credentials = new ClusterCredentials(
                "shop",
                cluster.getMetadata().getUid(),
                "shop",
                Optional.empty(),
                Optional.of(LocalPods.USERS.internal()));
        Stream.of(REDIS, SENTINEL).forEach(pods::start);
        eventually("both answer")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(() -> {
                    connections.redis(pods.ip(REDIS), credentials).close();
                    connections.sentinel(pods.ip(SENTINEL), credentials).close();
                    return true;
                });
    }

    @AfterEach
    void stop() {
        pods.close();
    }

    @Test
    void ofAllThatIsDangerousItMayDoWhatIsAboutData() {
        try (Jedis operator = connections.redis(pods.ip(REDIS), credentials)) {
            assertThat(Stream.of("admin", "dangerous")
                            .flatMap(category -> operator.aclCat(category).stream())
                            .distinct()
                            .filter(command -> mayRun(operator, command)))
                    .containsExactlyInAnyOrder(
                            "client|list",
                            "flushall",
                            "flushdb",
                            "info",
                            "keys",
                            "module|list",
                            "role",
                            "slowlog|get",
                            "slowlog|len",
                            "sort",
                            "sort_ro");
            assertThat(Stream.of("script|kill", "script|debug", "function|kill", "function|restore", "memory|purge"))
                    .noneMatch(command -> mayRun(operator, command));
        }
    }

    @Test
    void itUsesAllDataAndListensToEveryChannel() {
        try (Jedis operator = connections.redis(pods.ip(REDIS), credentials)) {
            for (String command : List.of(
                    "SET any-key x",
                    "SCAN 0",
                    "EVAL return-1 0",
                    "XADD s * f v",
                    "CLUSTER SLOTS",
                    "PUBLISH news x",
                    "PUBLISH __session x",
                    "SUBSCRIBE news",
                    "PSUBSCRIBE __keyevent@*__:expired")) {
                assertThat(attempt(operator, command.split(" "))).as(command).isEqualTo("OK");
            }
            assertThat(attempt(operator, "PUBLISH", "__sentinel__:hello", "x"))
                    .as("what sentinels believe")
                    .contains("no permissions");
        }
    }

    @Test
    void sentinelsTellItWhoThePrimaryIsAndDoNothingForIt() {
        try (Jedis client = new Jedis(pods.ip(SENTINEL), 26379, 20_000)) {
            client.auth(ClientUser.NAME, UserPlans.CLIENT_PASSWORD);

            assertThat(client.sentinelGetMasterAddrByName("unknown")).isNull();
            assertThatThrownBy(() -> client.sentinelReset("shop")).isInstanceOf(JedisAccessControlException.class);
        }
    }

    /** With as many arguments as the command wants, since Redis looks at their number first. */
    private static boolean mayRun(Jedis operator, String command) {
        for (int count = 0; count <= MOST_ARGUMENTS; count++) {
            List<String> words = new ArrayList<>(List.of(command.split("[|]")));
            for (int i = 0; i < count; i++) {
                words.add("1");
            }
            String reply = attempt(operator, words.toArray(String[]::new));
            if (!reply.contains("wrong number of arguments")) {
                return reply.equals("OK");
            }
        }
        throw new AssertionError(command + " wants more arguments");
    }

    private static String attempt(Jedis operator, String... words) {
        String[] all = Stream.concat(Stream.of("DRYRUN", ClientUser.NAME), Arrays.stream(words))
                .toArray(String[]::new);
        try {
            return new String((byte[]) operator.sendCommand(Command.ACL, all), StandardCharsets.UTF_8);
        } catch (JedisException e) {
            return e.getMessage();
        }
    }
}
