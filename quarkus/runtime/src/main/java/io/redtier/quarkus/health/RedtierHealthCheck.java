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

/** Reports the policies in effect, and which Redis answers. Down only while a new instance waits for issuer keys. */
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
        HealthCheckResponseBuilder response = HealthCheckResponse.named("redtier")
                .status(!redtier.isAwaitingIssuerKeys())
                .withData("generation", health.generation());
        health.clusters().forEach(response::withData);
        if (!health.unusableNodes().isEmpty()) {
            response.withData(
                    "unusableNodes",
                    health.unusableNodes().stream().map(UnusableNode::toString).collect(Collectors.joining(", ")));
        }
        return response.build();
    }
}
