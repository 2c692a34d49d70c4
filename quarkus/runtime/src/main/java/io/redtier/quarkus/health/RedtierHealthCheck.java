package io.redtier.quarkus.health;

import io.redtier.runtime.Health;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.UnusableNode;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.stream.Collectors;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/** Which policies are in force, and which Redis answers. Never down: the application does without Redis. */
@Readiness
@Singleton
public class RedtierHealthCheck implements HealthCheck {
    private final Redtier redtier;

    @Inject
    RedtierHealthCheck(Redtier redtier) {
        this.redtier = redtier;
    }

    @Override
    public HealthCheckResponse call() {
        Health health = redtier.health();
        HealthCheckResponseBuilder response =
                HealthCheckResponse.named("redtier").up().withData("generation", health.generation());
        health.clusters().forEach(response::withData);
        if (!health.unusableNodes().isEmpty()) {
            response.withData(
                    "unusableNodes",
                    health.unusableNodes().stream().map(UnusableNode::toString).collect(Collectors.joining(", ")));
        }
        return response.build();
    }
}
