package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.redtier.compiler.routes.NamespaceRoutes.Unavailable;
import io.redtier.crds.policy.RouteKind;
import io.redtier.operator.apiclient.Placeholder;
import io.redtier.operator.policy.model.PolicySettings;
import io.redtier.operator.status.ServerRefusal;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Watches one kind of route, while its CRD is installed and the operator may read it. Both can change at any time, and an
 * informer reports neither, so a small list request checks them periodically. Thread-safe.
 */
final class RouteInformer {

    private final KubernetesClient client;
    private final RouteKind kind;
    private final FilterWatchListDeletable<
                    GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>>
            objects;
    private final PolicySettings settings;
    private final BiConsumer<GenericKubernetesResource, GenericKubernetesResource> changed;

    private SharedIndexInformer<GenericKubernetesResource> informer;
    private Unavailable unavailable;
    private long checkedAt;
    private boolean closed;

    /** @param namespace empty for all namespaces */
    RouteInformer(
            KubernetesClient client,
            RouteKind kind,
            String namespace,
            PolicySettings settings,
            BiConsumer<GenericKubernetesResource, GenericKubernetesResource> changed) {
        var all = client.genericKubernetesResources(new ResourceDefinitionContext.Builder()
                .withGroup(kind.group())
                .withVersion("v1")
                .withKind(kind.name())
                .withPlural(plural(kind))
                .withNamespaced(true)
                .build());
        this.client = client;
        this.kind = kind;
        this.objects = namespace.isEmpty() ? all.inAnyNamespace() : all.inNamespace(namespace);
        this.settings = settings;
        this.changed = changed;
    }

    private static String plural(RouteKind kind) {
        return kind.name().toLowerCase(Locale.ROOT) + (kind == RouteKind.Ingress ? "es" : "s");
    }

    /**
     * The objects of one namespace.
     *
     * @param unavailable why the kind is not watched; there are no objects then
     */
    record Listing(List<GenericKubernetesResource> objects, Optional<Unavailable> unavailable) {}

    /** Returns the objects of a namespace. Starts or stops the informer first, if a check is due. */
    synchronized Listing list(String namespace) {
        checkIfDue();
        return informer == null
                ? new Listing(List.of(), Optional.of(unavailable))
                : new Listing(
                        Placeholder.resolveAll(Informers.indexed(informer, Cache.NAMESPACE_INDEX, namespace), client),
                        Optional.empty());
    }

    /** Returns an object; empty if it does not exist or the kind is not watched. */
    synchronized Optional<GenericKubernetesResource> get(String namespace, String name) {
        checkIfDue();
        return Optional.ofNullable(informer)
                .map(running -> running.getStore().getByKey(Cache.namespaceKeyFunc(namespace, name)))
                .map(stored -> Placeholder.resolve(stored, client));
    }

    private void checkIfDue() {
        // Denied requests fill the audit log, so only a missing CRD is checked more often.
        Duration interval =
                unavailable != null && !unavailable.mayExist() ? settings.crdCheck() : settings.verifyEvery();
        boolean first = informer == null && unavailable == null;
        if (closed || (!first && System.nanoTime() - checkedAt < interval.toNanos())) {
            return;
        }
        try {
            objects.list(new ListOptionsBuilder().withLimit(1L).build());
            if (informer == null || !informer.isWatching()) {
                start();
            }
        } catch (KubernetesClientException | IllegalStateException e) {
            failed(e);
        }
        checkedAt = System.nanoTime();
    }

    private void start() {
        Informers informers = new Informers(client, settings.startTimeout());
        SharedIndexInformer<GenericKubernetesResource> added = informers.add(objects, changed);
        try {
            informers.start();
        } catch (IllegalStateException e) {
            informers.stop();
            throw e;
        }
        stopInformer();
        informer = added;
        unavailable = null;
    }

    private void failed(RuntimeException failure) {
        int code = failure instanceof KubernetesClientException refused ? refused.getCode() : 0;
        if (code == HttpURLConnection.HTTP_NOT_FOUND) {
            stop(new Unavailable(
                    false,
                    "the CRD of " + kind + " (" + kind.group() + "/v1) is not installed; install Gateway API, and the"
                            + " policy takes effect automatically"));
        } else if (code == HttpURLConnection.HTTP_FORBIDDEN) {
            stop(new Unavailable(
                    true,
                    "the operator may not list " + plural(kind) + "." + kind.group()
                            + "; run helm upgrade with the operator's chart, or grant the operator list and watch"));
        } else if (informer == null) {
            // A running informer outlasts an outage of the API server.
            unavailable = new Unavailable(
                    true,
                    "the operator cannot list " + plural(kind) + "." + kind.group() + " and keeps trying: "
                            + (failure instanceof KubernetesClientException refused
                                    ? ServerRefusal.words(refused)
                                    : failure.getMessage()));
        }
    }

    private void stop(Unavailable why) {
        stopInformer();
        unavailable = why;
    }

    private void stopInformer() {
        if (informer != null) {
            informer.stop();
            informer = null;
        }
    }

    /** Stops watching for good. */
    synchronized void close() {
        closed = true;
        stop(new Unavailable(true, "the operator has stopped watching " + plural(kind) + "." + kind.group()));
    }
}
