package io.redtier.operator.rediscluster.redis.steps;

import io.redtier.crds.rediscluster.RedisPorts;
import io.redtier.operator.rediscluster.config.RedisConf;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import io.redtier.operator.rediscluster.plan.DownAfterStep.Lower;
import io.redtier.operator.rediscluster.plan.DownAfterStep.Restore;
import io.redtier.operator.rediscluster.plan.FollowRelay;
import io.redtier.operator.rediscluster.plan.NodeView;
import io.redtier.operator.rediscluster.plan.PartitionStep.Confirm;
import io.redtier.operator.rediscluster.plan.PartitionStep.Fence;
import io.redtier.operator.rediscluster.plan.PartitionStep.Park;
import io.redtier.operator.rediscluster.plan.SentinelSettings;
import io.redtier.operator.rediscluster.plan.SentinelView;
import io.redtier.operator.rediscluster.plan.SentinelView.Watch;
import io.redtier.operator.rediscluster.plan.Step;
import io.redtier.operator.rediscluster.plan.Step.Configure;
import io.redtier.operator.rediscluster.plan.Step.Monitor;
import io.redtier.operator.rediscluster.plan.Step.Promote;
import io.redtier.operator.rediscluster.plan.Step.Replicate;
import io.redtier.operator.rediscluster.plan.Step.Reset;
import io.redtier.operator.rediscluster.redis.ClusterCredentials;
import io.redtier.operator.rediscluster.redis.Connections;
import io.redtier.operator.rediscluster.redis.Info;
import io.redtier.operator.rediscluster.redis.NodeIdentity;
import io.redtier.operator.rediscluster.sharding.KeptKeys;
import io.redtier.operator.rediscluster.sharding.ShardStep;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.Response;

/** Executes steps on Redis nodes and sentinels. Each can be repeated. Thread-safe. */
@ApplicationScoped
public class StepExecutor {

    /** Address, port and run ID of a sentinel that does not exist. */
    private static final String HELLO_SENDER = "127.0.0.1,1," + "0".repeat(40);

    private static final String HELLO_CHANNEL = "__sentinel__:hello";

    private final Connections connections;
    private final ShardStepExecutor shards;

    public StepExecutor(Connections connections) {
        this.connections = connections;
        this.shards = new ShardStepExecutor(connections);
    }

    /**
     * Carries out one step.
     *
     * @throws redis.clients.jedis.exceptions.JedisException if a node does not answer, refuses, or is not the one it
     *     was; nothing can be said then about whether the step took effect
     * @throws IllegalArgumentException for a step that is not about Redis
     */
    public void execute(Step step, ClusterCredentials credentials) {
        execute(step, credentials, kept -> {});
    }

    /** Carries out one step, and reports the keys that a slot migration has renamed, also if the step fails. */
    public void execute(Step step, ClusterCredentials credentials, Consumer<KeptKeys> kept) {
        if (step instanceof ShardStep shardStep) {
            shards.execute(shardStep, credentials, kept);
        } else if (step instanceof Promote promote) {
            try (Jedis jedis = node(promote.node(), credentials)) {
                jedis.replicaofNoOne();
            }
        } else if (step instanceof Replicate replicate) {
            replicate(replicate, credentials);
        } else if (step instanceof Confirm confirm) {
            confirm(confirm.node(), credentials);
        } else if (step instanceof Fence fence) {
            try (Jedis jedis = node(fence.node(), credentials)) {
                WriteFence.requireReplicas(jedis, fence.replicas());
            }
        } else if (step instanceof Park park) {
            try (Jedis jedis = node(park.node(), credentials)) {
                jedis.configSet(RedisConf.PRIORITY, "0");
                jedis.replicaof(Info.PARKING_HOST, Integer.parseInt(Info.PARKING_PORT));
            }
        } else if (step instanceof FollowRelay follow) {
            followRelay(follow, credentials);
        } else if (step instanceof Monitor monitor) {
            monitor(monitor, credentials);
        } else if (step instanceof Configure configure) {
            try (Jedis jedis = sentinel(configure.sentinel(), credentials)) {
                jedis.sentinelSet(credentials.primaryName(), parameters(configure.settings(), credentials));
            }
        } else if (step instanceof Lower lower) {
            try (EarlyElection election = new EarlyElection(connections, lower, credentials)) {
                election.run();
            }
        } else if (step instanceof Restore restore) {
            try (SentinelSession session = new SentinelSession(connections, restore.sentinel(), credentials)) {
                session.setDownAfter(restore.millis());
            }
        } else if (step instanceof Reset reset) {
            // SENTINEL RESET forgets as well, but then knows no replica before its next INFO, for up to 10 s.
            Watch watch = reset.sentinel().watch().orElseThrow();
            watch(reset.sentinel(), watch.ip(), watch.settings(), watch.configEpoch(), credentials);
        } else {
            throw new IllegalArgumentException("not a step about Redis: " + step);
        }
    }

