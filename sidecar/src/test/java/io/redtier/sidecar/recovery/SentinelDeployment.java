package io.redtier.sidecar.recovery;

import io.redtier.runtime.document.ClusterEntry;
import io.redtier.testredis.RestartableRedis;
import java.nio.file.Path;
import java.util.List;

/** A primary, a replica and three sentinels. */
final class SentinelDeployment extends Deployment {
    private static final String NAME = "shop";

    SentinelDeployment(Path directory, boolean tls) {
        super(directory, tls);
    }

    @Override
    void start() {
        String primary = startDataNode("").address().replace(':', ' ');
        RestartableRedis replica = startDataNode("replicaof " + primary + "\n");
        awaitRedis("the replica is in sync", () -> isInSync(replica));
        for (int i = 0; i < 3; i++) {
            RestartableRedis sentinel = startProcess("sentinel monitor shop " + primary + " 2\n" + """
                    sentinel down-after-milliseconds shop 2000
                    sentinel failover-timeout shop 3000
                    """);
            sentinels.add(sentinel);
            restarted(sentinel);
        }
        awaitHealthy();
    }

    @Override
    void restarted(RestartableRedis process) {
        super.restarted(process);
        if (sentinels.contains(process)) {
            // By default, sentinels take 8 s to demote a former primary, and hold still for 30 s after a pause.
            process.run("SENTINEL", "DEBUG", "publish-period", "500", "info-period", "1000", "tilt-period", "1000");
        }
    }

    @Override
    ClusterEntry entry() {
        return new ClusterEntry(ClusterEntry.Mode.Sentinel, addresses(sentinels), NAME, tls, "");
    }

    @Override
    List<RestartableRedis> primaries() {
        return dataNodes.stream().filter(Deployment::isPrimary).toList();
    }

    @Override
    boolean hasReplica(String key) {
        return dataNodes.size() > 1;
    }

    @Override
    void detectFailures(boolean quickly) {
        sentinels.forEach(sentinel ->
                sentinel.run("SENTINEL", "SET", NAME, "down-after-milliseconds", quickly ? "2000" : "60000"));
    }

    @Override
    void switchOver(RestartableRedis primary) {
        RestartableRedis sentinel = sentinels.get(0);
        awaitRedis("a sentinel starts a failover", () -> sentinel.run("SENTINEL", "FAILOVER", NAME)
                .equals("OK"));
        awaitRedis("the failover has ended", () -> !sentinel.run("SENTINEL", "MASTER", NAME)
                .contains("failover_in_progress"));
    }

    @Override
    void awaitHealthy() {
        awaitRedis("the sentinels and Redis nodes agree on the primary", () -> {
            List<RestartableRedis> primaries = primaries();
            return primaries.size() == 1
                    && dataNodes.stream().allMatch(node -> primaries.contains(node) || isInSync(node))
                    && sentinels.stream().allMatch(sentinel -> isSettled(sentinel, primaries.get(0)));
        });
    }

    private static boolean isSettled(RestartableRedis sentinel, RestartableRedis primary) {
        return sentinel.run("INFO", "sentinel")
                        .contains("status=ok,address=" + primary.address() + ",slaves=1,sentinels=3")
                && sentinel.run("SENTINEL", "MASTER", NAME).contains("flags, master, ");
    }
}
