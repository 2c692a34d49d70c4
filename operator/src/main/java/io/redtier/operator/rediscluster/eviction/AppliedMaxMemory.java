package io.redtier.operator.rediscluster.eviction;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.model.ClusterNames;
import io.redtier.operator.rediscluster.model.ClusterPods;
import io.redtier.operator.rediscluster.model.NodeMemoryLimit;
import io.redtier.operator.rediscluster.model.RedisContainer;
import io.redtier.operator.rediscluster.rollout.TemplateRollback;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the {@code maxmemory} that a Redis pod starts with from the Kubernetes objects, which outlive the operator. Pure. */
final class AppliedMaxMemory {

    private static final Pattern BYTES = Pattern.compile("(?m)^maxmemory (\\d+)$");
    private static final Pattern PERCENT = Pattern.compile("(?m)^MAXMEMORY_PERCENT=(\\d+)$");

    private AppliedMaxMemory() {}

    /** Returns whether the spec has a lower value than the objects. */
    static boolean isLowered(RedisCluster cluster, Context<RedisCluster> context) {
        long specified = NodeMemoryLimit.of(cluster).orElse(Long.MAX_VALUE);
        return context.getSecondaryResourcesAsStream(ConfigMap.class)
                .filter(map -> map.getMetadata().getName().equals(ClusterNames.configMap(cluster)))
                .findFirst()
                .flatMap(map -> of(
                        map.getData(), ClusterPods.redisSet(cluster, context.getSecondaryResources(StatefulSet.class))))
                .filter(applied -> specified < applied)
                .isPresent();
    }

    /** A higher limit with which the pods have not worked yet does not count, so that it can be reverted. */
    static Optional<Long> of(Map<String, String> files, Optional<StatefulSet> set) {
        return number(PERCENT, files.get("start.env"))
                .flatMap(percent -> set.stream()
                        .flatMap(found -> Stream.of(found.getSpec().getTemplate(), TemplateRollback.lastWorking(found)))
                        .flatMap(template -> RedisContainer.memoryLimit(template.getSpec()).stream())
                        .min(BigDecimal::compareTo)
                        .map(limit -> limit.longValue() * percent / 100))
                .or(() -> number(BYTES, files.get("redis.conf")));
    }

    private static Optional<Long> number(Pattern line, String file) {
        return Optional.ofNullable(file)
                .flatMap(text -> line.matcher(text).results().findFirst())
                .map(match -> Long.valueOf(match.group(1)));
    }
}
