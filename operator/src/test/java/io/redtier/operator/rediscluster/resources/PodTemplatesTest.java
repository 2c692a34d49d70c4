package io.redtier.operator.rediscluster.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.ReconciliationContext;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.inputs.DesiredState;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.rollout.RolloutProgress;
import io.redtier.operator.rediscluster.rollout.TemplateRollback;
import java.util.Optional;
import java.util.Set;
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
        Context<RedisCluster> context = ReconciliationContext.with(cluster, proven);
        WorkflowInput input = new WorkflowInput(cluster, closed, ReconciliationContext.access(cluster, context));

        assertThat(TemplateRollback.waiting(PodTemplates.choose(wanted("mirror/redis"), "", input, context)))
                .isPresent();
    }

    private StatefulSet wanted(String repository) {
        return RedisStatefulSet.desired(cluster, repository, 1, NodeConfig.initial(cluster));
    }
}
