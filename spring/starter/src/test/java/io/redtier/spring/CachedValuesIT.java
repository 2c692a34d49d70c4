package io.redtier.spring;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.OneRedis;
import io.redtier.testredis.Slow;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import redis.clients.jedis.Jedis;

/** The types of real frameworks as values and keys, between two instances of an application. */
class CachedValuesIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
    private static ConfigurableApplicationContext first;
    private static ConfigurableApplicationContext second;

    @Entity(name = "Basket")
    static class Basket {
        @Id
        long id;

        @OneToMany(mappedBy = "basket", cascade = CascadeType.ALL)
        List<Line> lines = new ArrayList<>();
    }

    @Entity(name = "Line")
    static class Line {
        @Id
        long id;

        @ManyToOne
        Basket basket;
    }

    static class Service {
        @Cacheable(cacheNames = "a", key = "#key")
        public Page<String> page(Pageable key, Supplier<Page<String>> source) {
            return source.get();
        }

        @Cacheable(cacheNames = "a", key = "#name")
        public UserDetails user(String name, Supplier<UserDetails> source) {
            return source.get();
        }

        @Cacheable(cacheNames = "a", key = "#key")
        public Basket basket(String key, Supplier<Basket> source) {
            return source.get();
        }

        @Cacheable("a")
        public UUID unique(Object key, Locale locale) {
            return UUID.randomUUID();
        }

        @Cacheable("a")
        public CompletableFuture<String> later(String key) {
            return CompletableFuture.completedFuture(TENANT.get());
        }

        @Cacheable(cacheNames = "a", sync = true)
        public CompletableFuture<String> laterOnce(String key) {
            return CompletableFuture.completedFuture(TENANT.get());
        }

        @Cacheable({"a", "b"})
        public CompletableFuture<Optional<UUID>> maybeLater(String key) {
            return CompletableFuture.completedFuture(Optional.of(UUID.randomUUID()));
        }

        @Cacheable("a")
        public Mono<UUID> failing(String key) {
            return Mono.error(new IllegalStateException("the database is down"));
        }

        @Cacheable("a")
        public Mono<UUID> mono(String key) {
            return Mono.fromSupplier(UUID::randomUUID);
        }

        @Cacheable(cacheNames = "a", sync = true)
        public Flux<UUID> flux(String key) {
            return Flux.just(UUID.randomUUID(), UUID.randomUUID());
        }
    }

    @BeforeAll
    static void start() {
        first = instance();
        second = instance();
    }

    private static ConfigurableApplicationContext instance() {
        return Applications.start(Applications.builder(REDIS.server(), Service.class)
                .properties(
                        "redtier.redis.key-prefix=shared:",
                        "redtier.caches.a.stampede-protection.lease=10m",
                        "redtier.caches.b.ttl=1h",
                        "redtier.cache.signing-key=a-key-for-this-test"));
    }

    @AfterAll
    static void stop() {
        first.close();
        second.close();
    }

    private static Service one() {
        return first.getBean(Service.class);
    }

    private static Service other() {
        return second.getBean(Service.class);
    }

    @SuppressWarnings("TypeParameterUnusedInFormals")
    private static <T> T notCalled() {
        throw new AssertionError("the method ran, although its result should have been cached");
    }

    @Test
    void pagesAreCachedByTheirRequest() {
        for (Pageable request : List.of(
                Pageable.unpaged(),
                PageRequest.of(0, 1),
                PageRequest.of(0, 1, Sort.by("name")),
                PageRequest.of(0, 1, Sort.by("name").descending()))) {
            Page<String> page = new PageImpl<>(List.of(request.toString()), request, 9);

            assertThat((Object) one().page(request, () -> page)).isSameAs(page);
            assertThat((Object) other().page(request, CachedValuesIT::notCalled))
                    .isEqualTo(page);
        }
    }

    @Test
    void userDetailsKeepTheirPasswordAndAuthorities() {
        UserDetails user = User.withUsername("ines")
                .password("{noop}x")
                .roles("B", "A")
                .accountLocked(true)
                .build();
        one().user("ines", () -> user);

        assertThat(other().user("ines", CachedValuesIT::notCalled))
                .usingRecursiveComparison()
                .isEqualTo(user);
    }

    @Test
    @Slow
    void entitiesAreCachedOnlyOnceTheyAreLoaded() {
        try (SessionFactory database = new Configuration()
                .addAnnotatedClass(Basket.class)
                .addAnnotatedClass(Line.class)
                .setProperty("hibernate.connection.url", "jdbc:h2:mem:baskets")
                .setProperty("hibernate.hbm2ddl.auto", "create")
                .setProperty("hibernate.cache.use_second_level_cache", "false")
                .buildSessionFactory()) {
            database.inTransaction(session -> {
                Basket basket = new Basket();
                Line line = new Line();
                line.basket = basket;
                basket.lines.add(line);
                session.persist(basket);
            });
            for (int call = 0; call < 2; call++) {
                database.inTransaction(
                        session -> assertThat(one().basket("lazy", () -> session.find(Basket.class, 0L)).lines)
                                .as("a cached copy could not load its lines")
                                .hasSize(1));
            }
            database.inTransaction(session -> one().basket(
                            "fetched", () -> session.createQuery("from Basket b join fetch b.lines", Basket.class)
                                    .getSingleResult()));
        }
        Basket cached = other().basket("fetched", CachedValuesIT::notCalled);
        assertThat(cached.lines).singleElement().extracting(line -> line.basket).isSameAs(cached);
    }

    @Test
    void severalArgumentsAreOneKey() {
        UUID value = one().unique(new String[] {"a"}, Locale.FRANCE);

        assertThat(other().unique(new String[] {"a"}, Locale.FRANCE)).isEqualTo(value);
        assertThat(other().unique(new String[] {"a"}, Locale.JAPAN)).isNotEqualTo(value);
        assertThat(other().unique(List.of("a"), Locale.FRANCE)).isNotEqualTo(value);
    }

    @Test
    void methodsThatReturnFuturesSeeTheirCallersThreadLocals() {
        TENANT.set("north");
        try {
            assertThat(one().later("plain").join()).isEqualTo("north");
            assertThat(one().laterOnce("sync").join()).isEqualTo("north");
        } finally {
            TENANT.remove();
        }
        assertThat(other().later("plain").join()).isEqualTo("north");
        assertThat(other().laterOnce("sync").join()).isEqualTo("north");
    }

    @Test
    void anAsynchronousMethodFillsAllItsCaches() {
        Optional<UUID> value = one().maybeLater("maybe").join();

        assertThat(other().maybeLater("maybe").join()).isEqualTo(value);
        assertThat(second.getBean(CacheManager.class).getCache("b").get("maybe").get())
                .isEqualTo(value);
    }

    @Test
    void aFailedAsynchronousMissLeavesNoLease() {
        assertThat(one().failing("failing").onErrorComplete().block()).isNull();

        try (Jedis redis = REDIS.server().connect()) {
            eventually().until(() -> redis.keys("*{failing}:lease").isEmpty());
        }
    }

    @Test
    void reactiveMethodsAreCachedFromEventLoops() {
        UUID value = Mono.defer(() -> one().mono("mono"))
                .subscribeOn(Schedulers.parallel())
                .block();
        List<UUID> values = Flux.defer(() -> one().flux("flux"))
                .subscribeOn(Schedulers.parallel())
                .collectList()
                .block();

        assertThat(other().mono("mono").block()).isEqualTo(value);
        assertThat(other().flux("flux").collectList().block()).isEqualTo(values);
    }
}
