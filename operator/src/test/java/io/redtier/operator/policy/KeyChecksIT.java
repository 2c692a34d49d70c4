package io.redtier.operator.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.ServerCommands;
import io.redtier.operator.acl.WorkloadUser;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.operator.rediscluster.users.UserPlan;
import io.redtier.operator.rediscluster.users.UserPlans;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.document.Workload;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.ServerLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisAccessControlException;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/** The user of a workload stays within its prefixes on servers whose own key checks have gaps. */
@NeedsServers
class KeyChecksIT {

    private static final String PASSWORD = "secret";
    private static final Workload CATALOG = new Workload("shop", "Deployment", "catalog");
    private static final AclUser USER = user("own:", "streams:");
    private static final List<String> SEARCHES = List.of("georadius KEY 0 0 1 m", "georadiusbymember KEY a 1 m");

    private final RedisDocuments documents = new RedisDocuments(
            Settings.with(Map.of("redtier.redis.connect-timeout", "20s", "redtier.redis.read-timeout", "20s"))
                    .operator());

    @TempDir
    Path directory;

    private RedisProcess server;
    private Jedis admin;
    private Jedis app;

    @AfterEach
    void stop() {
        if (server != null) {
            app.close();
            admin.close();
            server.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void geoRadiusReadsEverywhereAndStoresOnlyWhereEveryKeyIsChecked(ServerLine line) throws IOException {
        start(line);
        boolean fixed = admin.commandGetKeys("georadius a 0 0 1 m store b store c".split(" ", -1))
                .contains("c");
        admin.aclSetUser(USER.name(), "+georadius", "+georadiusbymember"); // as from version 1.3.0
        define(USER);
        assertGeoRadius(fixed);

        UserPlan plain = UserPlans.plan(PASSWORD);
        Path users = Files.writeString(
                directory.resolve("users.conf"),
                new UserPlan(plain.internal(), plain.given(), List.of(USER), "", Map.of())
                        .dataNodesFile(ServerCommands.ofApps(admin), any -> true, ""));
        stop();
        start(line, "--include", users.toString());
        assertGeoRadius(fixed);

        admin.aclSetUser("default", "-command|getkeys");
        define(USER);
        assertGeoRadius(false);

        define(user("next:"));
        assertDenied("georadius own:places 0 0 1 m");
    }

    /** Servers check the words after the first STREAMS. Those include a keyword, and no keyword has the colon of a prefix. */
    @ParameterizedTest
    @EnumSource
    void aGroupOrConsumerNamedStreamsReachesNoOtherStream(ServerLine line) {
        start(line);
        define(USER);
        for (String stream : List.of("own:jobs", "other:jobs")) {
            for (String group : List.of("workers", "streams")) {
                call(admin, "xgroup create " + stream + " " + group + " 0 mkstream");
            }
            call(admin, "xadd " + stream + " * field value");
        }
        app.auth(USER.name(), "app");

        assertDenied("xreadgroup noack group workers streams streams other:jobs >");
        assertDenied("xreadgroup count 1 group streams own:a streams other:jobs >");
        assertDenied("xreadgroup count 1 group streams own:a group workers own:b streams other:jobs >");
        assertThat((List<?>) call(app, "xreadgroup group workers a streams own:jobs >"))
                .hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void aTransactionThatWasQueuedBeforeARevocationWritesNothing(ServerLine line) {
        start(line);
        define(USER);
        app.auth(USER.name(), "app");
        call(app, "multi");
        call(app, "set own:lock stale");
        try (Jedis idle = server.connect();
                Jedis other = server.connect()) {
            idle.auth(USER.name(), "app");
            call(other, "multi");
            call(other, "set other:lock owner");

            define(user("next:"));
            documents.cancelPendingCommands(endpoint(), server.host(), Set.of(USER.name()));

            try {
                assertThat((List<?>) call(app, "exec")).singleElement().isInstanceOf(JedisDataException.class);
            } catch (JedisConnectionException closed) {
                assertThat(line).as("only an affected server loses connections").isEqualTo(ServerLine.REDIS_8_8);
            }
            assertThat(admin.exists("own:lock")).isFalse();
            assertThat(idle.set("next:lock", "owner")).isEqualTo("OK");
            call(other, "exec");
            assertThat(admin.get("other:lock")).isEqualTo("owner");
        }
    }

    @ParameterizedTest
    @EnumSource(names = "REDIS_8_8")
    void aRevocationDoesNotWaitForThePermissionToCloseConnections(ServerLine line) {
        start(line);
        define(USER);
        app.auth(USER.name(), "app");
        call(app, "multi");
        call(app, "get own:lock");
        admin.aclSetUser("default", "-client|kill");

        documents.cancelPendingCommands(endpoint(), server.host(), Set.of(USER.name()));

        assertThat((List<?>) call(app, "exec")).hasSize(1);
    }

    private void assertGeoRadius(boolean stores) {
        app.auth(USER.name(), "app");
        call(app, "geoadd own:places 0 0 a");
        for (String search : SEARCHES) {
            String own = search.replace("KEY", "own:places");
            assertThat((List<?>) call(app, own)).hasSize(1);
            assertDenied(search.replace("KEY", "other:places"));
            for (String store : List.of(" store ", " storedist ")) {
                for (String key : List.of("other:lock", KeySchema.policyKey(CATALOG))) {
                    assertDenied(own + store + key);
                    assertDenied(own + store + "own:result" + store + key);
                    assertDenied(search.replace("KEY", "own:none") + store + "own:result" + store + key);
                }
                if (stores) {
                    assertThat(call(app, own + store + "own:result")).isEqualTo(1L);
                } else {
                    assertDenied(own + store + "own:result");
                }
            }
        }
        assertThatThrownBy(() -> app.eval("return redis.call('georadius', 'own:places', 0, 0, 1, 'm',"
                        + " 'store', 'own:result', 'store', 'other:lock')"))
                .isInstanceOf(JedisDataException.class);
        assertThat(admin.exists("other:lock")).isFalse();
        assertThat(call(app, "geosearchstore own:result own:places frommember a byradius 1 m"))
                .isEqualTo(1L);
    }

    private void assertDenied(String command) {
        assertThatThrownBy(() -> call(app, command), "%s", command).isInstanceOf(JedisAccessControlException.class);
    }

    private void start(ServerLine line, String... options) {
        server = RedisProcess.withPassword(line.program(), directory, PASSWORD, options);
        admin = server.connect();
        app = server.connect();
    }

    private void define(AclUser user) {
        documents.define(endpoint(), server.host(), user);
    }

    private ClusterEndpoint endpoint() {
        return new ClusterEndpoint(List.of(server.host()), List.of(), PASSWORD, Transport.PLAIN);
    }

    private static AclUser user(String... prefixes) {
        return AclUser.withPassword(
                WorkloadUser.name(CATALOG), "app", WorkloadUser.rules(CATALOG, new TreeSet<>(List.of(prefixes))));
    }

    private static Object call(Jedis client, String command) {
        String[] words = command.split(" ", 2);
        return client.sendCommand(
                () -> words[0].getBytes(StandardCharsets.UTF_8),
                words.length == 1 ? new String[0] : words[1].split(" ", -1));
    }
}
