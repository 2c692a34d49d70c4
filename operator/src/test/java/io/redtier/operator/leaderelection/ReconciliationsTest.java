package io.redtier.operator.leaderelection;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class ReconciliationsTest {

    private final ExecutorService reconciliations = Executors.newCachedThreadPool();
    private final ExecutorService steps = Executors.newCachedThreadPool();
    private final Fence fence = Fence.open();

    @Test
    void aRunningReconciliationFinishesItsStepsAndMayStillWrite() throws Exception {
        Future<Boolean> mayWrite = reconciliations.submit(() -> {
            eventually().until(reconciliations::isShutdown);
            return steps.submit(fence::isOpen).get();
        });

        Reconciliations.end(reconciliations, steps, fence, Duration.ofMinutes(1));

        assertThat(mayWrite).isDone();
        assertThat(mayWrite.get()).isTrue();
        assertThat(fence.isOpen()).isFalse();
    }

    @Test
    void whatIsInterruptedCannotWrite() throws Exception {
        CountDownLatch running = new CountDownLatch(2);
        Callable<Boolean> hanging = () -> {
            running.countDown();
            try {
                new CountDownLatch(1).await();
                return true;
            } catch (InterruptedException e) {
                return fence.isOpen();
            }
        };
        Future<Boolean> reconciliationMayWrite = reconciliations.submit(hanging);
        Future<Boolean> stepMayWrite = steps.submit(hanging);
        running.await();

        Reconciliations.end(reconciliations, steps, fence, Duration.ZERO);

        assertThat(reconciliationMayWrite).isDone();
        assertThat(stepMayWrite).isDone();
        assertThat(reconciliationMayWrite.get()).isFalse();
        assertThat(stepMayWrite.get()).isFalse();
    }
}
