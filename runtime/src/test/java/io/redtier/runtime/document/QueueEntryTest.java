package io.redtier.runtime.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.testing.Documents;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueueEntryTest {
    private static String json(QueueEntry queue) {
        return new String(
                PolicyDocuments.write(Documents.queues(Documents.standalone("127.0.0.1:1"), Map.of("mails", queue))),
                StandardCharsets.UTF_8);
    }

    @Test
    void defaultsKeepTheFormatOfVersion1() {
        QueueEntry queue = Documents.queue(1, Duration.ofSeconds(30));

        assertThat(json(queue)).contains("\"keepCompleted\":\"1h\"}");
    }

    @Test
    void otherValuesAreWritten() {
        String json = json(Documents.queue(1, Duration.ofSeconds(30)))
                .replace("\"keepCompleted\"", "\"maxDeadLetters\":5,\"paused\":true,\"keepCompleted\"");
        QueueEntry queue = PolicyDocuments.read(json.getBytes(StandardCharsets.UTF_8))
                .queues()
                .get("mails");

        assertThat(json(queue)).contains("\"maxDeadLetters\":5,\"paused\":true");
    }

    private static QueueEntry withRate(int limit, String window) {
        String rate = "\"rate\":{\"limit\":%s,\"window\":\"%s\"},".formatted(limit, window);
        String json = json(Documents.queue(1, Duration.ofSeconds(30)))
                .replace("\"keepCompleted\"", rate + "\"keepCompleted\"");
        return PolicyDocuments.read(json.getBytes(StandardCharsets.UTF_8))
                .queues()
                .get("mails");
    }

    @ParameterizedTest
    @CsvSource({"20,1s,20,1000", "600,1m,10,1000", "150,1m,2,800", "7,1m,1,8572"})
    void theBurstIsOneSecondOfTheRateAndAtLeastOneJob(int limit, String window, long burst, long millis) {
        QueueEntry queue = withRate(limit, window);

        assertThat(queue.rate().burst()).isEqualTo(burst);
        assertThat(queue.rate().millisPerBurst()).isEqualTo(millis);
    }

    @Test
    void anInvalidRateNamesTheFieldAndTheRemedy() {
        assertThatThrownBy(() -> withRate(0, "10ms"))
                .hasMessageContainingAll("rate.limit", "use an integer from 1", "rate.window", "use \"1s\" or more");
    }
}
