package io.redtier.compiler.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The expected values are in the formats of version 1.1.0. */
class RequestFormatsTest {
    private static final Instant TIME = Instant.parse("2027-01-15T08:00:00.120456Z");

    @Test
    void writesPurges() {
        assertThat(PurgeRequest.ofAll(TIME).format()).isEqualTo("2027-01-15T08:00:00.120Z");
        assertThat(PurgeRequest.ofCache("prices", TIME).format()).isEqualTo("prices/2027-01-15T08:00:00.120Z");
        PurgeRequest tags = PurgeRequest.ofTags(List.of("a/b", "c"), TIME);
        assertThat(tags.format()).isEqualTo("tag:a/b,c/2027-01-15T08:00:00.120Z");
        assertThat(tags.tags()).containsExactly("a/b", "c");
    }

    @Test
    void writesAndReadsTheOtherRequests() {
        check(new QuotaRequest(true, "1", "daily", "a/%2F", "x/y"), "reset/1/daily/a%2F%252F/x/y", QuotaRequest::parse);
        check(new QuotaRequest(false, "1", "daily", null, "ann"), "show/1/daily//ann", QuotaRequest::parse);
        check(
                QueueRequest.of(QueueRequest.Action.RETRY_ALL, TIME, "mails", ""),
                "retry-all/1800000000.120/mails/",
                QueueRequest::parse);
        check(RecordRequest.of(Duration.ofSeconds(90), TIME), "1m30s/1800000000120", RecordRequest::parse);
        check(new FailoverRequest("shop-0", TIME.getEpochSecond()), "shop-0/1800000000", FailoverRequest::parse);
    }

    private static <R extends Request> void check(R request, String value, Function<String, Optional<R>> parser) {
        assertThat(request.format()).isEqualTo(value);
        assertThat(parser.apply(value)).contains(request);
    }
}
