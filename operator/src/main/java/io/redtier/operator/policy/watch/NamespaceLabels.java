package io.redtier.operator.policy.watch;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.redtier.operator.status.ServerRefusal;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/**
 * The labels of namespaces. Who has rights in some namespaces only may read each of these, but not watch them: then a
 * change is known after a while. Thread-safe.
 */
final class NamespaceLabels {

    private static final Logger LOG = Logger.getLogger(NamespaceLabels.class);
    private static final Duration VALID = Duration.ofSeconds(30);

    private final KubernetesClient client;
    private final WatchScope scope;
    private final Cache<String, Map<String, String>> asked =
            Caffeine.newBuilder().expireAfterWrite(VALID).build();
    private SharedIndexInformer<Namespace> informer;

    NamespaceLabels(KubernetesClient client, WatchScope scope) {
        this.client = client;
        this.scope = scope;
    }

    /** @param changed told of each namespace that has other labels than before */
    void addTo(Informers informers, Consumer<String> changed) {
        if (scope.isEverywhere()) {
            informer = informers.add(client.namespaces(), (before, after) -> {
                if (before != null && after != null && !labels(before).equals(labels(after))) {
                    changed.accept(after.getMetadata().getName());
                }
            });
        }
    }

    /** Those of one namespace; empty if it isn't known. */
    Map<String, String> of(String name) {
        return scope.isEverywhere()
                ? labels(informer.getStore().getByKey(name))
                : Objects.requireNonNullElse(asked.get(name, this::read), Map.of());
    }

    /** {@return null for what may be known a moment later} */
    private Map<String, String> read(String name) {
        if (scope.namespaces().isHidden(name)) {
            return null;
        }
        try {
            return labels(client.namespaces().withName(name).get());
        } catch (KubernetesClientException e) {
            if (!ServerRefusal.is(e)) {
                return null;
            }
            LOG.warnf(
                    "The operator lacks permission to read namespace %s, so no RedisCluster can allow it by"
                            + " its labels: %s",
                    name, ServerRefusal.words(e));
            return Map.of();
        }
    }

    private static Map<String, String> labels(Namespace namespace) {
        return Optional.ofNullable(namespace)
                .map(found -> found.getMetadata().getLabels())
                .orElse(Map.of());
    }
}
