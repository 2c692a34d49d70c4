package io.redtier.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.redtier.library.LibraryBean;
import io.redtier.runtime.CacheTags;
import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import io.redtier.runtime.RateLimitedException;
import io.redtier.runtime.testing.OneRedis;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.SubmissionPublisher;
import java.util.function.Consumer;
import kotlinx.coroutines.Deferred;
import kotlinx.coroutines.flow.Flow;
import kotlinx.coroutines.flow.StateFlow;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.reactivestreams.Publisher;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;

/** An annotation that cannot work stops the start. One that may work, or is found later, is logged. */
@SuppressWarnings("UnusedMethod")
class IneffectiveAnnotationsIT {
    @RegisterExtension
    static final OneRedis REDIS = new OneRedis();

    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.redtier.spring.method");

    static class Hidden {
        @Locked("order")
        private void hidden() {}
    }

    interface Exports {
        @RateLimited(value = "once", key = "#name")
        void export(String name);
    }

    static class FinalExports implements Exports {
        @Override
        public final void export(String name) {}
    }

    static class Wrong extends Hidden {
        @RateLimited("once")
        public static void shared() {}

        @InvalidateTags("all")
        public final void closed() {}

        @Cacheable("a")
        @CacheTags("all")
        private String tagged() {
            return "";
        }
    }

    record Row(String id) {}

    interface Misspelled {
        @InvalidateTags("row:{#p0.di}")
        void save(List<Row> rows);
    }

    interface OfSubclasses {
        @InvalidateTags("row:{#p0.id}")
        void save(List<Record> rows);
    }

    static class WrongTags {
        @Bean
        Misspelled misspelled() {
            return rows -> {};
        }
    }

    static class Doubtful {
        @Bean
        OfSubclasses ofSubclasses() {
            return rows -> {};
        }

        @Locked("order")
        public Deferred<String> deferred() {
            return null;
        }

        @Locked("order")
        public StateFlow<String> state() {
            return null;
        }

        @InvalidateTags("all")
        public SubmissionPublisher<String> published() {
            return null;
        }

        @CacheEvict("a")
        @CacheTags("all")
        public void uncached() {}
    }

    @Locked("order")
    @Cacheable("a")
    static class Right {
        @CacheTags("all")
        public String cached() {
            return helper();
        }

        public CompletableFuture<String> future() {
            return null;
        }

        public Publisher<String> publisher() {
            return null;
        }

        public Flow<String> flow() {
            return null;
        }

        private static String helper() {
            return "";
        }
    }

    static class NotPublic {
        @RateLimited(value = "once", key = "#name")
        void inPackage(String name) {}

        @RateLimited(value = "once", key = "#name")
        protected void inSubclasses(String name) {}

        @Cacheable("a")
        private String notOurs() {
            return "";
        }
    }

    @RateLimited(value = "once", key = "#name")
    static class Template {
        public final void run(String name) {
            step(name);
        }

        public void step(String name) {}
    }

    static class Bridged implements Consumer<String> {
        @Override
        @RateLimited(value = "once", key = "#name")
        public final void accept(String name) {}
    }

    /** What Kotlin generates for {@code @JvmOverloads}. */
    static class Overloads {
        @RateLimited(value = "once", key = "#name")
        public final void send(String name) {
            send(name, 1);
        }

        @RateLimited(value = "once", key = "#name")
        public void send(String name, int copies) {}
    }

    static class Cycle extends FinalExports {
        @Autowired
        Exports self;
    }

    @Lazy
    static class LazyBean extends Hidden {}

    @Scope("prototype")
    static class Prototype extends Hidden {}

    @EnableAutoConfiguration
    static class WithoutCaching {}

    @AfterEach
    void detachLog() {
        logger.detachAppender(log);
    }

    private SpringApplicationBuilder application(Class<?>... beans) {
        return logged(Applications.builder(REDIS.server(), beans));
    }

    private SpringApplicationBuilder logged(SpringApplicationBuilder builder) {
        // In an initializer, because Spring Boot resets the appenders when it starts.
        return builder.initializers(context -> {
            log.start();
            logger.addAppender(log);
        });
    }

    private List<String> messages(Level level) {
        return log.list.stream()
                .filter(event -> event.getLevel().equals(level))
                .map(ILoggingEvent::getFormattedMessage)
                .toList();
    }

    private static void assertLimited(Consumer<String> method, String key) {
        method.accept(key);
        assertThatThrownBy(() -> method.accept(key)).isInstanceOf(RateLimitedException.class);
    }

