package io.redtier.operator.policy.ratelimitservice;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.compiler.routes.RateLimitService;
import io.redtier.compiler.rules.Policy;
import io.redtier.operator.Labels;
import io.redtier.operator.admission.FailedCreates;
import io.redtier.operator.admission.NamespaceLimitsCache;
import io.redtier.operator.image.ImageSettings;
import io.redtier.operator.policy.model.PublishedObjects;
import io.redtier.operator.policy.model.ServiceHealth;
import io.redtier.operator.policy.watch.PolicyWatch;
import io.redtier.operator.policy.watch.ReadAfterWriteCache;
import io.redtier.operator.policy.watch.ServiceObjects;
import io.redtier.operator.status.ServerRefusal;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Runs the rate limit service of each namespace. Thread-safe, if the changes of one namespace do not overlap. */
@ApplicationScoped
public class RateLimitServices {

    private record Key(String namespace, Class<?> kind) {}

    /** @param version identifies the spec that the API server stored for {@code desired} */
    private record Applied(HasMetadata desired, String version) {}

    private final PolicyWatch watch;
    private final ImageSettings injection;
    private final NamespaceLimitsCache limits;
    private final Map<Key, Applied> applied = new ConcurrentHashMap<>();
    private final Map<String, String> rejections = new ConcurrentHashMap<>();

    public RateLimitServices(PolicyWatch watch, ImageSettings injection, NamespaceLimitsCache limits) {
        this.watch = watch;
        this.injection = injection;
        this.limits = limits;
    }

    /**
     * Creates or updates the service. {@link #health} reports a rejection by the API server.
     *
     * @param owners the policies that decide the settings
     * @param all the policies whose gateways may call, including rejected policies
     * @throws KubernetesClientException if a write fails for a temporary reason
     */
    public void apply(String namespace, List<Policy> owners, List<Policy> all) {
        ServiceSettings settings = ServiceSettings.of(owners, all);
        ObjectMeta metadata = new ObjectMetaBuilder(
                        PublishedObjects.metadata(RateLimitService.NAME, RateLimitService.workload(namespace), owners))
                .addToLabels(Labels.COMPONENT, RateLimitService.COMPONENT)
                .addToLabels("app.kubernetes.io/component", RateLimitService.COMPONENT)
                .build();
        try {
            NetworkPolicy current = find(NetworkPolicy.class, namespace);
            KnownGateways gateways = KnownGateways.of(all, current);
            // An invalid policy whose gateways are known must not keep the former gateways of other policies allowed.
            apply(ServiceNetworking.networkPolicy(
                    gateways.addTo(metadata), gateways.addTo(settings), gateways.includes(owners) ? null : current));
            write(ServiceNetworking.service(new ObjectMetaBuilder(metadata)
                    .withOwnerReferences(List.of())
                    .build()));
            // A policy with invalid settings keeps its previous version, and so do the pods.
            if (settings.complete() || find(Deployment.class, namespace) == null) {
                apply(ServiceDeployment.of(metadata, settings, injection, limits.get(namespace)));
            }
            apply(disruptionBudget(metadata));
            rejections.remove(namespace);
        } catch (KubernetesClientException e) {
            if (!ServerRefusal.is(e)) {
                throw e;
            }
            rejections.put(namespace, ServerRefusal.advice(e));
        }
    }

    private static PodDisruptionBudget disruptionBudget(ObjectMeta metadata) {
        return new PodDisruptionBudgetBuilder()
                .withMetadata(metadata)
                .withNewSpec()
                .withNewMaxUnavailable(1)
                .withUnhealthyPodEvictionPolicy("AlwaysAllow")
                .withNewSelector()
                .withMatchLabels(ServiceDeployment.SELECTOR)
                .endSelector()
                .endSpec()
                .build();
    }

    private void apply(HasMetadata object) {
        write(watch.installation().retain(object));
    }

    /** Writes only if the desired object or the stored spec has changed since the last write. */
    private void write(HasMetadata desired) {
        Key key = new Key(desired.getMetadata().getNamespace(), desired.getClass());
        ReadAfterWriteCache<HasMetadata> cache = watch.serviceObjects().of(desired.getClass());
        if (!new Applied(desired, version(cache.get(key.namespace(), RateLimitService.NAME)))
                .equals(applied.get(key))) {
            applied.put(key, new Applied(desired, version(cache.apply(desired))));
        }
    }

    private static String version(HasMetadata object) {
        if (object == null) {
            return "";
        }
        // A Service has no generation.
        ObjectMeta metadata = object.getMetadata();
        return metadata.getUid() + "/" + Objects.toString(metadata.getGeneration(), metadata.getResourceVersion()) + "/"
                + metadata.getAnnotations().get(KnownGateways.ANNOTATION);
    }

    /**
     * Deletes the service of a namespace, if there is one, except for its Service, which therefore has no owner. Without the
     * Service, Istio denies all requests and nginx does not start, even if they fail open.
     */
    public void remove(String namespace) {
        for (int i = ServiceObjects.KINDS.size() - 1; i >= 0; i--) {
            Class<? extends HasMetadata> kind = ServiceObjects.KINDS.get(i);
            HasMetadata object = find(kind, namespace);
            if (object != null
                    && kind != Service.class
                    && PublishedObjects.workloadOf(object).isPresent()) {
                watch.serviceObjects().<HasMetadata>of(kind).delete(object);
            }
            applied.remove(new Key(namespace, kind));
        }
        rejections.remove(namespace);
    }

    /** Returns the state of a namespace's service, as last observed. */
    public ServiceHealth health(String namespace) {
        Optional<Deployment> deployment = Optional.ofNullable(find(Deployment.class, namespace));
        return new ServiceHealth(
                deployment
                        .map(Deployment::getStatus)
                        .map(DeploymentStatus::getReadyReplicas)
                        .orElse(0),
                Optional.ofNullable(rejections.get(namespace)),
                deployment.flatMap(FailedCreates::of));
    }

    private <T extends HasMetadata> T find(Class<T> kind, String namespace) {
        return watch.serviceObjects().<T>of(kind).get(namespace, RateLimitService.NAME);
    }
}
