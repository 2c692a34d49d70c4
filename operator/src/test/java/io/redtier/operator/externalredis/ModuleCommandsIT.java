package io.redtier.operator.externalredis;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.ClientUser;
import io.redtier.operator.acl.ServerCommands;
import io.redtier.operator.acl.WorkloadCommands;
import io.redtier.operator.acl.WorkloadUser;
import io.redtier.operator.rediscluster.users.UserPlan;
import io.redtier.operator.rediscluster.users.UserPlans;
import io.redtier.runtime.document.Workload;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.Programs;
import io.redtier.testredis.RedisProcess;
import io.redtier.testredis.ServerLine;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisAccessControlException;

/** Module commands on real servers, with a stand-in that declares keys as the real modules do. */
@NeedsServers
class ModuleCommandsIT {

    private static final Workload CATALOG = new Workload("shop", "Deployment", "catalog");
    private static final AclUser USER = AclUser.withPassword(
            WorkloadUser.name(CATALOG), "app", WorkloadUser.rules(CATALOG, new TreeSet<>(Set.of("own:"))));
    private static final String CREATE_RULE = "ts.createrule own:1 KEY AGGREGATION avg 10";
    private static final List<String> CALLS =
            List.of("json.mget own:1 KEY $", "cms.merge own:1 1 KEY", "tdigest.merge own:1 2 own:2 KEY", CREATE_RULE);
    private static final int OLD_MODULE = 11_202;

    @TempDir
    Path directory;

    private RedisProcess server;
    private Jedis admin;

    @AfterEach
    void stop() {
        if (server != null) {
            admin.close();
            server.close();
        }
    }

    @ParameterizedTest
    @EnumSource
    void anExistingUserLosesTheCommandsThatReachOtherKeys(ServerLine line) throws Exception {
        start(line, false, OLD_MODULE);
        define(USER.allowing(List.of("json.mget", "cms.merge", "tdigest.merge", "ts.createrule")));
        assertThat(allowedWith("other:1")).isEqualTo(CALLS);

        reconcileExternalRedis();

        assertThat(allowedWith("other:1")).isEmpty();
        assertThat(mayRun(USER.name(), "json.get own:1")).isTrue();
        assertThat(mayRun(USER.name(), "bf.loadchunk own:1 1 x")).isTrue();

        reconcileRedisCluster(plan());
        assertThat(allowedWith("other:1")).isEmpty();
        assertThat(mayRun(ClientUser.NAME, "json.mget a b $")).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aServerThatChecksAllKeysKeepsTheCommands(ServerLine line) throws Exception {
        start(line, true, OLD_MODULE);

        reconcileExternalRedis();
        assertThat(allowedWith("own:3")).isEqualTo(CALLS);
        assertThat(allowedWith("other:1")).isEmpty();

        reconcileRedisCluster(plan());
        assertThat(allowedWith("own:3")).isEqualTo(CALLS);
        assertThat(plan().dataNodesFile(ServerCommands.ofApps(admin), any -> true, "")
                        .lines())
                .anyMatch(user -> user.contains(USER.name()) && user.contains("+json.mget"));

        admin.aclSetUser("default", "-command|getkeys", "-acl|getuser");
        reconcileExternalRedis();
        assertThat(allowedWith("own:3"))
                .as("the operator cannot check the server")
                .isEmpty();
    }

    @Test
    void aModuleThatChecksTheDestinationItselfKeepsItsRules() throws Exception {
        start(ServerLine.REDIS_7_0, false, 80_210);

        reconcileExternalRedis();

        assertThat(allowedWith("own:3")).containsExactly(CREATE_RULE);
    }

    @ParameterizedTest
    @EnumSource
    void bothWritersOfAUserFollowTheSettingForDumps(ServerLine line) throws Exception {
        start(line, true, OLD_MODULE);
        UserPlan plan = plan();
        for (boolean allowed : List.of(false, true)) {
            reconcileRedisCluster(new UserPlan(
                    plan.internal(), plan.given(), plan.workloads(), "", Map.of(), Optional.empty(), allowed));
            assertThat(mayRun(ClientUser.NAME, "bf.loadchunk own:1 1 x")).isEqualTo(allowed);
            assertThat(mayRun(USER.name(), "cf.loadchunk own:1 1 x")).isEqualTo(allowed);

            define(WorkloadCommands.on(ServerCommands.ofWorkloads(admin), USER)); // as after a policy change
            assertThat(mayRun(USER.name(), "cf.loadchunk own:1 1 x")).isEqualTo(allowed);
        }
    }

    private void start(ServerLine line, boolean fixed, int version) throws Exception {
        Programs.assumeInstalled(Files.isExecutable(Path.of("/usr/bin/cc")), "no C compiler; install gcc");
        String module = directory.resolve("module.so").toString();
        Process compiler = new ProcessBuilder(
                        "/usr/bin/cc",
                        "-shared",
                        "-fPIC",
                        "-nostdlib",
                        "-DFIXED=" + (fixed ? 1 : 0),
                        "-DVERSION=" + version,
                        "-o",
                        module,
                        "src/test/resources/modules/declared-keys.c")
                .redirectErrorStream(true)
                .start();
        String output = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(compiler.waitFor()).as(output).isZero();
        server = RedisProcess.withPassword(line.program(), directory, "secret", "--loadmodule", module);
        admin = server.connect();
    }

    private static UserPlan plan() {
        UserPlan plain = UserPlans.plan("secret");
        return new UserPlan(
                plain.internal(), plain.given(), List.of(ClientUser.withPassword("app"), USER), "", Map.of());
    }

    private void reconcileExternalRedis() {
        new ServerUsers(new OwnUserNames(".x0")).apply(server.address(), admin, List.of(USER), any -> false);
    }

    private void reconcileRedisCluster(UserPlan plan) {
        plan.onDataNodes(ServerCommands.ofApps(admin)).users().forEach(this::define);
    }

    private void define(AclUser user) {
        admin.aclSetUser(user.name(), user.definition().toArray(String[]::new));
    }

    private List<String> allowedWith(String key) {
        return CALLS.stream()
                .filter(call -> mayRun(USER.name(), call.replace("KEY", key)))
                .toList();
    }

    private boolean mayRun(String user, String call) {
        String[] words = call.split(" ", 2);
        try (Jedis app = server.connect()) {
            app.auth(user, "app");
            app.sendCommand(() -> words[0].getBytes(StandardCharsets.UTF_8), words[1].split(" ", -1));
            return true;
        } catch (JedisAccessControlException e) {
            assertThat(e).hasMessageStartingWith("NOPERM");
            return false;
        }
    }
}
