package io.redtier.runtime.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.testing.Documents;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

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
        assertThat(Features.of(queue)).isEmpty();
    }

    @Test
    void otherValuesAreWrittenAndNeedFeatures() {
        String json = json(Documents.queue(1, Duration.ofSeconds(30)))
                .replace("\"keepCompleted\"", "\"maxDeadLetters\":5,\"paused\":true,\"keepCompleted\"");
        QueueEntry queue = PolicyDocuments.read(json.getBytes(StandardCharsets.UTF_8))
                .queues()
                .get("mails");

        assertThat(json(queue)).contains("\"maxDeadLetters\":5,\"paused\":true");
        assertThat(Features.of(queue)).containsExactly("maxDeadLetters", "paused");
    }
}
