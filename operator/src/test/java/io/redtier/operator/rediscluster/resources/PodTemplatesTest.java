package io.redtier.operator.rediscluster.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.dependent.managed.ManagedWorkflowAndDependentResourceContext;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.rollout.RolloutProgress;
import io.redtier.operator.rediscluster.rollout.TemplateRollback;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PodTemplatesTest {

    private final RedisCluster cluster = Specs.standalone();

    @Test
    void aTemplateThatWaitsForItsWindowNeedsNoClient() {
        StatefulSet first = wanted("redis");
        StatefulSet proven = TemplateRollback.decide(
                first,
                Optional.of(TemplateRollback.decide(first, Optional.empty(), RolloutProgress.none(), "", false)),
                new RolloutProgress(Optional.empty(), Set.of(first.getMetadata().getName())),
                "",
                false);
        DesiredState closed =
                new DesiredState(1, RolloutProgress.none(), NodeConfig.initial(cluster), false, false, Set.of());
        @SuppressWarnings("unchecked")
        Context<RedisCluster> context = only(
                Context.class,
                Map.of(
                        "getSecondaryResourcesAsStream",
                        Stream.of(proven),
                        "managedWorkflowAndDependentResourceContext",
                        only(ManagedWorkflowAndDependentResourceContext.class, Map.of("get", Optional.of(closed)))));

        assertThat(TemplateRollback.waiting(PodTemplates.choose(wanted("mirror/redis"), "", cluster, context)))
                .isPresent();
    }

    private StatefulSet wanted(String repository) {
        return RedisStatefulSet.desired(cluster, repository, 1, NodeConfig.initial(cluster));
    }

    /** Returns an object that fails the test if any other method is called. */
    private static <T> T only(Class<T> type, Map<String, Object> results) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    assertThat(results).containsKey(method.getName());
                    return results.get(method.getName());
                }));
    }
}
