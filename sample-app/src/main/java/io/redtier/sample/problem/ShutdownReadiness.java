package io.redtier.sample.problem;

import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.smallrye.health.api.AsyncHealthCheck;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/** Reports the shop as not ready while it stops. Replaces Quarkus's check, which waits for a worker thread in an overload. */
@Readiness
@Singleton
class ShutdownReadiness implements AsyncHealthCheck {
    private volatile boolean running = true;

    void stop(@Observes ShutdownDelayInitiatedEvent event) {
        running = false;
    }

    @Override
    public Uni<HealthCheckResponse> call() {
        return Uni.createFrom().item(() -> HealthCheckResponse.named("Graceful Shutdown")
                .status(running)
                .build());
    }
}
