package io.redtier.sample.page;

import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.redtier.runtime.Redtier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Reads the figures of this instance, on request and once a second for its timeline. Never calls Redis. Thread-safe. */
@ApplicationScoped
public class OwnFigures {
    private final Redtier redtier;
    private final MeterRegistry meters;
    private final String instance;
    private final Timeline timeline = new Timeline();
    /** Not the shop's threads, which all wait for Redis when an outage begins. */
    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());

    /**
     * What one instance has counted.
     *
     * @param instance   name of the pod, or of the machine
     * @param at         when it was read, ms since 1970 by the instance's clock
     * @param generation of the policy document that it runs; 0 without one
     * @param meters     since the start: by the meter's name, then by what it is about (a cache, a limit, a lock), then by
     *                   result; what is 0 is left out
     * @param timeline   the last two minutes
     */
    record InstanceFigures(
            String instance,
            long at,
            long generation,
            Map<String, Map<String, Map<String, Double>>> meters,
            List<Timeline.Second> timeline) {}

    OwnFigures(
            Redtier redtier,
            MeterRegistry meters,
            @ConfigProperty(name = "pod.name") Optional<String> pod,
            @ConfigProperty(name = "hostname") Optional<String> host) {
        this.redtier = redtier;
        this.meters = meters;
        this.instance = pod.or(() -> host).orElse("local");
    }

    void start(@Observes StartupEvent started) {
        Future<?> unused = clock.scheduleAtFixedRate(this::read, 1, 1, TimeUnit.SECONDS);
    }

    void stop(@Observes ShutdownEvent stopped) {
        clock.shutdownNow();
    }

    String instance() {
        return instance;
    }

    synchronized InstanceFigures read() {
        long now = System.currentTimeMillis();
        Map<String, Map<String, Map<String, Double>>> counted = MeterReader.read(meters);
        timeline.add(now / 1000, counted, redtier.health().clusters().containsValue(false));
        return new InstanceFigures(instance, now, redtier.generation(), counted, timeline.seconds());
    }
}
