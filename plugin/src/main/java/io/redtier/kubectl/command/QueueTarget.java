package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.compiler.requests.QueueRequest;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.QueueRequestStatus;
import io.redtier.crds.policy.QueueStatus;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.Names;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.request.RequestSlot;
import io.redtier.kubectl.status.StatusReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import picocli.CommandLine.Parameters;

/** Names one queue of a CachePolicy, and asks the operator to act on its dead letters. The user needs no access to Redis. */
final class QueueTarget {

    @Parameters(
            index = "0",
            paramLabel = "CACHEPOLICY",
            converter = PolicyArgument.CacheName.class,
            description = "Name of the CachePolicy.")
    String policy;

    @Parameters(index = "1", paramLabel = "QUEUE", description = "Name of the queue.")
    String queue;

    /** Returns the policy, which has the queue. */
    JsonNode get(Kubectl kubectl) {
        return get(kubectl, policy, queue);
    }

    static JsonNode get(Kubectl kubectl, String policy, String queue) {
        JsonNode object = kubectl.get(Kind.CachePolicy, policy);
        if (!object.at("/spec/queues").has(queue)) {
            List<String> known = new ArrayList<>();
            object.at("/spec/queues").fieldNames().forEachRemaining(known::add);
            throw Names.unknown("queue '" + queue + "' in CachePolicy " + policy, queue, known);
        }
        return object;
    }

    Optional<QueueStatus> status(JsonNode object) {
        return Stream.ofNullable(StatusReader.read(object, PolicyStatus.class).getQueues())
                .flatMap(List::stream)
                .filter(status -> queue.equals(status.getName()))
                .findFirst();
    }

    /** Makes a request, waits for its end, and removes it, which also removes the answer from the status. */
    QueueRequestStatus ask(
            Kubectl kubectl, Terminal terminal, Patience patience, QueueRequest.Action action, String argument) {
        RequestExchange exchange = new RequestExchange(kubectl, terminal, patience, RequestSlot.QUEUE, get(kubectl));
        // --all must not select jobs that die while the command waits for an earlier request.
        Instant confirmed = Instant.now();
        AtomicReference<String> error = new AtomicReference<>("");
        QueueRequestStatus answer = exchange.ask(
                object -> QueueRequest.of(action, action.isForAll() ? confirmed : Instant.now(), queue, argument),
                (request, object) -> {
                    Optional<QueueRequestStatus> progress =
                            answer(object).filter(status -> request.name().equals(status.getRequest()));
                    error.set(progress.map(QueueRequestStatus::getError)
                            .map(why -> "; " + why)
                            .orElse(""));
                    return progress.filter(status -> status.getCompletionTime() != null);
                },
                () -> "the request has not finished yet, and the operator continues it; to cancel it, run: "
                        + exchange.cancelCommand() + error.get());
        if (answer.getError() != null) {
            throw new PluginFailure(ExitCode.NOT_WELL, answer.getError());
        }
        return answer;
    }

    private static Optional<QueueRequestStatus> answer(JsonNode object) {
        return Optional.ofNullable(StatusReader.read(object, PolicyStatus.class).getQueueRequest());
    }
}
