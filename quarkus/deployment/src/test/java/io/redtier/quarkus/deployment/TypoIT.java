package io.redtier.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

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
            .withApplicationRoot(app -> app.addClass(Wrong.class))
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

    private static void tellsAll(Throwable failure) {
        StringWriter text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        assertThat(text.toString())
                .contains("Wrong.typo: there is no parameter \"#tenat\"; use #tenant")
                .contains("Wrong.property: java.lang.String has no property \"lenght\"")
                .contains("Wrong.tag: there is no parameter \"di\"")
                .contains("@Locked(\"orders\")", "return a CompletionStage");
    }

    @Test
    void isNotStarted() {
        fail("the application was built");
    }
}
