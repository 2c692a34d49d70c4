package io.redtier.quarkus.deployment;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.QuarkusUnitTest;
import io.redtier.runtime.Queue;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.testing.Instances;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Stops an application while a job runs. The order of events is checked after the shutdown. */
class WorkerShutdownIT {
    /** A system property, because the application has another class loader. */
    private static final String EVENTS = "worker-shutdown.events";

    @RegisterExtension
    static final QuarkusUnitTest APP = RealRedis.attachTo(new QuarkusUnitTest()
            .withApplicationRoot(app -> app.addClasses(Database.class, RealRedis.class))
            .overrideConfigKey("redtier.command-timeout", "10s")
            .overrideConfigKey("redtier.queues.mail.workers", "1")
            .overrideConfigKey("redtier.workers.shutdown-timeout", "100ms")
            .setAfterUndeployListener(WorkerShutdownIT::assertOrder));

    private static void assertOrder() {
        assertThat(System.clearProperty(EVENTS)).isEqualTo("interrupted;closed;");
    }

    /** A bean that jobs use. */
    @ApplicationScoped
    public static class Database {
        private volatile boolean writing;

        public boolean isWriting() {
            return writing;
        }

        public void write() throws InterruptedException {
            writing = true;
            try {
                Thread.sleep(9000);
            } catch (InterruptedException e) {
                note("interrupted");
                throw e;
            }
        }

        @PreDestroy
        void close() {
            note("closed");
        }

        private static void note(String event) {
            System.setProperty(EVENTS, System.getProperty(EVENTS, "") + event + ";");
        }
    }

    @Inject
    Redtier redtier;

    @Inject
    Database database;

    @Test
    void jobsStopAfterTheTimeoutAndBeforeBeansAreDestroyed() {
        Instances.awaitConnected(redtier);
        Queue<String> mail = redtier.queue("mail", String.class);
        mail.work(job -> database.write());
        mail.add("hello");
        eventually().until(database::isWriting);
    }
}
