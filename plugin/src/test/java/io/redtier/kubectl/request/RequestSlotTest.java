package io.redtier.kubectl.request;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestSlotTest {
    private static final Instant NOW = Instant.parse("2027-01-15T08:00:00Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PURGE    | FREE    | ''             | {}
            PURGE    | PENDING | a/2            | {emptied: {request: a/1, time: "2027-01-15T07:59:59Z"}}
            PURGE    | UNREAD  | a/1            | {emptied: {request: a/1, time: "2027-01-15T07:59:59Z"}}
            PURGE    | FREE    | a/1            | {emptied: {request: a/1, time: "2027-01-15T07:00:00Z"}}
            PURGE    | FREE    | unknown/1      | {}
            PURGE    | PENDING | tag:x/1        | {}
            PURGE    | FREE    | tag:x y/1      | {}
            QUOTA    | PENDING | reset/1/l//ann | {}
            QUOTA    | UNREAD  | show/1/l//ann  | {}
            QUOTA    | FREE    | reset/1/l//ann | {subjectUsage: {request: reset/1/l//ann, time: "2027-01-15T07:00:00Z"}}
            QUEUE    | PENDING | retry-all/1/q  | {queueRequest: {request: retry-all/1/q, processed: 5}}
            QUEUE    | FREE    | retry/1/q/id   | {queueRequest: {request: retry/1/q, completionTime: "2027-01-15T07:00:00Z"}}
            QUEUE    | UNREAD  | list/1/q/0     | {}
            QUEUE    | FREE    | retry          | {}
            RECORD   | PENDING | 10m/1          | {recording: {request: 10m/1}}
            RECORD   | FREE    | 10m/1          | {recording: {request: 10m/1, error: failed}}
            FAILOVER | PENDING | s-0/1800000000 | {nodes: [{pod: s-0, shard: 0}, {pod: s-1, shard: 1, role: Primary}]}
            FAILOVER | FREE    | s-0/1800000000 | {nodes: [{pod: s-0}, {pod: s-1, role: Primary}]}
            FAILOVER | FREE    | s-0/1800000000 | {nodes: [{pod: s-0, role: Primary}], lastFailoverRequest: s-0/1800000000}
            FAILOVER | FREE    | s-0/1799999700 | {nodes: [{pod: s-0, role: Primary}]}
            """)
    void onlyAnUnfinishedValidChangeIsPending(RequestSlot slot, RequestSlot.State expected, String value, String status)
            throws IOException {
        JsonNode object = new YAMLMapper().readTree("""
                metadata: {annotations: {%s: "%s"}}
                spec: {caches: {a: {tags: {}}}}
                status: %s
                """.formatted(slot.annotation(), value, status));

        assertThat(slot.state(object, NOW)).isEqualTo(expected);
    }
}
