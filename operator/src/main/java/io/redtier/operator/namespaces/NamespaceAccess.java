package io.redtier.operator.namespaces;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Tracks which of the configured namespaces are accessible, and reports changes in the log and in a metric. Only a
 * definite answer of the API server changes the state of a namespace; an outage never does. Thread-safe.
 */
public final class NamespaceAccess {

    private static final Logger LOG = Logger.getLogger(NamespaceAccess.class);

    private final List<String> namespaces;
    private final AccessReview review;
    private final Map<String, Permission> missing = new ConcurrentHashMap<>();

    /** Starts with all namespaces accessible. The client should fail quickly, without retries. */
    public NamespaceAccess(List<String> namespaces, KubernetesClient client, MeterRegistry metrics) {
        this.namespaces = List.copyOf(namespaces);
        this.review = new AccessReview(client);
        namespaces.forEach(namespace -> Gauge.builder(
                        "redtier.operator.namespace.accessible", () -> missing.containsKey(namespace) ? 0 : 1)
                .tag("namespace", namespace)
                .description("0 while a namespace of watchNamespaces does not exist or the operator may not watch it")
                .register(metrics));
    }

    /** Asks the API server about each namespace. */
    public synchronized void check() {
        for (String namespace : namespaces) {
            try {
                note(namespace, review.missingIn(namespace));
            } catch (KubernetesClientException e) {
                LOG.warnf("Cannot check the access to namespace %s, will retry: %s", namespace, e.getMessage());
                if (e.getCause() != null) {
                    // No response: each further namespace would wait for the same timeout.
                    return;
                }
            }
        }
    }

    private void note(String namespace, Optional<Permission> lacking) {
        if (lacking.isEmpty()) {
            if (missing.remove(namespace) != null) {
                LOG.infof("Namespace %s is accessible again", namespace);
            }
        } else if (!lacking.get().equals(missing.put(namespace, lacking.get()))) {
            LOG.warn(problem(namespace, lacking.get()));
        }
    }

    /** The namespaces that are not known to be inaccessible, in the configured order. */
    public List<String> accessible() {
        return namespaces.stream()
                .filter(namespace -> !missing.containsKey(namespace))
                .toList();
    }

    /** The problem and its remedy, for each inaccessible namespace. */
    public List<String> problems() {
        return missing.entrySet().stream()
                .map(entry -> problem(entry.getKey(), entry.getValue()))
                .sorted()
                .toList();
    }

    private static String problem(String namespace, Permission lacking) {
        return "Namespace " + namespace + " is not managed: it does not exist, or the operator may not "
                + lacking.text() + " in it. Create it and run helm upgrade, or remove it from watchNamespaces";
    }
}
