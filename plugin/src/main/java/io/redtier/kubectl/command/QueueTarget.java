package io.redtier.kubectl.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.QueueRequestStatus;
import io.redtier.crds.policy.QueueStatus;
import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.Kind;
import io.redtier.kubectl.kube.Kubectl;
import io.redtier.kubectl.kube.Names;
import io.redtier.kubectl.kube.PluginFailure;
import io.redtier.kubectl.status.StatusReader;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Names one queue of a CachePolicy, and asks the operator to act on its dead letters. The user needs no access to Redis. */
final class QueueTarget {
    private static final String ANNOTATION = "redtier.io/queue";

    @Parameters(
            index = "0",
            paramLabel = "CACHEPOLICY",
            converter = PolicyName.class,
            description = "Name of the CachePolicy.")
    String policy;

    @Parameters(index = "1", paramLabel = "QUEUE", description = "Name of the queue.")
    String queue;

    /** Accepts a name with its kind, as kubectl prints it. */
    static final class PolicyName implements ITypeConverter<String> {
        @Override
        public String convert(String value) {
            String name = value.replaceFirst("(?i)^(cpol|cachepolicy|cachepolicies)(\\.redtier\\.io)?/", "");
            if (name.contains("/")) {
                throw new TypeConversionException("'" + value + "' is not a CachePolicy; use NAME or cpol/NAME");
            }
            return name;
        }
    }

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
    QueueRequestStatus ask(Kubectl kubectl, Terminal terminal, Patience patience, String action, String argument) {
        JsonNode object = get(kubectl);
        String cancel =
                "kubectl annotate cachepolicy " + policy + " -n " + Kubectl.namespace(object) + " " + ANNOTATION + "-";
        if (isChanging(object)) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    "an earlier request to retry or discard dead letters has not finished; wait for it, or cancel it with: "
                            + cancel);
        }
        String name =
                action + "/" + BigDecimal.valueOf(System.currentTimeMillis(), 3).toPlainString() + "/" + queue;
        String request = name + "/" + argument;
        kubectl.annotate(Kind.CachePolicy, policy, ANNOTATION, request);
        AtomicReference<String> error = new AtomicReference<>();
        QueueRequestStatus answer = patience.await(
                () -> {
                    JsonNode now = kubectl.get(Kind.CachePolicy, policy);
                    Optional<QueueRequestStatus> progress =
                            answer(now).filter(status -> name.equals(status.getRequest()));
                    error.set(progress.map(QueueRequestStatus::getError).orElse(null));
                    Optional<QueueRequestStatus> end = progress.filter(status -> status.getCompletionTime() != null);
                    if (end.isEmpty() && !request.equals(annotation(now))) {
                        throw new PluginFailure(
                                ExitCode.FAILED,
                                "the annotation " + ANNOTATION + " was replaced or removed; run the command again");
                    }
                    return end;
                },
                "the request has not finished yet, and the operator continues it; to cancel it, run: " + cancel,
                () -> Optional.ofNullable(error.get()).or(() -> new OperatorCheck(kubectl, terminal).outdated()));
        remove(kubectl, request);
        if (answer.getError() != null) {
            throw new PluginFailure(ExitCode.NOT_WELL, answer.getError());
        }
        return answer;
    }

    /** Leaves a request alone that another user has made meanwhile. */
    private void remove(Kubectl kubectl, String request) {
        if (request.equals(annotation(kubectl.get(Kind.CachePolicy, policy)))) {
            kubectl.run(List.of("annotate", Kind.CachePolicy.resource(), policy, ANNOTATION + "-"));
        }
    }

    /** Another request would replace the annotation, and so stop the change halfway. */
    private static boolean isChanging(JsonNode object) {
        String request = annotation(object);
        return (request.startsWith("retry") || request.startsWith("discard"))
                && answer(object)
                        .filter(status -> status.getCompletionTime() != null
                                && (request + "/").startsWith(status.getRequest() + "/"))
                        .isEmpty();
    }

    private static String annotation(JsonNode object) {
        return object.at("/metadata/annotations").path(ANNOTATION).asText();
    }

    private static Optional<QueueRequestStatus> answer(JsonNode object) {
        return Optional.ofNullable(StatusReader.read(object, PolicyStatus.class).getQueueRequest());
    }
}
