package io.redtier.runtime.entry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class DirectCounterTest {

    /** Micrometer logs this warning once per JVM, so the test needs a new one. */
    @Test
    void aCompositeRegistryGetsTheCountsWithoutAWarning() throws Exception {
        Process app = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        App.class.getName())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(app.getInputStream().readAllBytes(), UTF_8))
                .contains("counted 5.0")
                .doesNotContain("CompositeMeterRegistry");
        assertThat(app.waitFor()).isZero();
    }

    static final class App {
        private App() {}

        public static void main(String[] arguments) {
            var member = new SimpleMeterRegistry();
            var application = new CompositeMeterRegistry().add(member);
            var counter = new DirectCounter("hits");
            counter.attach(application, new SimpleMeterRegistry());
            counter.add(2);
            counter.detach(application);
            counter.add(100);
            counter.attach(application, new SimpleMeterRegistry());
            counter.add(3);
            System.out.println("counted " + member.get("hits").counter().count());
        }
    }
}
