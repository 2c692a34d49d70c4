package io.redtier.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.Queue;
import io.redtier.runtime.RawJson;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.testing.OneRedis;
import java.util.List;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The application's mapper is of Jackson 2 in Spring Boot 3, and of Jackson 3 in Spring Boot 4. */
class SpringPayloadsIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    record Order(String orderId) {}

    @ParameterizedTest
    @CsvSource({"false, orderId", "true, order_id"})
    void readsBothNamesAndWritesTheApplicationsOnlyAfterTheOptIn(boolean optIn, String written) {
        try (var app = Applications.start(Applications.builder(REDIS.server())
                .properties(
                        "redtier.queues.jobs.workers=1",
                        "spring.jackson.property-naming-strategy=SNAKE_CASE",
                        "redtier.payloads.write-with-application-mapper=" + optIn))) {
            Queue<Order> orders = app.getBean(Redtier.class).queue("jobs", Order.class);
            Queue<RawJson> raw = app.getBean(Redtier.class).queue("jobs", RawJson.class);

            for (String name : List.of("orderId", "order_id")) {
                assertThat(orders.job(raw.add(json(name)).id()).orElseThrow().payload())
                        .isEqualTo(new Order("A"));
            }
            assertThat(raw.job(orders.add(new Order("A")).id()).orElseThrow().payload())
                    .isEqualTo(json(written));
        }
    }

    private static RawJson json(String name) {
        return RawJson.parse("{\"" + name + "\":\"A\"}");
    }
}
