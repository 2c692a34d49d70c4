package io.redtier.quarkus.beans;

import io.redtier.runtime.document.PolicyDocument;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

/**
 * Fires an event for each document that is in force. Those of before the start wait for it: a bean that hears of them may
 * have the {@link io.redtier.runtime.Redtier} injected that is just being made. Thread-safe.
 */
@Singleton
public class PolicyChanges {
    private final Event<PolicyDocument> event;
    private PolicyDocument waiting;
    private boolean started;

    @Inject
    PolicyChanges(Event<PolicyDocument> event) {
        this.event = event;
    }

    /** In the order of the changes. */
    synchronized void changed(PolicyDocument document) {
        if (started) {
            event.fire(document);
        } else {
            waiting = document;
        }
    }

    synchronized void start() {
        started = true;
        if (waiting != null) {
            event.fire(waiting);
            waiting = null;
        }
    }
}
