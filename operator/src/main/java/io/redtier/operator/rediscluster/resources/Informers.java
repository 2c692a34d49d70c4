package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.SecondaryToPrimaryMapper;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.Mappers;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Informers for RedisClusters: the objects that they own, and their pods. Stateless. */
public final class Informers {

    /** The name of each, by which dependents of one type share it: each object is cached once. */
    public static final String CONFIG_MAPS = "config-maps";

    public static final String SECRETS = "secrets";
    public static final String SERVICES = "services";
    public static final String STATEFUL_SETS = "stateful-sets";
    public static final String DEPLOYMENTS = "deployments";
    public static final String DISRUPTION_BUDGETS = "disruption-budgets";
    public static final String NETWORK_POLICIES = "network-policies";
    static final String PODS = "pods";
    public static final String CLAIMS = "claims";

    /** The kinds that {@link #of} watches. */
    static final List<Class<? extends HasMetadata>> KINDS = List.of(
            ConfigMap.class,
            Secret.class,
            Service.class,
            StatefulSet.class,
            Deployment.class,
            PodDisruptionBudget.class,
            NetworkPolicy.class,
            Pod.class,
            PersistentVolumeClaim.class);

    private Informers() {}

    public static List<EventSource<?, RedisCluster>> of(EventSourceContext<RedisCluster> context) {
        return List.of(
                owned(ConfigMap.class, CONFIG_MAPS, context),
                owned(Secret.class, SECRETS, context),
                owned(Service.class, SERVICES, context),
                owned(StatefulSet.class, STATEFUL_SETS, context),
                owned(Deployment.class, DEPLOYMENTS, context),
                owned(PodDisruptionBudget.class, DISRUPTION_BUDGETS, context),
                owned(NetworkPolicy.class, NETWORK_POLICIES, context),
                informer(Pod.class, PODS, Informers::byLabel, context),
                informer(PersistentVolumeClaim.class, CLAIMS, Informers::byLabel, context));
    }

    /** Returns the objects that have the labels of a RedisCluster and no owner, except for pods and claims. */
    public static List<HasMetadata> ownerless(RedisCluster cluster, Context<RedisCluster> context) {
        List<HasMetadata> all = new ArrayList<>();
        for (Class<? extends HasMetadata> kind : KINDS) {
            for (Object source : context.eventSourceRetriever().getEventSourcesFor(kind)) {
                if (source instanceof OwnedObjects<?> objects) {
                    all.addAll(objects.ownerless(cluster));
                }
            }
        }
        return all;
    }

    static Set<ResourceID> byLabel(HasMetadata object) {
        return Set.of(new ResourceID(
                object.getMetadata().getLabels().get(Labels.CLUSTER),
                object.getMetadata().getNamespace()));
    }

    private static <T extends HasMetadata> InformerEventSource<T, RedisCluster> owned(
            Class<T> type, String name, EventSourceContext<RedisCluster> context) {
        return informer(type, name, Mappers.fromOwnerReferences(RedisCluster.class, false), context);
    }

    private static <T extends HasMetadata> InformerEventSource<T, RedisCluster> informer(
            Class<T> type, String name, SecondaryToPrimaryMapper<T> mapper, EventSourceContext<RedisCluster> context) {
        return new OwnedObjects<>(
                InformerEventSourceConfiguration.from(type, RedisCluster.class)
                        .withName(name)
                        .withLabelSelector("app.kubernetes.io/managed-by=" + Labels.MANAGER + "," + Labels.CLUSTER)
                        .withSecondaryToPrimaryMapper(mapper)
                        .build(),
                context);
    }
}
