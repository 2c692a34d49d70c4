package io.redtier.operator.policy.publish;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.EmptiedStatus;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.operator.policy.LocalApp;
import io.redtier.operator.policy.PolicyWorld;
import io.redtier.operator.policy.PolicyWorldExtension;
import io.redtier.operator.status.Conditions;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Redtier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code kubectl annotate cpol catalog redtier.io/empty=...}, and what an app that runs sees of it. */
@ExtendWith(PolicyWorldExtension.class)
class CachePurgeMockTest {

    private static final String NAMESPACE = "emptied";

    private final PolicyWorld world;
    private final AtomicInteger origin = new AtomicInteger();

    @TempDir
    Path binding;

    CachePurgeMockTest(PolicyWorld world) {
        this.world = world;
    }

    @Test
    void anAnnotationEmptiesAllCachesOrOneAndTheStatusConfirmsIt() throws IOException {
        world.objects().shop(NAMESPACE);
        world.objects()
                .cachePolicy(
                        NAMESPACE,
                        "catalog",
                        "{name: redis}",
                        "emptied:",
                        "caches: {products: {ttl: 1h, nearCache: {maxEntries: 10, ttl: 1h}, tags: {}}, prices: {ttl: 1h}}");
        try (Redtier app = LocalApp.start(world, world.published(NAMESPACE), binding)) {
            Cache<Integer> products = app.cache("products", Integer.class);
            Cache<Integer> prices = app.cache("prices", Integer.class);
            assertThat(List.of(read(products), read(prices), read(products), read(prices)))
                    .containsExactly(1, 2, 1, 2);

            annotate("1791024000");
            EmptiedStatus all = emptied("1791024000");
            assertThat(all.getCaches()).containsExactly("prices", "products");
            assertThat(all.getTime()).isNotBlank();
            world.event(NAMESPACE, "catalog", "CachesEmptied", "prices, products");
            world.eventually(
                    "products are loaded anew", () -> assertThat(read(products)).isGreaterThan(2));
            world.eventually(
                    "prices are loaded anew", () -> assertThat(read(prices)).isGreaterThan(2));

            int price = read(prices);
            int product = read(products);
            annotate("pricse/1791024001");
            assertThat(world.condition(NAMESPACE, "catalog", "CachesNotEmptied", "UnknownCache"))
                    .endsWith("redtier.io/empty=prices/$(date +%s)")
                    .hasSizeLessThanOrEqualTo(200);
            annotate("prices/1791024001");
            assertThat(emptied("prices/1791024001").getCaches()).containsExactly("prices");
            world.eventually(
                    "prices are loaded anew", () -> assertThat(read(prices)).isGreaterThan(price));
            assertThat(read(products)).as("the others stay").isEqualTo(product);
            assertThat(Conditions.find(status().getConditions(), "CachesNotEmptied"))
                    .isEmpty();

            Cache<Integer> tagged = products.taggedBy((key, value) -> List.of("item/" + key));
            tagged.putAll(Map.of("1", -1, "2", -2));
            annotate("tag:a b/1791024002");
            assertThat(world.condition(NAMESPACE, "catalog", "CachesNotEmptied", "InvalidTag"))
                    .contains("U+0020");
            annotate("tag:other,item/1/1791024002");
            assertThat(emptied("tag:other,item/1/1791024002").getCaches()).containsExactly("products");
            world.eventually(
                    "the tagged value is loaded again",
                    () -> assertThat(tagged.get("1", key -> 1).value()).isEqualTo(1));
            assertThat(tagged.get("2", key -> 2).value()).isEqualTo(-2);
        }
    }

    private int read(Cache<Integer> cache) {
        return cache.get("42", id -> origin.incrementAndGet()).value();
    }

    private void annotate(String value) {
        world.edit(
                world.client()
                        .resources(CachePolicy.class)
                        .inNamespace(NAMESPACE)
                        .withName("catalog"),
                policy -> policy.getMetadata().setAnnotations(Map.of("redtier.io/empty", value)));
    }

    private EmptiedStatus emptied(String request) {
        AtomicReference<PolicyStatus> seen = new AtomicReference<>();
        world.eventually("the status confirms " + request, () -> {
            seen.set(status());
            assertThat(seen.get()).isNotNull();
            assertThat(seen.get().getEmptied())
                    .isNotNull()
                    .extracting(EmptiedStatus::getRequest)
                    .isEqualTo(request);
        });
        return seen.get().getEmptied();
    }

    private PolicyStatus status() {
        return world.client()
                .resources(CachePolicy.class)
                .inNamespace(NAMESPACE)
                .withName("catalog")
                .get()
                .getStatus();
    }
}
