package io.redtier.operator.leaderelection;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;

/** Prometheus metric {@code redtier_operator_acting}, by which an alarm tells that no operator acts. */
@ApplicationScoped
public class ActingMetric {

    void register(@Observes StartupEvent event, MeterRegistry registry, Leadership leadership) {
        Gauge.builder("redtier.operator.acting", () -> leadership.isActing() ? 1 : 0)
                .description("1 while this operator is the leader and reconciles RedisClusters and policies, 0 while it"
                        + " is on standby")
                .register(registry);
    }
}
