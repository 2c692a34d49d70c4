package io.redtier.runtime;

import static io.redtier.runtime.testing.Documents.cacheDocument;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.contract.ZoneHint;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.testredis.RedisServers;
import io.redtier.testredis.RedisServers.Server;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.params.ClientKillParams;

/** Reads of a cache with {@code readFrom: PreferReplica}, when the operator has told the instance its zone. */
@Timeout(300)
class ZoneLocalReadsIT {

    private static final int READS = 100;
    private static final String NEARBY = "127.0.0.2";

    @Test
    void readsStayInTheZoneUntilItsReplicaIsLost() throws IOException {
        try (RedisServers servers = new RedisServers()) {
            Server primary = servers.primary();
            Server remote = servers.replicaOf(primary);
            Server nearby = servers.replicaOf(primary);
            try (Jedis redis = nearby.connect()) {
                redis.configSet("bind", "127.0.0.1 " + NEARBY);
                redis.configSet("replica-announce-ip", NEARBY);
                redis.clientKill(ClientKillParams.clientKillParams().type(ClientType.MASTER));
            }
            try (Redtier redtier = Instances.patient()
                            .document(cacheDocument(
                                    primary.address(), "\"ttl\": \"1h\", \"readFrom\": \"PreferReplica\""))
                            .build();
                    Jedis redis = primary.connect()) {
                Cache<String> products = redtier.cache("products", String.class);
                Instances.awaitConnected(redtier);
                products.put("42", "lamp");
                eventually("without a hint, both replicas serve reads")
                        .until(() -> served(remote, products) > 0 && served(nearby, products) > 0);

                String reports = KeySchema.reportsKey(Documents.WORKLOAD);
                eventually().until(() -> redis.exists(reports));
                redis.hset(
                        reports,
                        ZoneHint.field(redis.hkeys(reports).iterator().next()),
                        new ZoneHint("zone-a", List.of("10.0.0.9", NEARBY)).write());
                redis.publish(KeySchema.policyChannel(Documents.WORKLOAD), "1"); // The instance reports immediately.
                eventually("the nearby replica serves all reads")
                        .until(() -> served(remote, products) == 0 && served(nearby, products) >= READS);

                nearby.kill();
                eventually("the remote replica serves all reads")
                        .until(() -> served(remote, products), actual -> actual >= READS);
            }
        }
    }

    /** Reads a cached value repeatedly, and returns the number of lookups on a server. */
    private static long served(Server server, Cache<String> products) {
        try (Jedis redis = server.connect()) {
            redis.configResetStat();
            for (int i = 0; i < READS; i++) {
                assertThat(products.get("42", key -> "lamp").value()).isEqualTo("lamp");
            }
            return Long.parseLong(redis.info("stats").replaceFirst("(?s).*keyspace_hits:(\\d+).*", "$1"));
        }
    }
}
