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

    private static String rewrittenWith(String fields) {
        String json = json(Documents.queue(1, Duration.ofSeconds(30)))
                .replaceFirst(",\"maxDeadLetters\":\\d+", "")
                .replace("\"keepCompleted\"", fields + "\"keepCompleted\"");
        return json(PolicyDocuments.read(json.getBytes(StandardCharsets.UTF_8))
                .queues()
                .get("mails"));
    }

    @Test
    void anAbsentMaxDeadLettersIsWrittenAsTheHighestValueOfVersion140() {
        assertThat(rewrittenWith("")).contains("\"keepCompleted\":\"1h\",\"maxDeadLetters\":10000000}");
    }

    @ParameterizedTest
    @CsvSource({"5", "10000"})
    void otherValuesAreWritten(int maxDeadLetters) {
        String fields = "\"maxDeadLetters\":" + maxDeadLetters + ",\"paused\":true";

        assertThat(rewrittenWith(fields + ",")).contains(fields);
    }

    @Test
    void aTimeoutIsWrittenOnlyIfItIsSet() {
        assertThat(rewrittenWith("")).doesNotContain("\"timeout\"");
        assertThat(rewrittenWith("\"timeout\":\"5s\",")).contains("\"timeout\":\"5s\"");
    }

    @ParameterizedTest
    @CsvSource({"PT30S,,PT10M", "PT3M,,PT15M", "PT30S,PT5S,PT5S"})
    void theDefaultTimeoutFollowsALongVisibilityTimeout(Duration visibility, Duration timeout, Duration effective) {
        assertThat(Documents.queue(1, visibility, timeout).effectiveTimeout()).isEqualTo(effective);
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