    @Test
    void theStartFailsWithEveryMethodThatCannotWork() {
        Throwable failure =
                catchThrowable(() -> application(Wrong.class, FinalExports.class, WrongTags.class, Right.class)
                        .run()
                        .close());

        assertThat(failure).isInstanceOf(IllegalStateException.class);
        assertThat(failure.getMessage().lines().skip(1))
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).contains("@Locked", "Hidden.hidden()", "public instance method"),
                        line -> assertThat(line).contains("@RateLimited", "Wrong.shared()", "instance method"),
                        line -> assertThat(line).contains("@InvalidateTags", "Wrong.closed()", "remove final"),
                        line -> assertThat(line).contains("@CacheTags", "Wrong.tagged()", "private"),
                        line -> assertThat(line).contains("@RateLimited", "FinalExports.export(", "remove final"),
                        line -> assertThat(line).contains("Misspelled.save(", "has no property \"di\""));
    }

    @Test
    void annotationsThatMayWorkOnlyCauseWarnings() {
        application(Doubtful.class, Right.class).run().close();

        assertThat(messages(Level.ERROR)).isEmpty();
        assertThat(messages(Level.WARN))
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).contains("@Locked", "Doubtful.deferred()", "CompletionStage"),
                        line -> assertThat(line).contains("@Locked", "Doubtful.state()", "Kotlin Flow"),
                        line -> assertThat(line).contains("@InvalidateTags", "Doubtful.published()", "Flux"),
                        line -> assertThat(line).contains("@CacheTags", "Doubtful.uncached()", "add @Cacheable"),
                        line -> assertThat(line).contains("OfSubclasses.save(", "has no property \"id\""));
    }

    @Test
    void unusualMethodsThatASubclassProxyLimitsDoNotStopTheStart() {
        try (ConfigurableApplicationContext app =
                Applications.start(application(NotPublic.class, Template.class, Bridged.class, Overloads.class))) {
            assertLimited(app.getBean(NotPublic.class)::inPackage, "package");
            assertLimited(app.getBean(NotPublic.class)::inSubclasses, "protected");
            assertLimited(app.getBean(Template.class)::run, "template");
            assertLimited(app.getBean(Bridged.class), "bridge");
            assertLimited(app.getBean(Overloads.class)::send, "overload");
        }
        assertThat(messages(Level.ERROR)).isEmpty();
    }

    @Test
    void aJdkProxyLimitsAFinalMethodAlsoInADependencyCycle() {
        for (Class<?> bean : List.of(FinalExports.class, Cycle.class)) {
            try (ConfigurableApplicationContext app = Applications.start(application(bean)
                    .properties("spring.aop.proxy-target-class=false", "spring.main.allow-circular-references=true"))) {
                assertLimited(app.getBean(Exports.class)::export, "ann");
            }
        }
        assertThat(messages(Level.ERROR)).isEmpty();
    }

    @Test
    void beansThatAreCreatedAfterTheStartAreLogged() {
        try (ConfigurableApplicationContext app =
                application(LazyBean.class, Prototype.class).run()) {
            assertThat(messages(Level.ERROR)).isEmpty();
            app.getBean(LazyBean.class);
            app.getBean(Prototype.class);
        }
        assertThat(messages(Level.ERROR)).hasSize(2).allMatch(line -> line.contains("Hidden.hidden()"));
    }

    @Test
    void anApplicationWithLazyInitializationIsLogged() {
        try (ConfigurableApplicationContext app = application(Hidden.class)
                .properties("spring.main.lazy-initialization=true")
                .run()) {
            app.getBean(Hidden.class);
        }
        assertThat(messages(Level.ERROR)).singleElement().asString().contains("Hidden.hidden()");
    }

    @Test
    void aClassOfALibraryIsLogged() {
        application(LibraryBean.class).run().close();
        assertThat(messages(Level.ERROR)).singleElement().asString().contains("LibraryBean.hidden()");
    }

    @Test
    void anApplicationThatTurnsRedtierOrProxiesOffStarts() {
        application(Wrong.class).properties("redtier.enabled=false").run().close();
        assertThat(log.list).isEmpty();

        logged(new SpringApplicationBuilder(WithoutCaching.class, Hidden.class))
                .properties(
                        "spring.main.web-application-type=none",
                        "spring.aop.auto=false",
                        "redtier.redis.address=" + REDIS.server().address())
                .run()
                .close();
        assertThat(messages(Level.ERROR)).singleElement().asString().contains("Hidden.hidden()");
    }
}
