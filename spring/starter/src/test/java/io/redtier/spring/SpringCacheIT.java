package io.redtier.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.testing.Documents;
import io.redtier.runtime.testing.Instances;
import io.redtier.runtime.testing.OneRedis;
import java.io.IOException;
import java.lang.reflect.Method;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.util.ReflectionUtils;
import redis.clients.jedis.Jedis;

/** Annotations of an application that knows nothing of Redtier, on a real Redis. */
class SpringCacheIT {

    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private ConfigurableApplicationContext first;
    private ConfigurableApplicationContext second;

    record Product(String id, String name, LocalDate since) {}

    /** As many are: no record, and no constructor without parameters. */
    static class Book {
        private final String isbn;
        private final String title;

        Book(String isbn, String title) {
            this.isbn = isbn;
            this.title = title;
        }

        public String getIsbn() {
            return isbn;
        }

        public String getTitle() {
            return title;
        }
    }

    static class Catalog {
        private final AtomicInteger calls = new AtomicInteger();

        /** The bean is a proxy, whose fields are empty. */
        public int calls() {
            return calls.get();
        }

        @Cacheable("products")
        public Product find(String id) {
            return load(id);
        }

        @Cacheable(cacheNames = "products", sync = true)
        public Product findOnce(String id) throws IOException {
            if (id.isEmpty()) {
                throw new IOException("there is no such product");
            }
            return load(id);
        }

        @Cacheable("products")
        public List<Product> like(String name, int page) {
            return List.of(load(name + page));
        }

        @Cacheable("products")
        public Optional<Product> maybe(long number) {
            return Optional.of(load("n" + number));
        }

        @Cacheable("products")
        public CompletableFuture<Product> later(String id) {
            return CompletableFuture.completedFuture(load(id));
        }

        @Cacheable(cacheNames = "products", sync = true)
        public CompletableFuture<Product> missing(String id) {
            calls.incrementAndGet();
            return CompletableFuture.completedFuture(null);
        }

        @Cacheable("products")
        public Product maybeNull(String id) {
            calls.incrementAndGet();
            return null;
        }

        @Cacheable("products")
        public Book book(String isbn) {
            calls.incrementAndGet();
            return new Book(isbn, "Some book");
        }

        @CachePut(cacheNames = "products", key = "#product.id()")
        public Product save(Product product) {
            return product;
        }

        @CacheEvict("products")
        public void forget(String id) {}

        @CacheEvict(cacheNames = "products", allEntries = true)
        public void forgetAll() {}

        @Cacheable("products")
        public Product of(Object any) {
            return load("any");
        }

        private Product load(String id) {
            calls.incrementAndGet();
            return new Product(id, "lamp", LocalDate.of(2026, 12, 22));
        }
    }

    @SpringBootConfiguration
    @EnableAutoConfiguration
    @EnableCaching
    static class Shop {
        @Bean
        Catalog catalog() {
            return new Catalog();
        }

        @Bean
        Redtier redtier() {
            Redtier redtier = Instances.patient()
                    .document(Documents.document(
                            Documents.standalone(REDIS.server().address())))
                    .build();
            Instances.awaitConnected(redtier);
            return redtier;
        }
    }

    @BeforeEach
    void start() {
        try (Jedis redis = REDIS.server().connect()) {
            redis.flushAll();
        }
        first = run();
        second = run();
    }

    private static ConfigurableApplicationContext run() {
        return new SpringApplicationBuilder(Shop.class)
                .web(WebApplicationType.NONE)
                .run();
    }

    @AfterEach
    void stop() {
        first.close();
        second.close();
    }

    private Catalog one() {
        return first.getBean(Catalog.class);
    }

    private Catalog other() {
        return second.getBean(Catalog.class);
    }

    @Test
    void instancesShareWhatMethodsReturn() {
        Product lamp = one().find("42");

        assertThat(other().find("42")).isEqualTo(lamp);
        assertThat(one().like("lamp", 1)).isEqualTo(other().like("lamp", 1));
        assertThat(one().maybe(7)).isEqualTo(other().maybe(7));
        assertThat(one().later("later").join()).isEqualTo(other().later("later").join());
        try (Jedis redis = REDIS.server().connect()) {
            assertThat(redis.get("catalog:products:{42}"))
                    .as("no names of classes")
                    .doesNotContain("io.redtier")
                    .contains("\"name\":\"lamp\"");
        }
        assertThat(calls()).isEqualTo(4);
    }

    @Test
    void whatIsSavedOrForgottenIsSoForAll() {
        one().find("42");
        other().save(new Product("42", "chair", LocalDate.EPOCH));
        assertThat(one().find("42").name()).isEqualTo("chair");

        other().forget("42");
        assertThat(one().find("42").name()).isEqualTo("lamp");
        assertThat(calls()).isEqualTo(2);

        one().forgetAll();
        one().find("42");
        assertThat(calls()).isEqualTo(3);
    }

    @Test
    void withSyncOneInstanceLoads() throws IOException {
        List<CompletableFuture<Product>> all = IntStream.range(0, 20)
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                return (i % 2 == 0 ? one() : other()).findOnce("hot");
                            } catch (IOException e) {
                                throw new IllegalStateException(e);
                            }
                        },
                        Thread.ofPlatform().daemon()::start))
                .toList();
        all.forEach(CompletableFuture::join);

        assertThat(calls()).isEqualTo(1);
        assertThatThrownBy(() -> one().findOnce("")).isInstanceOf(IOException.class);
        String many = "x".repeat(5000);
        assertThat(one().find(many + 1).id()).isEqualTo(many + 1);
        assertThat(other().find(many + 2).id()).isEqualTo(many + 2);
    }

    @Test
    void aFutureOfAThingThatDoesNotExistIsLoadedOnce() {
        assertThat(one().missing("none").join()).isNull();
        assertThat(other().missing("none").join()).isNull();
        assertThat(one().maybeNull("none")).isNull();
        assertThat(calls()).isEqualTo(1);
    }

    @Test
    void aClassWithOneConstructorIsReadBack() {
        one().book("isbn-1234");

        assertThat(other().book("isbn-1234").getTitle()).isEqualTo("Some book");
        assertThat(calls()).isEqualTo(1);
    }

    @Test
    void itsHealthIsThatOfTheLibrary() {
        assertThat(health(first)).startsWith("UP").contains("generation=1");
    }

    /** Its type is another in Spring Boot 3 than in 4. */
    static String health(ConfigurableApplicationContext application) {
        Object indicator = application.getBean("redtierHealthIndicator");
        Method health = ReflectionUtils.findMethod(indicator.getClass(), "health");
        ReflectionUtils.makeAccessible(health);
        return ReflectionUtils.invokeMethod(health, indicator).toString();
    }

    @Test
    void aKeyThatOnlyThisProcessKnowsBypassesTheCache() {
        Object key = new Object();
        assertThat(one().of(key)).isEqualTo(one().of(key));
        assertThat(calls()).isEqualTo(2);
    }

    private int calls() {
        return one().calls() + other().calls();
    }
}
