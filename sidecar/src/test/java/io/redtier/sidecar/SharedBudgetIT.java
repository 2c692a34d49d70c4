package io.redtier.sidecar;

import static io.redtier.sidecar.ApiWorld.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.sidecar.api.ApiLimits;
import io.redtier.sidecar.memory.MemoryBudget;
import io.redtier.sidecar.memory.MemoryBudget.Priority;
import io.vertx.core.http.HttpServerRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Near caches and jobs give way when other work fills the memory budget. */
@Timeout(300)
class SharedBudgetIT {
    @Test
    void nearCachesAreEvictedAndEachQueueKeepsOneJob(@TempDir Path directory) throws Exception {
        List<HttpServerRequest> jobs = new CopyOnWriteArrayList<>();
        try (Origin app = new Origin();
                ApiWorld world = new ApiWorld(
                        directory,
                        """
                caches.values.ttl=1h
                caches.values.near-cache.ttl=1h
                queues.mails.workers=3
                """,
                        ApiLimits.DEFAULT,
                        Map.of("REDTIER_JOB_QUEUES", "mails", "REDTIER_JOB_PORT", Integer.toString(app.port())))) {
            app.answer("/_redtier/jobs/mails", jobs::add);
            MemoryBudget memory = world.sidecar.memory();
            world.call("PUT", "caches/values/keys/1", '"' + "x".repeat(5000) + '"');
            patiently().until(() -> {
                world.call("GET", "caches/values/keys/1");
                return memory.cached() > 5000;
            });

            long all = memory.free(Priority.ACCEPTED) + memory.used();
            memory.reserve(all);
            assertThat(memory.cached()).isZero();

            memory.release(all / 8);
            for (int i = 0; i < 3; i++) {
                world.call("POST", "queues/mails/jobs", "1");
            }
            patiently().during(Duration.ofSeconds(1)).until(() -> jobs.size() == 1);

            memory.release(all - all / 8);
            patiently().until(jobs::size, size -> size == 3);
        }
    }
}
