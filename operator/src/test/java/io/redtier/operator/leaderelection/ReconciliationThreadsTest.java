package io.redtier.operator.leaderelection;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.javaoperatorsdk.operator.processing.event.source.timer.TimerEventSource;
import java.lang.reflect.Field;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class ReconciliationThreadsTest {

    @Test
    void aDeletionDuringARescheduleIsNoError() throws Exception {
        ConfigMap resource = new ConfigMapBuilder()
                .withNewMetadata()
                .withName("shop")
                .endMetadata()
                .build();
        TimerEventSource<ConfigMap> timer = new TimerEventSource<>();
        Field tasks = TimerEventSource.class.getDeclaredField("onceTasks");
        tasks.setAccessible(true);
        tasks.set(timer, new ConcurrentHashMap<Object, Object>() {
            private static final long serialVersionUID = 1;

            @Override
            public Object put(Object id, Object task) {
                Object previous = super.put(id, task);
                timer.onResourceDeleted(resource);
                return previous;
            }
        });
        timer.start();
        try {
            assertThat(uncaught(() -> timer.scheduleOnce(resource, 3000))).isEmpty();
        } finally {
            timer.stop();
        }
    }

    @Test
    void otherErrorsAreReported() throws Exception {
        IllegalStateException error = new IllegalStateException("Task already scheduled or cancelled");

        assertThat(uncaught(() -> {
                    throw error;
                }))
                .containsExactly(error);
    }

    private static List<Throwable> uncaught(Runnable reconciliation) throws Exception {
        List<Throwable> errors = new CopyOnWriteArrayList<>();
        ThreadGroup group = new ThreadGroup("reconciliations") {
            @Override
            public void uncaughtException(Thread thread, Throwable error) {
                errors.add(error);
            }
        };
        FutureTask<ExecutorService> creation = new FutureTask<>(() -> ReconciliationThreads.create(1));
        new Thread(group, creation).start();
        ExecutorService threads = creation.get();
        CompletableFuture<Thread> worker = new CompletableFuture<>();
        threads.execute(() -> {
            worker.complete(Thread.currentThread());
            reconciliation.run();
        });
        threads.shutdown();
        worker.get().join();
        return errors;
    }
}
