package io.redtier.operator.namespaces;

import io.redtier.operator.OperatorConfig;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Collection;
import java.util.List;

/**
 * The namespaces that the controllers watch. They change only while the controllers are stopped, so objects never
 * vanish from the caches of a running controller for lack of access. Thread-safe.
 */
@ApplicationScoped
public class WatchedNamespaces {

    private final List<String> configured;
    private volatile List<String> active;

    public WatchedNamespaces(OperatorConfig config) {
        configured = config.watchNamespaces().orElse(List.of()).stream()
                .map(String::trim)
                .distinct()
                .toList();
        active = configured;
    }

    /** Whether the operator watches the whole Kubernetes cluster; both lists are then empty. */
    public boolean isEverywhere() {
        return configured.isEmpty();
    }

    /** The namespaces of {@code watchNamespaces}. */
    public List<String> configured() {
        return configured;
    }

    /** The configured namespaces that the controllers watch. */
    public List<String> active() {
        return active;
    }

    /** Whether there is nothing to watch, because no configured namespace is accessible. */
    public boolean isNowhere() {
        return !isEverywhere() && active.isEmpty();
    }

    /** Whether a namespace is configured but not watched, so that nothing is known about its objects. */
    public boolean isHidden(String namespace) {
        return configured.contains(namespace) && !active.contains(namespace);
    }

    /** To be called while the controllers are stopped. */
    public void activate(Collection<String> accessible) {
        active = configured.stream().filter(accessible::contains).toList();
    }
}
