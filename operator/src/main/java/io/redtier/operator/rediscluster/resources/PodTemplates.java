package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.config.AcceptedConfig;
import io.redtier.operator.rediscluster.inputs.DesiredState;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.rollout.OperatorChange;
import io.redtier.operator.rediscluster.rollout.ReplacementCheck;
import io.redtier.operator.rediscluster.rollout.ResourceChange;
import io.redtier.operator.rediscluster.rollout.TemplateInputs;
import io.redtier.operator.rediscluster.rollout.TemplateRollback;
import io.redtier.operator.rediscluster.tls.TlsPods;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Which pod templates are in force in one reconciliation: what a look at the pods has shown. Stateless. */
public final class PodTemplates {

    private PodTemplates() {}

    /** Whether the data pods are about to be given another template than the one that their StatefulSet has. */
    public static boolean areNews(
            RedisCluster cluster,
            AcceptedConfig config,
            ImageSource images,
            boolean mayRoll,
            Context<RedisCluster> context) {
        StatefulSet wanted = DefaultRequests.add(
                RedisStatefulSet.desired(cluster, images.shortRepository(cluster), 0, config),
                cluster,
                images,
                () -> {},
                context);
        return actual(wanted, context)
                .filter(set -> TemplateRollback.isNews(wanted, set, ClusterSpec.approved(cluster)))
                .filter(set -> mayRoll
                        || !isByOperator(
                                wanted, set, cluster, TemplateInputs.ofRedis(context.getPrimaryResource(), config)))
                .isPresent();
    }

    static StatefulSet choose(StatefulSet wanted, String inputs, WorkflowInput input, Context<RedisCluster> context) {
        RedisCluster cluster = input.cluster();
        DesiredState state = input.state();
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
        boolean byOperator =
                actual.filter(set -> isByOperator(wanted, set, cluster, inputs)).isPresent();
        boolean queued =
                byOperator && state.queued().contains(wanted.getMetadata().getName());
        Optional<String> rejection = actual.filter(set -> allowed && !urgent)
                // A rejected template has lost its place, and asks for another when admission accepts it.
                .filter(set -> !queued || ReplacementCheck.hasRejected(set))
                .flatMap(set -> ReplacementCheck.of(cluster, context).ofTemplate(wanted, set));
        // Without a rejection, the StatefulSet changes, or admission was not asked.
        rejection.ifPresent(why -> input.dependOnUnwatched());
        StatefulSet chosen = TemplateRollback.decide(
                wanted,
                actual,
                state.progress(),
                ClusterSpec.approved(cluster),
                (!allowed && !urgent) || queued || rejection.isPresent());
        actual.ifPresent(set -> chosen.getMetadata()
                .getAnnotations()
                .putAll(OperatorChange.annotations(chosen, wanted, set, inputs, byOperator)));
        return rejection
                .filter(why -> TemplateRollback.waiting(chosen).isPresent())
                .map(why -> new StatefulSetBuilder(chosen)
                        .editMetadata()
                        .addToAnnotations(ReplacementCheck.REJECTED, why)
                        .endMetadata()
                        .build())
                .orElse(chosen);
    }

    private static boolean isByOperator(StatefulSet wanted, StatefulSet actual, RedisCluster cluster, String inputs) {
        return OperatorChange.causes(wanted, actual, cluster, inputs)
                && certificates(TemplateRollback.lastWorking(actual))
                        .equals(certificates(wanted.getSpec().getTemplate()));
    }

    /** Returns the parts of a template that change with TLS, a certificate or a CA. */
    private static List<Object> certificates(PodTemplateSpec template) {
        Map<String, String> annotations =
                Objects.requireNonNullElse(template.getMetadata().getAnnotations(), Map.of());
        return List.of(
                annotations.getOrDefault(SentinelStatefulSet.CERTIFICATE, ""),
                annotations.getOrDefault(TlsPods.TRUST, ""),
                template.getSpec().getVolumes().stream().anyMatch(volume -> TlsPods.VOLUME.equals(volume.getName())));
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
