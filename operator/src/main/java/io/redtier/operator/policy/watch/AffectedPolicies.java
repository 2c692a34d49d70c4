package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.KeyClaim;
import io.redtier.compiler.rules.KeyPrefixOwnership;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.PolicyId;
import io.redtier.compiler.rules.PolicyIndex;
import io.redtier.compiler.rules.PolicyKind;
import io.redtier.crds.ClusterKind;
import io.redtier.operator.acl.UserSecret;
import io.redtier.operator.apiclient.Placeholder;
import io.redtier.operator.policy.model.ClusterConnection;
import io.redtier.operator.policy.model.ClusterObject;
import io.redtier.operator.policy.model.PublishedObjects;
import io.redtier.runtime.document.Workload;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds the policies that a change may affect. Thread-safe. */
final class AffectedPolicies {

    private final PolicyIndex book;
    private final RecentResults results;
    private final KeyPrefixOwnership ownership;
    private final Map<PolicyKind, Consumer<PolicyId>> listeners = new ConcurrentHashMap<>();

    AffectedPolicies(PolicyIndex book, RecentResults results, KeyPrefixOwnership ownership) {
        this.ownership = ownership;
        this.results = results;
        this.book = book;
    }

    void listen(PolicyKind kind, Consumer<PolicyId> listener) {
        listeners.put(kind, listener);
    }

    void clusterChanged(HasMetadata before, HasMetadata after) {
        if (before == null
                || after == null
                || Placeholder.is(before)
                || !asSeen(before).equals(asSeen(after))) {
            tell(ClusterId.of(before == null ? after : before));
        }
    }

    /** Of all that one tells, what matters here; its memory use, for one, changes all the time. */
    private static List<Object> asSeen(HasMetadata object) {
        ClusterObject cluster = new ClusterObject(object);
        return List.of(cluster.facts(), cluster.connection(), cluster.recoveredAt());
    }

    /**
     * Its owners too: one that was pointed at another workload before its ConfigMap was seen has a part to take back.
     */
    void publishedChanged(HasMetadata object) {
        Set<PolicyId> concerned = new HashSet<>(PublishedObjects.ownersOf(object));
        PublishedObjects.workloadOf(object)
                .ifPresent(workload -> book.ofWorkload(workload).forEach(policy -> concerned.add(policy.id())));
        tell(concerned);
    }

    void secretChanged(Secret secret) {
        publishedChanged(secret);
        UserSecret.workloadOf(secret).ifPresent(this::tell);
        String cluster = secret.getMetadata().getLabels().get("app.kubernetes.io/instance");
        // Those that policies need: the password and the authorities. Another one changes with every workload.
        if (cluster != null
                && Set.of(ClusterConnection.passwordSecret(cluster), ClusterConnection.bindingSecret(cluster))
                        .contains(secret.getMetadata().getName())) {
            tell(new ClusterId(secret.getMetadata().getNamespace(), cluster));
        }
    }

    /** Somebody gives these keys up. */
    void released(KeyClaim keys) {
        tell(book.ofCluster(keys.cluster()).stream().filter(keys::isWantedBy).map(Policy::id));
        if (keys.cluster().kind() == ClusterKind.ExternalRedis) {
            // The claim also counted on copies of the ExternalRedis, which are in its namespace.
            tell(book.all().stream()
                    .filter(policy -> policy.clusters().stream()
                            .filter(cluster ->
                                    cluster.namespace().equals(keys.cluster().namespace()))
                            .anyMatch(cluster -> keys.on(cluster).isWantedBy(policy)))
                    .map(Policy::id));
        }
    }

    void tell(ClusterId cluster) {
        // A policy with a previous location there no longer names the cluster.
        Stream<Policy> holders =
                ownership.workloadsOn(cluster).stream().flatMap(workload -> book.ofWorkload(workload).stream());
        tell(Stream.concat(book.ofCluster(cluster).stream(), holders)
                .map(Policy::id)
                .distinct());
    }

    void tell(Workload workload) {
        tell(book.ofWorkload(workload).stream().map(Policy::id));
    }

    void tell(Collection<PolicyId> ids) {
        // For all before any is looked at, so that one publication serves them.
        ids.stream()
                .map(book::get)
                .filter(Objects::nonNull)
                .flatMap(policy -> policy.targets().workloads().stream())
                .distinct()
                .forEach(results::forget);
        ids.forEach(id -> Optional.ofNullable(listeners.get(id.kind())).ifPresent(listener -> listener.accept(id)));
    }

    void tell(Stream<PolicyId> ids) {
        tell(ids.toList());
    }
}
