package io.redtier.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.declared.DeclaredPolicies;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class InMemoryPayloadsTest {
    record Order(String orderId) {}

    @Test
    void deliversJobsWithTheApplicationsNames() throws InterruptedException {
        ObjectMapper mapper = new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
        BlockingQueue<Order> handled = new LinkedBlockingQueue<>();
        try (InMemoryRedtier kit = InMemoryRedtier.start(
                DeclaredPolicies.of(Map.of("redtier.queues.jobs.workers", "1"))
                        .orElseThrow()
                        .document(),
                builder -> builder.applicationMapper(() -> mapper).writeWithApplicationMapper(true))) {
            kit.redtier().queue("jobs", RawJson.class).add(RawJson.parse("{\"order_id\":\"A\"}"));
            kit.redtier().queue("jobs", Order.class).add(new Order("B"));
            kit.redtier().queue("jobs", Order.class).work(job -> handled.add(job.payload()));

            assertThat(List.of(handled.take(), handled.take())).containsExactly(new Order("A"), new Order("B"));
        }
    }
}
