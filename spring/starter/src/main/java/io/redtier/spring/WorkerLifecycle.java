package io.redtier.spring;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.client.Internals;
import io.redtier.runtime.client.WorkerRegistry;
import java.util.List;
import java.util.Objects;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Keeps an application with queue workers alive, pauses workers and flushers while their context is stopped or paused, and
 * closes them before Spring destroys the beans that they use. Thread-safe.
 */
final class WorkerLifecycle implements SmartLifecycle, ApplicationListener<ContextClosedEvent> {
    /** Stops after the web server has finished its requests, and before executors and connection factories. */
    private static final int PHASE = DEFAULT_PHASE - 4096;

    private final ApplicationContext context;
    private volatile List<WorkerRegistry> registries = List.of();
    private volatile boolean running;
    private volatile boolean closing;

    WorkerLifecycle(ApplicationContext context) {
        this.context = context;
    }

    @Override
    public void start() {
        registries = context.getBeansOfType(Redtier.class, false, false).values().stream()
                .map(Redtier::internals)
                // A mock has none.
                .filter(Objects::nonNull)
                .map(Internals::workerRegistry)
                .toList();
        if (context.getEnvironment().getProperty("spring.main.keep-alive", Boolean.class, true)) {
            registries.forEach(WorkerRegistry::keepJvmAlive);
        }
        registries.forEach(WorkerRegistry::resume);
        running = true;
    }

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        if (context.equals(event.getApplicationContext())) {
            closing = true;
            // Spring does not stop a bean twice.
            if (!running) {
                stop();
            }
        }
    }

    @Override
    public void stop() {
        running = false;
        registries.forEach(closing ? WorkerRegistry::close : WorkerRegistry::pause);
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
