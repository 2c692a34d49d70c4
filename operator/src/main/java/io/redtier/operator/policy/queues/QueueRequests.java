package io.redtier.operator.policy.queues;

import io.redtier.compiler.requests.QueueRequest;
import io.redtier.compiler.rules.Policy;
import io.redtier.crds.policy.DeadLetterStatus;
import io.redtier.crds.policy.QueueRequestStatus;
import io.redtier.operator.policy.publish.QueueRedis;
import io.redtier.operator.policy.publish.QueueRedis.UnavailableException;
import io.redtier.operator.status.Brief;
import io.redtier.runtime.document.QueueEntry;
import io.redtier.runtime.mask.Masks;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.function.BiConsumer;

/** Answers the annotation {@code redtier.io/queue}, one step in each reconciliation. */
final class QueueRequests {
    /** Removes a list from the status if the plugin was interrupted before it removed the annotation. */
    private static final Duration LIST_LIFETIME = Duration.ofMinutes(1);

    private final QueueRedis redis;
    private final Clock clock;

    QueueRequests(QueueRedis redis, Clock clock) {
        this.redis = redis;
        this.clock = clock;
    }

    /**
     * Returns the answer, or null if the policy has no request.
     *
     * @param queues  the published queues; a rejected policy may name keys that are not its own
     * @param last    the previous answer, or null
     * @param changed is told when a request has finished changing dead letters
     */
    QueueRequestStatus answer(
            Policy policy,
            Map<String, QueueEntry> queues,
            QueueRequestStatus last,
            BiConsumer<QueueRequest, Long> changed) {
        if (policy.options().request().isEmpty()) {
            return null;
        }
        QueueRequestStatus status = new QueueRequestStatus();
        QueueRequest request = QueueRequest.parse(policy.options().request()).orElse(null);
        if (request == null) {
            status.setError("the annotation " + QueueRequest.ANNOTATION
                    + " is malformed; use <action>/<Unix time>/<queue>/<argument>, or kubectl redtier queue");
            return status;
        }
        status.setRequest(request.name());
        boolean known = last != null && request.name().equals(last.getRequest());
        if (known && last.getCompletionTime() != null) {
            keep(last, status);
        } else if (queues.containsKey(request.queue())) {
            status.setProcessed(known ? last.getProcessed() : null);
            carryOut(request, new DeadLetters(redis, request.queue(), queues.get(request.queue())), status, changed);
        } else {
            status.setError("the queue " + request.queue() + " is not in effect; see the Accepted condition");
            complete(status);
        }
        if (status.getDeadLetters() != null) {
            status.setDeadLetters(status.getDeadLetters().stream()
                    .map(letter -> shown(letter, policy.options().topKeys()))
                    .toList());
        }
        return status;
    }

    private void keep(QueueRequestStatus last, QueueRequestStatus status) {
        status.setCompletionTime(last.getCompletionTime());
        status.setProcessed(last.getProcessed());
        status.setError(last.getError());
        if (clock.instant().isBefore(Instant.parse(last.getCompletionTime()).plus(LIST_LIFETIME))) {
            status.setDeadLetters(last.getDeadLetters());
        }
    }

    private void carryOut(
            QueueRequest request,
            DeadLetters letters,
            QueueRequestStatus status,
            BiConsumer<QueueRequest, Long> changed) {
        try {
            if (request.action() == QueueRequest.Action.LIST) {
                status.setDeadLetters(
                        letters.page(request.argument().isEmpty() ? 0 : Integer.parseInt(request.argument())));
                complete(status);
                return;
            }
            DeadLetters.Progress progress = letters.change(request);
            status.setProcessed(progress.processed());
            if (progress.complete()) {
                complete(status);
                changed.accept(request, progress.processed());
            }
        } catch (UnavailableException e) {
            status.setError(Brief.quote(e.getMessage()) + "; the operator retries automatically");
        }
    }

    private void complete(QueueRequestStatus status) {
        status.setCompletionTime(clock.instant().truncatedTo(ChronoUnit.SECONDS).toString());
    }

    private static DeadLetterStatus shown(DeadLetterStatus letter, boolean texts) {
        DeadLetterStatus shown = new DeadLetterStatus();
        shown.setAttempts(letter.getAttempts());
        shown.setTime(letter.getTime());
        if (texts) {
            shown.setId(Masks.jobId(letter.getId()));
            shown.setError(Masks.text(letter.getError()));
        }
        return shown;
    }
}
