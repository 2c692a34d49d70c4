package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.runtime.document.Workload;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/**
 * Whether there are pods of workloads that are of kinds which are not watched themselves. One informer for each selector
 * that somebody asks about, which the API server sends the matching pods only. Thread-safe.
 */
final class SelectedPods {

    private static final Logger LOG = Logger.getLogger(SelectedPods.class);
    private static final Duration START = Duration.ofSeconds(10);

    private final KubernetesClient client;
    private final Consumer<Workload> changed;
    private final BiPredicate<Workload, LabelSelector> needed;
    private final Map<Selection, Pods> known = new ConcurrentHashMap<>();

    /** The pods of a workload, as one policy finds them. */
    private record Selection(Workload workload, LabelSelector selector) {}

    /**
     * @param changed told of each workload whose first pod has come or last pod has gone, or that has another ready pod
     * @param needed whether any policy finds a workload by a selector now
     */
    SelectedPods(KubernetesClient client, Consumer<Workload> changed, BiPredicate<Workload, LabelSelector> needed) {
        this.client = client;
        this.changed = changed;
        this.needed = needed;
    }

    /**
     * Whether there is a pod; waits up to 10 s for the first answer of the API server when nobody has asked before. Without
     * an answer there is none as far as is known; it is tried on, and what comes of it is told as any change.
     */
    boolean any(Workload workload, LabelSelector selector) {
        Pods pods = known.computeIfAbsent(new Selection(workload, selector), Pods::new);
        // Who asks may have read a policy that is gone by now, and nobody would release its selector again.
        release(workload, selector);
        pods.answered.join();
        return pods.any();
    }

    /** Returns the resource version of the pod that last became ready. */
    String version(Workload workload, LabelSelector selector) {
        Pods pods = known.get(new Selection(workload, selector));
        return pods == null ? "" : pods.version;
    }

    /** Stops looking at the pods of a workload by a selector if no policy needs it any more. Never waits. */
    void release(Workload workload, LabelSelector selector) {
        if (!needed.test(workload, selector)) {
            Pods pods = known.remove(new Selection(workload, selector));
            if (pods != null) {
                pods.stop();
            }
        }
    }

    /** Whether no pods are looked at. */
    boolean isIdle() {
        return known.isEmpty();
    }

    /** Stops looking at any. */
    void stop() {
        known.values().forEach(Pods::stop);
        known.clear();
    }

    private final class Pods {

        private final Workload workload;
        private final Informers informers = new Informers(client, START);
        private final SharedIndexInformer<Pod> informer;
        private final CompletableFuture<Void> begun;
        private final CompletableFuture<Void> answered;
        private final Set<String> ready = ConcurrentHashMap.newKeySet();
        private volatile String version = "";
        private boolean told;

        /** Only begins, since others wait for the map meanwhile. */
        Pods(Selection selection) {
            workload = selection.workload();
            informer = informers.addKeys(
                    client.pods().inNamespace(workload.namespace()).withLabelSelector(selection.selector()),
                    Pod.class,
                    client,
                    this::podChanged);
            // One that the API server refuses at first must not stay without an answer for good.
            informer.exceptionHandler((started, error) -> true);
            begun = informers.begin();
            answered = begun.orTimeout(START.toMillis(), TimeUnit.MILLISECONDS)
                    .handle((nothing, failure) -> settle(failure));
        }

        private Void settle(Throwable failure) {
            if (failure != null) {
                LOG.warnf(
                        failure,
                        "Cannot list the pods of %s; treating it as having no pods until listing succeeds",
                        PublishedNames.text(workload));
            }
            synchronized (this) {
                told = any();
            }
            return null;
        }

        boolean any() {
            return !informer.getStore().listKeys().isEmpty();
        }

        void stop() {
            // First, since nobody wants to hear that what is stopped has not answered.
            begun.complete(null);
            informers.stop();
        }

        private void podChanged(Pod before, Pod after) {
            String name = (after == null ? before : after).getMetadata().getName();
            if (after == null || !ReadyPods.isReady(after)) {
                ready.remove(name);
            } else if (ready.add(name)) {
                version = after.getMetadata().getResourceVersion();
                changed.accept(workload);
            }
            tell();
        }

        private void tell() {
            boolean changes;
            synchronized (this) {
                boolean now = any();
                changes = now != told;
                told = now;
            }
            if (changes) {
                changed.accept(workload);
            }
        }
    }
}
