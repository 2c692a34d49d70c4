package io.redtier.kubectl.request;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.compiler.requests.FailoverRequest;
import io.redtier.compiler.requests.PurgeRequest;
import io.redtier.compiler.requests.QueueRequest;
import io.redtier.compiler.requests.QuotaRequest;
import io.redtier.compiler.requests.RecordRequest;
import io.redtier.crds.conditions.PolicyConditions.CachesNotEmptied;
import io.redtier.runtime.contract.TagNames;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** An annotation that holds one request at a time. Pure. */
public enum RequestSlot {
    PURGE(PurgeRequest.ANNOTATION),
    QUOTA(QuotaRequest.ANNOTATION),
    QUEUE(QueueRequest.ANNOTATION),
    RECORD(RecordRequest.ANNOTATION),
    FAILOVER(FailoverRequest.ANNOTATION);

    /** No command still waits for an answer of this age. */
    private static final Duration ABANDONED = Duration.ofMinutes(1);

    private final String annotation;

    /** What a new request would replace. */
    public enum State {
        /** Nothing, or a request that is finished, expired or invalid. */
        FREE,
        /** A query or a finished change, whose answer another command may be about to read. */
        UNREAD,
        /** A change that the operator has yet to finish. */
        PENDING
    }

    RequestSlot(String annotation) {
        this.annotation = annotation;
    }

    public String annotation() {
        return annotation;
    }

    /** Returns the object's request, or an empty string. */
    public String value(JsonNode object) {
        return object.at("/metadata/annotations").path(annotation).asText();
    }

    /** Returns whether an answered request must stay: it keeps a report, or keeps the operator from switching back. */
    public boolean outlivesAnswer() {
        return this == RECORD || this == FAILOVER;
    }

    /** Returns the state of the object's request. */
    public State state(JsonNode object, Instant now) {
        String value = value(object);
        JsonNode status = object.path("status");
        return switch (this) {
            case PURGE ->
                isPossible(new PurgeRequest(value), object)
                        ? progress(true, answer(status.path("emptied"), value, "time"), now)
                        : State.FREE;
            case QUOTA ->
                QuotaRequest.parse(value)
                        .map(request ->
                                progress(request.reset(), answer(status.path("subjectUsage"), value, "time"), now))
                        .orElse(State.FREE);
            case QUEUE ->
                QueueRequest.parse(value)
                        .map(request -> progress(
                                request.action() != QueueRequest.Action.LIST,
                                answer(status.path("queueRequest"), request.name(), "completionTime"),
                                now))
                        .orElse(State.FREE);
            case RECORD -> isRecording(value, status.path("recording")) ? State.PENDING : State.FREE;
            case FAILOVER -> isSwitchingOver(value, status, now) ? State.PENDING : State.FREE;
        };
    }

    /** Returns whether the manifest that was last applied on the client side contains the annotation. */
    public boolean isInManifest(JsonNode object) {
        return object.at("/metadata/annotations")
                .path("kubectl.kubernetes.io/last-applied-configuration")
                .asText()
                .contains("\"" + annotation + "\":");
    }

    /** Returns the operator's explanation of why the request has not finished. */
    public Optional<String> obstacle(JsonNode object) {
        return switch (this) {
            case PURGE ->
                object.at("/status/conditions")
                        .valueStream()
                        .filter(condition -> condition.path("type").asText().equals(CachesNotEmptied.TYPE.name()))
                        .map(condition -> condition.path("message").asText())
                        .findFirst();
            case QUEUE ->
                Optional.ofNullable(object.at("/status/queueRequest/error").textValue());
            case QUOTA, RECORD, FAILOVER -> Optional.empty();
        };
    }

    /** Returns whether a cache of a CachePolicy enables tags. */
    public static boolean enablesTags(JsonNode policy) {
        return policy.at("/spec/caches")
                .valueStream()
                .anyMatch(
                        cache -> cache.has("tags") && cache.at("/tags/enabled").asBoolean(true));
    }

    /** Returns a field of the answer, if the answer belongs to this request. */
    private static Optional<String> answer(JsonNode answer, String request, String field) {
        return answer.path("request").asText().equals(request)
                ? Optional.ofNullable(answer.path(field).textValue())
                : Optional.empty();
    }

    private static State progress(boolean isChange, Optional<String> answeredAt, Instant now) {
        if (answeredAt.isEmpty()) {
            return isChange ? State.PENDING : State.UNREAD;
        }
        return Instant.parse(answeredAt.get()).plus(ABANDONED).isBefore(now) ? State.FREE : State.UNREAD;
    }

    /** Decides by the spec, because the condition CachesNotEmptied may be about an earlier request. */
    private static boolean isPossible(PurgeRequest request, JsonNode policy) {
        if (!request.tags().isEmpty()) {
            return enablesTags(policy)
                    && request.tags().stream()
                            .allMatch(tag -> TagNames.problem(tag).isEmpty());
        }
        Set<String> caches = policy.at("/spec/caches")
                .propertyStream()
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return request.of(caches).isPresent();
    }

    private static boolean isRecording(String value, JsonNode recording) {
        return RecordRequest.parse(value).isPresent()
                && answer(recording, value, "completionTime").isEmpty()
                && answer(recording, value, "error").isEmpty();
    }

    private static boolean isSwitchingOver(String value, JsonNode status, Instant now) {
        JsonNode nodes = status.path("nodes");
        return !value.equals(status.path("lastFailoverRequest").asText())
                && FailoverRequest.parse(value)
                        .filter(request -> request.isWithin(FailoverRequest.LIFETIME, now))
                        .stream()
                        .flatMap(request -> nodes.valueStream()
                                .filter(node -> node.path("pod").asText().equals(request.pod())))
                        .anyMatch(node -> !hasSuccessor(node, nodes));
    }

    private static boolean hasSuccessor(JsonNode former, JsonNode nodes) {
        return nodes.valueStream()
                .filter(node -> node.path("role").asText().equals("Primary"))
                .anyMatch(node -> !node.equals(former) && node.path("shard").equals(former.path("shard")));
    }
}
