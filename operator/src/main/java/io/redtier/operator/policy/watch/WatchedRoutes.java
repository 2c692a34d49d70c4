package io.redtier.operator.policy.watch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redtier.compiler.routes.NamespaceRoutes;
import io.redtier.compiler.routes.NamespaceRoutes.Unavailable;
import io.redtier.compiler.routes.RateLimitService;
import io.redtier.compiler.routes.Route;
import io.redtier.compiler.routes.RouteReader;
import io.redtier.compiler.routes.RouteRef;
import io.redtier.compiler.rules.AllowedListeners;
import io.redtier.crds.policy.RouteKind;
import io.redtier.operator.policy.model.PolicySettings;
import io.redtier.runtime.document.Workload;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The routes that policies depend on. A kind is watched only while a policy needs it, so an operator without such
 * policies needs neither the CRDs of Gateway API nor permissions for routes. Thread-safe.
 */
public final class WatchedRoutes {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** @param namespace empty for all namespaces */
    private record Source(RouteKind kind, String namespace) {}

    private final KubernetesClient client;
    private final WatchScope scope;
    private final PolicySettings settings;
    private final Consumer<Workload> changed;

    private final Map<Source, RouteInformer> informers = new HashMap<>();
    private final Map<Source, Set<String>> users = new HashMap<>();
    private final Set<String> awaitingCrd = ConcurrentHashMap.newKeySet();
    private final Map<String, NamespaceRoutes> latest = new ConcurrentHashMap<>();

    /** @param changed told of each rate limit service whose routes may have changed; called from the watching threads */
    WatchedRoutes(KubernetesClient client, WatchScope scope, PolicySettings settings, Consumer<Workload> changed) {
        this.client = client;
        this.scope = scope;
        this.settings = settings;
        this.changed = changed;
    }

    /**
     * Returns a namespace's routes of these kinds, and stops watching the kinds that no namespace needs any more. Blocks
     * until a newly watched kind is loaded. Calls for the same namespace must not overlap.
     *
     * @param labels of the namespace
     */
    public NamespaceRoutes read(String namespace, Map<String, String> labels, Set<RouteKind> kinds) {
        Set<Source> used = new HashSet<>();
        BiFunction<String, String, JsonNode> gateways = (place, name) -> isWatched(place)
                ? use(RouteKind.Gateway, place, namespace, used)
                        .get(place, name)
                        .map(gateway -> AllowedListeners.of(JSON.valueToTree(gateway), namespace, labels))
                        .orElse(MissingNode.getInstance())
                : MissingNode.getInstance();
        Map<RouteRef, Route> routes = new HashMap<>();
        Map<RouteKind, Unavailable> unavailable = new EnumMap<>(RouteKind.class);
        for (RouteKind kind : kinds) {
            RouteInformer.Listing listing =
                    use(kind, namespace, namespace, used).list(namespace);
            listing.unavailable().ifPresent(why -> unavailable.put(kind, why));
            listing.objects().stream()
                    .map(object -> RouteReader.read(kind, JSON.valueToTree(object), gateways))
                    .forEach(route -> routes.put(route.ref(), route));
        }
        release(namespace, used).forEach(RouteInformer::close);
        if (unavailable.values().stream().allMatch(Unavailable::mayExist)) {
            awaitingCrd.remove(namespace);
        } else {
            awaitingCrd.add(namespace);
        }
        NamespaceRoutes found = new NamespaceRoutes(namespace, routes, unavailable);
        latest.compute(namespace, (key, before) -> kinds.isEmpty() ? null : found);
        return found;
    }

    /** Returns the result of the last {@link #read} for a namespace whose policies target routes. */
    public Optional<NamespaceRoutes> latest(String namespace) {
        return Optional.ofNullable(latest.get(namespace));
    }

    /** Returns whether a policy of the namespace targets a kind whose CRD was missing at the last {@link #read}. */
    public boolean awaitsCrd(String namespace) {
        return awaitingCrd.contains(namespace);
    }

    private boolean isWatched(String namespace) {
        return scope.isEverywhere() || scope.namespaces().active().contains(namespace);
    }

    private synchronized RouteInformer use(RouteKind kind, String place, String user, Set<Source> used) {
        Source source = new Source(kind, scope.isEverywhere() ? "" : place);
        used.add(source);
        users.computeIfAbsent(source, any -> new HashSet<>()).add(user);
        return informers.computeIfAbsent(
                source,
                any -> new RouteInformer(
                        client, kind, source.namespace(), settings, (before, after) -> changed(source, before, after)));
    }

    /** Returns the informers that no namespace uses any more. */
    private synchronized List<RouteInformer> release(String namespace, Set<Source> used) {
        List<RouteInformer> unused = new ArrayList<>();
        for (Source source : List.copyOf(users.keySet())) {
            if (!used.contains(source)
                    && users.get(source).remove(namespace)
                    && users.get(source).isEmpty()) {
                users.remove(source);
                unused.add(informers.remove(source));
            }
        }
        return unused;
    }

    private void changed(Source source, GenericKubernetesResource before, GenericKubernetesResource after) {
        if (before != null && after != null && isSame(source.kind(), before, after)) {
            return;
        }
        // Routes of any namespace may inherit the host names of a Gateway.
        Set<String> namespaces = source.kind() == RouteKind.Gateway
                ? usersOf(source)
                : Set.of((after == null ? before : after).getMetadata().getNamespace());
        namespaces.forEach(namespace -> changed.accept(RateLimitService.workload(namespace)));
    }

    private synchronized Set<String> usersOf(Source source) {
        return Set.copyOf(users.getOrDefault(source, Set.of()));
    }

    /** Gateways update the status of these objects often, which rarely changes what they match. */
    private static boolean isSame(RouteKind kind, GenericKubernetesResource before, GenericKubernetesResource after) {
        JsonNode one = JSON.valueToTree(before);
        JsonNode other = JSON.valueToTree(after);
        BiFunction<String, String, JsonNode> none = (namespace, name) -> MissingNode.getInstance();
        return one.path("spec").equals(other.path("spec"))
                && RouteReader.read(kind, one, none).equals(RouteReader.read(kind, other, none));
    }

    /** Stops all informers. */
    void stop() {
        List<RouteInformer> running;
        synchronized (this) {
            running = List.copyOf(informers.values());
            informers.clear();
            users.clear();
        }
        running.forEach(RouteInformer::close);
        awaitingCrd.clear();
        latest.clear();
    }
}
