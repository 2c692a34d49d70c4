package io.redtier.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import io.quarkus.arc.Unremovable;
import io.quarkus.test.QuarkusUnitTest;
import io.redtier.runtime.InvalidateTags;
import io.redtier.runtime.Locked;
import io.redtier.runtime.RateLimited;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.Flow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What can't work is told by the build, all of it at once. */
class TypoIT {
    @RegisterExtension
    static final QuarkusUnitTest APP = new QuarkusUnitTest()
            .withApplicationRoot(app -> app.addClasses(Wrong.class, Base.class, Used.class, Unused.class, NoBean.class))
            .overrideConfigKey("quarkus.cache.type", "redtier")
            .setLogRecordPredicate(record -> record.getLoggerName().endsWith(".IneffectiveAnnotations"))
            .assertLogRecords(records -> assertThat(records)
                    .extracting(record -> record.getParameters()[0])
                    .containsExactlyInAnyOrder("Locked", "InvalidateTags"))
            .assertException(TypoIT::tellsAll);

    /** Each method has one mistake. */
    @Singleton
    public static class Wrong {
        @RateLimited(value = "exports", key = "#tenat")
        void typo(String tenant) {}

        @Locked(value = "orders", key = "#id.lenght")
        void property(String id) {}

        @InvalidateTags("order:{#di}")
        void tag(String id) {}

        @Locked("orders")
        Uni<String> later() {
            return Uni.createFrom().item("");
        }

        @Locked("orders")
        @InvalidateTags("orders")
        Flow.Publisher<String> onlyLogged() {
            return subscriber -> {};
        }
    }

    @SuppressWarnings("UnusedMethod")
    public static class Base {
        @RateLimited("exports")
        private void inherited() {}
    }

    @Singleton
    @Unremovable
    @SuppressWarnings("UnusedMethod")
    public static class Used extends Base {
        @Locked("orders")
        private void hidden() {}

        @InvalidateTags("orders")
        private static void shared() {}

        @Locked("orders")
        static void intercepted() {}

        @Locked("orders")
        final void transformed() {}
    }

    @Singleton
    @SuppressWarnings("UnusedMethod")
    public static class Unused {
        @Locked("orders")
        private void hidden() {}
    }

    @SuppressWarnings("UnusedMethod")
    public static class NoBean {
        @Locked("orders")
        private void hidden() {}
    }

    private static void tellsAll(Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        assertThat(text.toString())
                .contains("Wrong.typo: there is no parameter \"#tenat\"; use #tenant")
                .contains("Wrong.property: java.lang.String has no property \"lenght\"")
                .contains("Wrong.tag: there is no parameter \"di\"")
                .contains("@Locked(\"orders\")", "return a CompletionStage")
                .containsPattern("@Locked does not work on \\S+Used.hidden: .*remove private")
                .containsPattern("@InvalidateTags does not work on \\S+Used.shared: ")
                .containsPattern("@RateLimited does not work on \\S+Base.inherited: ")
                .doesNotContain("Unused.hidden", "NoBean.hidden", "Used.intercepted", "Used.transformed");
    }

    @Test
    void isNotStarted() {
        fail("the application was built");
    }
}
