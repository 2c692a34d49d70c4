package io.redtier.runtime.objects;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.objects.Values.Box;
import io.redtier.runtime.objects.Values.Customer;
import io.redtier.runtime.objects.Values.Product;
import io.redtier.runtime.objects.Values.Student;
import io.redtier.runtime.objects.Values.Summary;
import io.redtier.runtime.objects.Values.Vendor;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.OneRedis;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;

/** Values that need special care, and values that must not be cached. */
class ObjectValuesIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static Instance app;

    static final class State {
        static final State LOADING = new State();
    }

    static final class Guarded {
        final Object monitor = new Object();
        final List<String> page = new ArrayList<>(List.of("a", "b", "c")).subList(1, 2);
        final Map.Entry<String, Integer> best = Map.entry("a", 1);
        final Iterable<String> names = new HashMap<>(Map.of("a", 1)).keySet();
    }

    static final class Session implements Serializable {
        transient boolean admin = true;
    }

    static final class Restoring implements Serializable {
        transient String label = "set";

        private void readObject(ObjectInputStream stream) throws IOException, ClassNotFoundException {
            stream.defaultReadObject();
            label = "set";
        }
    }

    record Parent(List<Object> children) {}

    record Url(String path) {
        Url {
            path = "/api" + path;
        }
    }

    record Headers(Map<String, String> byName) {}

    record Event(
            @JsonFormat(pattern = "yyyy-MM-dd HH:mm:ss") Date at) {}

    @BeforeAll
    static void start() {
        app = Instance.start(REDIS.server(), Instance.PLAIN, null);
    }

    @AfterAll
    static void stop() {
        app.close();
    }

    @SuppressWarnings("unchecked")
    private static <T> T copyOf(T value) {
        app.cache(Object.class).preparePut("copy", value).run();
        return (T) app.cache(Object.class).find("copy").value();
    }

    @Test
    void singletonsKeepTheirIdentity() {
        assertThat(copyOf(new Box<>(State.LOADING)).content()).isSameAs(State.LOADING);
    }

    @Test
    @SuppressWarnings("JavaUtilDate")
    void whatJsonWouldLoseSurvives() {
        Map<String, String> names = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        names.put("Accept", "text/html");

        assertThat(copyOf(new Headers(Collections.unmodifiableMap(names)))
                        .byName()
                        .get("accept"))
                .isEqualTo("text/html");
        assertThat(copyOf(new Event(new Date(789))).at().getTime()).isEqualTo(789);
    }

    @Test
    void viewsAndMonitorsSurvive() {
        Guarded copy = copyOf(new Guarded());
        assertThat(copy.monitor).hasSameClassAs(new Object());
        assertThat(copy.page).containsExactly("b");
        assertThat(copy.best).isEqualTo(Map.entry("a", 1));
        assertThat(copy.names).containsExactly("a");
    }

    @Test
    void aClassThatRestoresItsTransientStateIsCached() {
        assertThat(copyOf(new Restoring()).label).isEqualTo("set");
    }

    @Test
    void setsInCyclesFindTheirElements() {
        Student one = new Student(1L, "one");
        Student other = new Student(2L, "other");
        one.friends.add(other);
        other.friends.add(one);

        Student copy = copyOf(one);
        assertThat(copy.friends.iterator().next().friends.contains(copy)).isTrue();
    }

    static Stream<Arguments> unstorable() {
        Parent parent = new Parent(new ArrayList<>());
        parent.children().add(parent);
        Box<Object> deep = new Box<>("end");
        for (int i = 0; i < 5_000; i++) {
            deep = new Box<>(deep);
        }
        Supplier<String> lambda = () -> "later";
        return Stream.of(
                        new Box<>(Thread.currentThread()),
                        new Box<>(Stream.of(1)),
                        new Box<>(lambda),
                        new Session(),
                        new Url("/x"),
                        JsonNodeFactory.instance.objectNode().put("amount", new BigDecimal("12345678901234567.89")),
                        parent,
                        deep,
                        new Object())
                .map(value -> Arguments.argumentSet(value.getClass().getSimpleName(), value));
    }

    @ParameterizedTest
    @MethodSource("unstorable")
    @SuppressWarnings("ReferenceEquality") // Identity is intended.
    void aValueThatWouldBeAlteredIsReturnedButNotStored(Object value) {
        ObjectCache cache = app.cache(Object.class);
        cache.preparePut("unstorable", "earlier").run();
        double before = app.calls("unstorable");

        cache.preparePut("unstorable", value).run();
        assertThat(cache.find("unstorable")).as("the earlier value").isNull();
        assertThat(cache.get("unstorable", () -> value) == value).isTrue();
        assertThat(cache.find("unstorable")).isNull();
        assertThat(app.calls("unstorable")).isEqualTo(before + 2);
    }

    @Test
    void theInstanceReportNamesTypeAndProperty() {
        try (Instance reporting = Instance.start(REDIS.server(), Instance.PLAIN, null);
                Jedis redis = REDIS.server().connect()) {
            reporting.cache(Object.class).get("session", () -> new Box<>(List.of(new Session())));

            eventually().untilAsserted(() -> assertThat(redis.hvals(KeySchema.reportsKey(Documents.WORKLOAD)))
                    .anyMatch(report -> report.contains("Values$Box.content[].admin is transient")));
        }
    }

    @Test
    void anEntryOfAnotherTypeIsAMiss() {
        Type products = new TypeReference<List<Product>>() {}.getType();
        Type summaries = new TypeReference<List<Summary>>() {}.getType();
        app.cache(summaries).preparePut("list", List.of(new Summary("1"))).run();
        app.cache(Object.class)
                .preparePut("untyped", new Box<>(new Summary("1")))
                .run();
        app.cache(Customer.class).preparePut("same-fields", new Customer(7)).run();
        app.cache(Summary.class).preparePut("absent", null).run();

        assertThat(app.cache(products).find("list")).isNull();
        assertThat(app.cache(new TypeReference<Box<Product>>() {}.getType()).find("untyped"))
                .isNull();
        assertThat(app.cache(new TypeReference<Box<Summary>>() {}.getType()).find("untyped"))
                .isNotNull();
        assertThat(app.cache(Vendor.class).find("same-fields")).isNull();
        assertThat(app.cache(Product.class).find("absent")).isNull();
        assertThat(app.cache(Summary.class).find("absent").value()).isNull();
        assertThat(app.cache(Vendor.class).get("same-fields", () -> new Vendor(8)))
                .isEqualTo(new Vendor(8));
        assertThat(app.cache(Vendor.class).find("same-fields").value()).isEqualTo(new Vendor(8));
    }
}
