package io.redtier.operator.rediscluster.chaos;

import static io.redtier.testredis.Waits.LIMIT;
import static io.redtier.testredis.Waits.eventually;

import io.redtier.devcluster.EmbeddedCluster;
import io.redtier.devcluster.Faults;
import io.redtier.operator.rediscluster.ClusterUnderTest;
import io.redtier.testredis.ServerLine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Where the chaos tests happen: a Kubernetes of three nodes in three zones, and the operator as a process of its own. Started
 * for the first test class that wants one as a parameter, and shared by all.
 */
final class Arena implements AutoCloseable {

    /** Pods can be partitioned if the name of their namespace begins with this prefix. */
    static final String PARTITIONABLE = "partitionable";

    /** More than enough for a busy machine to send five heartbeats. */
    private static final Duration NODE_GRACE = Duration.ofSeconds(15);

    private final EmbeddedCluster kubernetes;
    private final OperatorProcess operator;

    Arena() {
        var settings = EmbeddedCluster.builder()
                .plainClient()
                // A given directory keeps the logs of the pods.
                .directory(Path.of("target/chaos-clusters", UUID.randomUUID().toString()))
                .crds(Path.of("../crds"))
                .images(Path.of("src/test/resources/images.json"))
                .nodes(3)
                .zones("a", "b", "c")
                .ownNetworks(pod -> pod.getMetadata().getNamespace().startsWith(PARTITIONABLE))
                .nodeGrace(NODE_GRACE)
                .crashBackoff(Duration.ofSeconds(1))
                .volumeRefresh(Duration.ofSeconds(1));
        ServerLine.images().ifPresent(settings::images);
        kubernetes = settings.start();
        // The random accidents approve during faults that last only seconds.
        operator = new OperatorProcess(kubernetes, Map.of("REDTIER_REDISCLUSTER_START_GRACE", "0s"));
        eventually("the operator looks after RedisClusters")
                .atMost(LIMIT.multipliedBy(2))
                .until(operator::hasStarted);
    }

    EmbeddedCluster kubernetes() {
        return kubernetes;
    }

    Faults faults() {
        return kubernetes.faults();
    }

    /** A RedisCluster in a namespace of its own, which is named for what happens to it. */
    ClusterUnderTest shop(String name, Mode mode, String spec) {
        return new ClusterUnderTest(kubernetes, name + "-" + mode.name().toLowerCase(Locale.ROOT), spec);
    }

    /** The operator, which can be killed; another one takes over. */
    OperatorProcess operator() {
        return operator;
    }

    @Override
    public void close() {
        operator.close();
        kubernetes.close();
    }

    /** Gives test classes the one arena of this run. */
    static final class Provider implements ParameterResolver {

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType().equals(Arena.class);
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getRoot()
                    .getStore(ExtensionContext.Namespace.GLOBAL)
                    .computeIfAbsent(Arena.class, type -> new Arena(), Arena.class);
        }
    }
}
