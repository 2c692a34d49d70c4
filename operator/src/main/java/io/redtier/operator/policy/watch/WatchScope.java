package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.redtier.operator.namespaces.WatchedNamespaces;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Where the operator looks for objects. */
record WatchScope(WatchedNamespaces namespaces) {

    boolean isEverywhere() {
        return namespaces.isEverywhere();
    }

    /** All objects of a kind there, by one request or by one for each namespace. */
    <T, L, R extends Resource<T>> List<FilterWatchListDeletable<T, L, R>> all(MixedOperation<T, L, R> kind) {
        return all(kind, any -> any);
    }

    /** The same for those that {@code selection} leaves. */
    <T, L, R extends Resource<T>> List<FilterWatchListDeletable<T, L, R>> all(
            MixedOperation<T, L, R> kind, UnaryOperator<FilterWatchListDeletable<T, L, R>> selection) {
        Stream<FilterWatchListDeletable<T, L, R>> places = isEverywhere()
                ? Stream.of(kind.inAnyNamespace())
                : namespaces.active().stream().map(kind::inNamespace);
        return places.map(selection).toList();
    }
}
