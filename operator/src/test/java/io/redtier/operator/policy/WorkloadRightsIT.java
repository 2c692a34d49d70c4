package io.redtier.operator.policy;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.WorkloadUser;
import io.redtier.operator.connection.Transport;
import io.redtier.operator.policy.model.ClusterEndpoint;
import io.redtier.operator.policy.redis.LuaCall;
import io.redtier.operator.policy.redis.RedisDocuments;
import io.redtier.runtime.document.Workload;
import io.redtier.runtime.protocol.InfoReply;
import io.redtier.testredis.RedisProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;

/** The rights of a workload's user, by the word of a real Redis. */
class WorkloadRightsIT {

    private static final String PASSWORD = "secret";
    private static final Workload CATALOG = new Workload("shop", "Deployment", "catalog");

    private final RedisDocuments redis = new RedisDocuments(
            Settings.with(Map.of("redtier.redis.connect-timeout", "20s", "redtier.redis.read-timeout", "20s"))
                    .operator());

    @TempDir
    Path directory;

    private static AclUser user(String... prefixes) {
        return AclUser.withPassword(
                WorkloadUser.name(CATALOG), "app", WorkloadUser.rules(CATALOG, new TreeSet<>(Set.of(prefixes))));
    }

    private static Jedis as(RedisProcess server, AclUser user) {
        Jedis jedis = new Jedis(server.host(), 6379, 20_000);
        jedis.auth(user.name(), "app");
        return jedis;
    }

    @Test
    void itDoesWhatItsPoliciesNeedAndNothingElse() {
        try (RedisProcess server = RedisProcess.withPassword(directory, PASSWORD)) {
            AclUser user = user("catalog:", "rl:shop:limits:");
            redis.define(
                    new ClusterEndpoint(List.of(server.host()), List.of(), PASSWORD, Transport.PLAIN),
                    server.host(),
                    user);
            try (Jedis jedis = as(server, user)) {
                Isolation.assertHolds(jedis, CATALOG);
            }
        }
    }

    @Test
    void aWorkloadTakesALockWithinTheMarginOfAFullRedis() {
        AclUser user = user("catalog:");
        try (RedisProcess server = RedisProcess.withPassword(directory, PASSWORD);
                Jedis admin = server.connect()) {
            admin.aclSetUser(user.name(), user.definition().toArray(String[]::new));
            admin.setrange("ballast", 60 << 20, "x");
            admin.configSet(
                    "maxmemory",
                    Long.toString(InfoReply.parse(admin.info("memory")).usedBytes() * 100 / 102));
            try (Jedis jedis = as(server, user)) {
                assertThatThrownBy(() -> jedis.set("catalog:value", "x")).hasMessageStartingWith("OOM");
                jedis.eval(LuaCall.library("memory", "lock_acquire"), 1, "catalog:lock", "me", "600000");
                assertThat(jedis.get("catalog:lock")).isEqualTo("me");
            }
        }
    }

    @Test
    void itStartsWithALineOfTheConfigurationJustTheSame() throws Exception {
        AclUser user = user("catalog:", "rl:shop:limits:");
        Path conf = Files.writeString(directory.resolve("users.conf"), user.line() + "\n");
        try (RedisProcess server = RedisProcess.withPassword(directory, PASSWORD, "--include", conf.toString());
                Jedis jedis = as(server, user)) {
            Isolation.assertHolds(jedis, CATALOG);
        }
    }

    @Test
    void rulesThatChangeCutNobodyOff() throws Exception {
        try (RedisProcess server = RedisProcess.withPassword(directory, PASSWORD)) {
            AclUser before = user("catalog:");
            try (Jedis admin = server.connect()) { // as earlier operators did, by category
                List<String> rules = new ArrayList<>(before.definition());
                rules.removeIf(rule -> rule.startsWith("+"));
                rules.addAll(List.of("+@read", "+@write", "+@pubsub", "+@connection", "-@dangerous"));
                admin.aclSetUser(before.name(), rules.toArray(String[]::new));
            }
            BlockingQueue<String> heard = new LinkedBlockingQueue<>();
            JedisPubSub listener = new JedisPubSub() {
                @Override
                public void onMessage(String channel, String message) {
                    heard.add(message);
                }
            };
            try (Jedis jedis = as(server, before);
                    Jedis subscriber = as(server, before)) {
                Thread thread =
                        new Thread(() -> subscriber.subscribe(listener, "redtier:policies:{shop/deployment/catalog}"));
                thread.start();
                eventually("subscribed").until(listener::isSubscribed);
                jedis.set("catalog:1", "x");

                redis.define(
                        new ClusterEndpoint(List.of(server.host()), List.of(), PASSWORD, Transport.PLAIN),
                        server.host(),
                        user("books:"));

                jedis.set("books:1", "x");
                jedis.publish("redtier:policies:{shop/deployment/catalog}", "hello");
                assertThat(heard.poll(LIMIT.toSeconds(), TimeUnit.SECONDS)).isEqualTo("hello");
                listener.unsubscribe();
                thread.join();
            }
        }
    }
}
