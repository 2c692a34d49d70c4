package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.config.AcceptedConfig;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.rollout.ReplacementCheck;
import io.redtier.operator.rediscluster.rollout.ResourceChange;
import io.redtier.operator.rediscluster.rollout.TemplateRollback;
import io.redtier.operator.rediscluster.tls.TlsPods;
import java.util.Optional;

/** Which pod templates are in force in one reconciliation: what a look at the pods has shown. Stateless. */
public final class PodTemplates {

    private PodTemplates() {}

    /** Whether the data pods are about to be given another template than the one that their StatefulSet has. */
    public static boolean areNews(
            RedisCluster cluster, AcceptedConfig config, ImageSource images, Context<RedisCluster> context) {
        StatefulSet wanted = DefaultRequests.add(
                RedisStatefulSet.desired(cluster, images.shortRepository(cluster), 0, config),
                cluster,
                images,
                context);
        return actual(wanted, context)
                .filter(set -> TemplateRollback.isNews(wanted, set, ClusterSpec.approved(cluster)))
                .isPresent();
    }

    static StatefulSet choose(StatefulSet wanted, RedisCluster cluster, Context<RedisCluster> context) {
        DesiredState state = DesiredState.of(cluster, context);
        Optional<StatefulSet> actual = actual(wanted, context);
        // Sentinels can't work without their certificate, so that never waits.
        boolean urgent = actual.filter(set -> differ(set, wanted, SentinelStatefulSet.CERTIFICATE)
                        || (state.sentinelRestarts() && differ(set, wanted, TlsPods.TRUST)))
                .isPresent();
        // A resize disrupts no client. If Kubernetes rejects it, the restarts still wait for the maintenance window.
        // The same holds for a change to Sentinel mode, whose replicas must not get the Standalone template.
        boolean allowed = state.restarts()
                || ClusterSpec.isBecomingSentinel(cluster)
                || actual.filter(set -> ResourceChange.isResize(set, wanted)).isPresent();
        Optional<String> rejection = actual.filter(set -> allowed && !urgent)
                .flatMap(set -> ReplacementCheck.of(cluster, context).ofTemplate(wanted, set));
        // Without a rejection, the StatefulSet changes, or admission was not asked.
        rejection.ifPresent(why -> AppliedInputs.dependOnUnwatched(context));
        StatefulSet chosen = TemplateRollback.decide(
                wanted,
                actual,
                state.progress(),
                ClusterSpec.approved(cluster),
                (!allowed && !urgent) || rejection.isPresent());
        return rejection
                .filter(why -> TemplateRollback.waiting(chosen).isPresent())
                .map(why -> new StatefulSetBuilder(chosen)
                        .editMetadata()
                        .addToAnnotations(ReplacementCheck.REJECTED, why)
                        .endMetadata()
                        .build())
                .orElse(chosen);
    }

    private static boolean differ(StatefulSet one, StatefulSet other, String podAnnotation) {
        return !annotation(one, podAnnotation).equals(annotation(other, podAnnotation));
    }

    private static Optional<String> annotation(StatefulSet set, String name) {
        return Optional.ofNullable(set.getSpec().getTemplate().getMetadata().getAnnotations())
                .map(annotations -> annotations.get(name));
    }

    /** The StatefulSet that there is; empty before it is created. */
    static Optional<StatefulSet> actual(StatefulSet wanted, Context<RedisCluster> context) {
        return context.getSecondaryResourcesAsStream(StatefulSet.class)
                .filter(set ->
                        set.getMetadata().getName().equals(wanted.getMetadata().getName()))
                .findFirst();
    }
}
