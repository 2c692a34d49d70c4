package io.redtier.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.redtier.runtime.CacheTags;
import io.redtier.runtime.CacheTtl;
import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.LockHandle;
import io.redtier.runtime.LockNotAcquiredException;
import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import io.redtier.runtime.RateLimitedException;
import io.redtier.runtime.Redtier;
import io.redtier.testredis.RedisServers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.data.repository.Repository;
import org.springframework.data.repository.core.EntityInformation;
import org.springframework.data.repository.core.RepositoryInformation;
import org.springframework.data.repository.core.RepositoryMetadata;
import org.springframework.data.repository.core.support.RepositoryFactorySupport;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.support.RestClientAdapter;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;

/** The annotations on beans that have no implementation in the application's source code. */
class InterfaceBeansIT {
    private static RedisServers servers;
    private static HttpServer bank;
    private static ConfigurableApplicationContext app;

    public interface Bank {
        @GetExchange("/{account}")
        @RateLimited(value = "once", key = "#account")
        String limited(@PathVariable String account);

        @GetExchange("/{account}/{seconds}")
        @Cacheable(cacheNames = "a", key = "#account")
        @CacheTtl("#seconds")
        String cached(@PathVariable String account, @PathVariable int seconds);
    }

    @RateLimited(value = "once", key = "#account")
    public interface LimitedBank {
        String get(String account);
    }

    public interface Misspelled {
        @GetExchange("/{account}")
        @RateLimited(value = "once", key = "#acount")
        String get(@PathVariable String account);
    }

    public interface Entity {}

    public record Row(String id, UUID version) implements Entity {}

    public interface Operations<T, I> {
        Optional<T> findById(I id);

        @Locked(value = "order", key = "#entity.id")
        @InvalidateTags("row:{#entity.id}")
        void save(T entity);
    }

    public interface Rows extends Operations<Row, String>, Repository<Row, String> {
        @Override
        @Cacheable("a")
        @CacheTags("row:{#rowId}")
        Optional<Row> findById(String rowId);

        /** Only a subclass of the declared element type has the property. */
        @InvalidateTags("row:{#p0.id}")
        default void touch(List<Entity> entities) {}
    }

    public static class Table implements Operations<Row, String> {
        @Override
        public Optional<Row> findById(String id) {
            return Optional.of(new Row(id, UUID.randomUUID()));
        }

        @Override
        public void save(Row entity) {}
    }

    static class Repositories extends RepositoryFactorySupport {
        @Override
        public <T, I> EntityInformation<T, I> getEntityInformation(Class<T> type) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected Object getTargetRepository(RepositoryInformation information) {
            return new Table();
        }

        @Override
        protected Class<?> getRepositoryBaseClass(RepositoryMetadata metadata) {
            return Table.class;
        }
    }

    static class Beans {
        @Bean
        @Lazy
        Bank bank() {
            return client(Bank.class);
        }

        @Bean
        @Lazy
        LimitedBank limitedBank() {
            return ProxyFactory.getProxy(LimitedBank.class, (MethodInterceptor) call -> "5");
        }

        @Bean
        @Lazy
        LimitedBank lambda() {
            return account -> account;
        }

        @Bean
        @Lazy
        Misspelled misspelled() {
            return client(Misspelled.class);
        }

        @Bean
        @Lazy
        Rows rows() {
            return new Repositories().getRepository(Rows.class);
        }

        private static <T> T client(Class<T> type) {
            RestClient client = RestClient.builder()
                    .requestFactory(new SimpleClientHttpRequestFactory())
                    .baseUrl("http://127.0.0.1:" + bank.getAddress().getPort())
                    .build();
            return HttpServiceProxyFactory.builderFor(RestClientAdapter.create(client))
                    .build()
                    .createClient(type);
        }
    }

    @BeforeAll
    static void start() throws IOException {
        bank = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        bank.createContext("/", call -> {
            try (call) {
                call.sendResponseHeaders(200, 1);
                call.getResponseBody().write('5');
            }
        });
        bank.start();
        servers = new RedisServers();
        app = Applications.start(Applications.builder(servers.primary(), Beans.class)
                .properties("redtier.caches.a.tags.enabled=true", "redtier.locks.order.max-wait=0s"));
    }

    @AfterAll
    static void stop() throws IOException {
        app.close();
        servers.close();
        bank.stop(0);
    }

    @Test
    void anHttpClientIsLimitedByANamedParameter() {
        Bank client = app.getBean(Bank.class);
        assertThat(client.limited("ann")).isEqualTo("5");
        assertThat(client.limited("bob")).isEqualTo("5");
        assertThatThrownBy(() -> client.limited("ann")).isInstanceOf(RateLimitedException.class);
    }

    @Test
    void anHttpClientTakesItsTtlFromANamedParameter() {
        app.getBean(Bank.class).cached("ann", 600);
        assertThat(app.getBean(Redtier.class)
                        .cache("a", Object.class)
                        .explain("ann")
                        .ttl())
                .isBetween(Duration.ofMinutes(5), Duration.ofMinutes(10));
    }

    @Test
    void anAnnotatedInterfaceLimitsOnlyItsOwnMethods() {
        for (String bean : List.of("limitedBank", "lambda")) {
            LimitedBank client = app.getBean(bean, LimitedBank.class);
            client.get(bean);
            assertThatThrownBy(() -> client.get(bean)).isInstanceOf(RateLimitedException.class);
            assertThat(client.toString()).isNotEmpty();
        }
    }

    @Test
    void theErrorForAMisspelledKeyNamesTheInterfaceAndItsParameters() {
        assertThatThrownBy(() -> app.getBean(Misspelled.class)).hasMessageContainingAll("Misspelled.get", "#account");
    }

    @Test
    void aRepositoryTagsByTheNamesOfTheAnnotatedDeclaration() {
        Rows rows = app.getBean(Rows.class);
        Operations<Row, String> inherited = rows;
        Row first = rows.findById("1").orElseThrow();
        Row second = inherited.findById("2").orElseThrow();

        rows.save(first);
        assertThat(rows.findById("1").orElseThrow()).isNotEqualTo(first);
        assertThat(inherited.findById("2")).contains(second);
        rows.touch(List.of(second));
        assertThat(inherited.findById("2").orElseThrow()).isNotEqualTo(second);
    }

    @Test
    void aRepositoryLocksByANamedParameter() {
        Rows rows = app.getBean(Rows.class);
        LockHandle held = app.getBean(Redtier.class).lock("order").acquire("held");
        try (held) {
            rows.save(new Row("free", null));
            assertThatThrownBy(() -> rows.save(new Row("held", null))).isInstanceOf(LockNotAcquiredException.class);
        }
    }
}