    private void replicate(Replicate step, ClusterCredentials credentials) {
        confirm(step.primary(), credentials);
        try (Jedis replica = node(step.node(), credentials)) {
            replica.replicaof(step.primary().ip(), RedisPorts.REDIS);
        }
    }

    private void followRelay(FollowRelay step, ClusterCredentials credentials) {
        try (Jedis follower = node(step.node(), credentials)) {
            follower.replicaof(step.host(), step.port());
        }
        step.former().ifPresent(former -> replicate(new Replicate(former, step.node(), step.reason()), credentials));
    }

    private void monitor(Monitor step, ClusterCredentials credentials) {
        confirm(step.primary(), credentials);
        watch(step.sentinel(), step.primary().ip(), step.settings(), step.epoch(), credentials);
    }

    /**
     * Lets a sentinel begin anew with this primary. Only a hello message can set the configuration epoch. The reset
     * removes the message's fictitious sender and keeps the epoch. All commands are sent together, so the sentinel has
     * not queried the primary before the reset, and discovers the replicas immediately after it.
     *
     * <p>Clients such as Jedis learn of a new primary only from an announcement, or when they subscribe again. REMOVE and
     * MONITOR announce no switch, so the hello message is also sent before them. If the epoch does not rise, the
     * sentinel would ignore that message, so its subscribers are disconnected instead.
     */
    private void watch(
            SentinelView sentinel,
            String primary,
            SentinelSettings settings,
            long epoch,
            ClusterCredentials credentials) {
        String name = credentials.primaryName();
        String port = String.valueOf(RedisPorts.REDIS);
        List<String> set = new ArrayList<>(List.of("SET", name));
        parameters(settings, credentials).forEach((key, value) -> set.addAll(List.of(key, value)));
        String hello = HELLO_SENDER + "," + epoch + "," + name + "," + primary + "," + port + "," + epoch;
        Optional<Watch> outdated = sentinel.watch().filter(watch -> !watch.ip().equals(primary));
        try (Jedis jedis = sentinel(sentinel, credentials);
                Pipeline pipeline = jedis.pipelined()) {
            List<Response<Object>> replies = new ArrayList<>();
            outdated.ifPresent(watch -> replies.add(
                    epoch > watch.configEpoch()
                            ? pipeline.sendCommand(Command.PUBLISH, HELLO_CHANNEL, hello)
                            : pipeline.sendCommand(Command.CLIENT, "KILL", "TYPE", "pubsub")));
            if (sentinel.watch().isPresent()) {
                replies.add(pipeline.sendCommand(Command.SENTINEL, "REMOVE", name));
            }
            replies.add(pipeline.sendCommand(
                    Command.SENTINEL, "MONITOR", name, primary, port, String.valueOf(settings.quorum())));
            replies.add(pipeline.sendCommand(Command.SENTINEL, set.toArray(String[]::new)));
            if (epoch > 0) {
                replies.add(pipeline.sendCommand(Command.PUBLISH, HELLO_CHANNEL, hello));
                replies.add(pipeline.sendCommand(Command.SENTINEL, "RESET", name));
            }
            pipeline.sync();
            replies.forEach(Response::get);
        }
    }

    /** Nobody is pointed at an address that has not just shown whose it is. */
    private void confirm(NodeView primary, ClusterCredentials credentials) {
        node(primary, credentials).close();
    }

    private static Map<String, String> parameters(SentinelSettings settings, ClusterCredentials credentials) {
        Map<String, String> parameters = new LinkedHashMap<>();
        credentials.internal().ifPresent(passwords -> {
            parameters.put("auth-user", Owner.SENTINEL.user());
            parameters.put("auth-pass", passwords.of(Owner.SENTINEL));
        });
        parameters.put("quorum", String.valueOf(settings.quorum()));
        parameters.put("down-after-milliseconds", String.valueOf(settings.downAfterMillis()));
        parameters.put("failover-timeout", String.valueOf(settings.failoverTimeoutMillis()));
        parameters.put("parallel-syncs", String.valueOf(settings.parallelSyncs()));
        return parameters;
    }

    private Jedis node(NodeView node, ClusterCredentials credentials) {
        return identified(connections.redis(node.ip(), credentials), node.pod(), node.uid());
    }

    private Jedis sentinel(SentinelView sentinel, ClusterCredentials credentials) {
        return identified(connections.sentinel(sentinel.ip(), credentials), sentinel.pod(), sentinel.uid());
    }

    private static Jedis identified(Jedis jedis, String pod, String uid) {
        try {
            NodeIdentity.require(jedis, pod, uid);
            return jedis;
        } catch (RuntimeException e) {
            jedis.close();
            throw e;
        }
    }
}
