package io.redtier.spring;

import io.redtier.runtime.Redtier;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;

/**
 * Delays the readiness state {@code ACCEPTING_TRAFFIC}, which follows this event, while Redtier waits for issuer keys. A health
 * indicator would not be part of the readiness group. Stateless.
 */
final class IssuerKeysReadiness implements ApplicationListener<ApplicationReadyEvent> {
    private static final long POLL_MILLIS = 100;

    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
        if (!event.getApplicationContext().isActive()) {
            // A runner has closed the application.
            return;
        }
        try {
            for (Redtier redtier : event.getApplicationContext()
                    .getBeansOfType(Redtier.class, false, false)
                    .values()) {
                while (redtier.isAwaitingIssuerKeys()) {
                    Thread.sleep(POLL_MILLIS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }
}
