package io.redtier.quarkus.health;

import io.redtier.runtime.Health;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.document.UnusableNode;
import io.smallrye.health.api.AsyncHealthCheck;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.stream.Collectors;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/** Reports the policies in effect, and which Redis answers. Down only while a new instance waits for issuer keys. */
@Readiness
@Singleton
public class RedtierHealthCheck implements AsyncHealthCheck {
    private final Redtier redtier;

    @Inject
    RedtierHealthCheck(Redtier redtier) {
        this.redtier = redtier;
    }

    /** Runs on the event loop. A blocking check would wait behind all requests for a worker thread. */
    @Override
    public Uni<HealthCheckResponse> call() {
        return Uni.createFrom().item(this::response);
    }

    private HealthCheckResponse response() {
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
