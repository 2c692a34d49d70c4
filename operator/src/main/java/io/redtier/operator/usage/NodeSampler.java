package io.redtier.operator.usage;

import io.redtier.operator.usage.Owner.PolicyName;
import io.redtier.runtime.protocol.InfoReply;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;

/**
 * Scans the keys of one Redis node in rounds, in small batches with pauses between them. Not
 * thread-safe.
 */
public final class NodeSampler {

    /** The default pace. A key costs Redis about 12 microseconds, so sampling takes about 0.6% of a core. */
    public static final int KEYS_PER_SECOND = 500;

    private static final int BATCH = 20;

    private static final long SECONDS_PER_ROUND = 10;
    private static final int MAX_BATCHES_PER_ROUND = 1000;

    /** Scanning a node with fewer keys costs no more than asking whether its data has changed. */
    private static final int FEW_KEYS = 1000;

    /** Values can change in ways that INFO does not show. */
    private static final Duration MAX_REST = Duration.ofMinutes(30);

    /** How long a command that the server has rejected is not sent again. */
    private static final Duration RETRY_REJECTED = Duration.ofMinutes(30);

    private Estimator estimator = new Estimator();
    private byte[] cursor = ScanParams.SCAN_POINTER_START_BINARY;
    private boolean inPass;
    private NodeInfo passStart;
    private KeyOwners passOwners;
    private Instant passEnd = Instant.MIN;
    private Instant unsizedUntil = Instant.MIN;
    private boolean sized = true;
    private Instant rejectedUntil = Instant.MIN;
    private ClusterUsage usage;

    /** Returns whether the last round ended in the middle of a pass over all keys. */
    public boolean isInPass() {
        return inPass;
    }

    /**
     * Scans the next keys, unless the data is unchanged since the last pass, and returns the estimates for this node.
     *
     * @throws JedisException if the node is unavailable or no longer owns its shard; the next round repeats this one
     */
    public ClusterUsage round(Jedis redis, KeyOwners owners, int keysPerSecond, Instant now)
            throws InterruptedException {
        if (now.isBefore(rejectedUntil)) {
            return usage;
        }
        try {
            NodeInfo info = NodeInfo.of(InfoReply.parse(redis.info()), redis.dbSize());
            if (passStart != null && !passStart.runId().equals(info.runId())) {
                restart();
            }
            if (!inPass && needsPass(info, owners, now)) {
                passStart = info;
                passOwners = owners;
                inPass = true;
            }
            if (inPass) {
                scan(redis, owners, keysPerSecond, now);
            }
            usage = estimate(info, now);
        } catch (JedisDataException e) {
            if (!KeyBatches.isRejection(e)) {
                throw e;
            }
            restart();
            rejectedUntil = now.plus(RETRY_REJECTED);
            usage = ClusterUsage.rejected(now);
        }
        return usage;
    }

    private void restart() {
        estimator = new Estimator();
        cursor = ScanParams.SCAN_POINTER_START_BINARY;
        inPass = false;
        passStart = null;
    }

    private boolean needsPass(NodeInfo info, KeyOwners owners, Instant now) {
        return passStart == null
                || info.keys() <= FEW_KEYS
                || !info.hasSameDataAs(passStart)
                || !owners.equals(passOwners)
                || now.isAfter(passEnd.plus(MAX_REST));
    }

    private void scan(Jedis redis, KeyOwners owners, int keysPerSecond, Instant now) throws InterruptedException {
        boolean triesSizes = !now.isBefore(unsizedUntil);
        KeyBatches batches = new KeyBatches(redis.getConnection(), owners, passStart.sharded(), triesSizes);
        long count = Math.max(1, Math.min(MAX_BATCHES_PER_ROUND, SECONDS_PER_ROUND * keysPerSecond / BATCH));
        byte[] next = cursor;
        boolean ended = false;
        for (int i = 0; i < count && !ended; i++) {
            ScanResult<byte[]> found = redis.scan(next, new ScanParams().count(BATCH));
            batches.measure(found.getResult());
            next = found.getCursorAsBytes();
            ended = found.isCompleteIteration();
            if (!ended) {
                TimeUnit.MICROSECONDS.sleep(
                        1_000_000L * Math.max(BATCH, found.getResult().size()) / keysPerSecond);
            }
        }
        // After a failover, the former primary redirects MEMORY USAGE, and its shard would seem to be empty.
        if (passStart.sharded() && InfoReply.parse(redis.info("replication")).isReplica()) {
            throw new JedisException("the node is no longer a primary");
        }
        estimator.add(batches.sample(), redis.dbSize(), ended);
        cursor = next;
        inPass = !ended;
        passEnd = now;
        sized = batches.isSized();
        if (triesSizes && !sized) {
            unsizedUntil = now.plus(RETRY_REJECTED);
        }
    }

    private ClusterUsage estimate(NodeInfo info, Instant now) {
        Map<Owner, Amount> owners = estimator.owners();
        Map<PolicyName, List<SizedKey>> biggest = new HashMap<>();
        owners.keySet().stream()
                .map(Owner::policy)
                .filter(Objects::nonNull)
                .forEach(policy -> biggest.computeIfAbsent(policy, estimator::biggest));
        return new ClusterUsage(
                now,
                owners,
                biggest,
                new ClusterUsage.Memory(
                        info.usedBytes(),
                        info.maxBytes(),
                        info.maxBytes() == 0 ? 0 : (double) info.usedBytes() / info.maxBytes(),
                        info.otherDatabases()),
                sized ? ClusterUsage.Detail.SIZES : ClusterUsage.Detail.COUNTS,
                estimator.isRepresentative(),
                List.of(),
                estimator.longNames());
    }
}
