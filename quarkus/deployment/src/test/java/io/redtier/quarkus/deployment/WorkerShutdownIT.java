package io.redtier.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quarkus.test.QuarkusUnitTest;
import io.redtier.runtime.Queue;
import io.redtier.runtime.Redtier;
import io.redtier.runtime.testing.Instances;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Stops an application while a job runs. The log is checked after the shutdown. */
class WorkerShutdownIT {
    @RegisterExtension
    static final QuarkusUnitTest APP = new QuarkusUnitTest()
            .withApplicationRoot(app -> app.addClass(Database.class))
            .overrideConfigKey("redtier.command-timeout", "10s")
            .overrideConfigKey("redtier.queues.mail.workers", "1")
            .overrideConfigKey("redtier.workers.shutdown-timeout", "100ms")
            .setLogRecordPredicate(line -> "database".equals(line.getLoggerName()))
            .assertLogRecords(lines ->
                    assertThat(lines).extracting(LogRecord::getMessage).containsExactly("interrupted", "closed"));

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
                Logger.getLogger("database").warning("interrupted");
                throw e;
            }
        }

        @PreDestroy
        void close() {
            Logger.getLogger("database").warning("closed");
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
        await().atMost(Duration.ofMinutes(1)).until(database::isWriting);
    }
}
