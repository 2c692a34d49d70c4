package io.redtier.runtime.cache;

import io.redtier.runtime.policy.PolicyStore;
import java.util.HashMap;
import java.util.Map;

/** Keeps one {@link InvalidationListener} per key prefix, as long as a near cache uses it. Thread-safe; to be closed. */
final class InvalidationListeners implements AutoCloseable {
    private final PolicyStore policies;
    private final Map<Place, Shared> listeners = new HashMap<>();
    private boolean closed;

    record Place(String cluster, String keyPrefix) {}

    private record Shared(InvalidationListener listener, int users) {}

    InvalidationListeners(PolicyStore policies) {
        this.policies = policies;
    }

    /** Returns the listener of a place. Each call needs one {@link #release}. */
    synchronized InvalidationListener acquire(Place place) {
        Shared known = listeners.get(place);
        Shared shared = known == null
                ? new Shared(new InvalidationListener(policies, place.cluster(), place.keyPrefix()), 1)
                : new Shared(known.listener(), known.users() + 1);
        listeners.put(place, shared);
        if (closed) {
            shared.listener().close();
        }
        return shared.listener();
    }

    synchronized void release(Place place) {
        Shared shared = listeners.remove(place);
        if (shared.users() == 1) {
            shared.listener().close();
        } else {
            listeners.put(place, new Shared(shared.listener(), shared.users() - 1));
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        listeners.values().forEach(shared -> shared.listener().close());
    }
}
