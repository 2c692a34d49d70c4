package io.redtier.operator.admission;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redtier.operator.status.Brief;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** Finds the rejections that the controllers of Kubernetes report when they cannot create a pod. Stateless. */
public final class FailedCreates {

    private static final Logger LOG = Logger.getLogger(FailedCreates.class);
    private static final String FAILED = "FailedCreate";
    private static final String CREATED = "SuccessfulCreate";

    /** What controllers put before the API server's message. */
    private static final Pattern PREFIX = Pattern.compile(
            "^(\\(combined from similar events\\): )?(Error creating: |[Cc]reate .* in StatefulSet \\S+ failed error: )?");

    /** A Job generates a new pod name for every attempt, which would change the status each time. */
    private static final Pattern GENERATED_NAME = Pattern.compile("^((?:pods|Pod) \"\\S+-)[a-z0-9]{5}\"");

    private FailedCreates() {}

    /** Returns the rejection in the condition {@code ReplicaFailure} of a Deployment. */
    public static Optional<String> of(Deployment deployment) {
        return Stream.ofNullable(deployment.getStatus())
                .flatMap(status -> Stream.ofNullable(status.getConditions()).flatMap(List::stream))
                .filter(condition ->
                        "ReplicaFailure".equals(condition.getType()) && "True".equals(condition.getStatus()))
                .map(DeploymentCondition::getMessage)
                .filter(Objects::nonNull)
                .findFirst();
    }

    /**
     * Returns the latest rejection in the Events of a StatefulSet or Job, unless a pod was created afterwards.
     *
     * @param mention a text that the Events must contain; empty for all
     */
    public static Optional<String> of(KubernetesClient client, HasMetadata owner, String mention) {
        try {
            return latest(
                    client.v1()
                            .events()
                            .inNamespace(owner.getMetadata().getNamespace())
                            .withField("involvedObject.uid", owner.getMetadata().getUid())
                            .list()
                            .getItems(),
                    mention);
        } catch (KubernetesClientException e) {
            LOG.debugf(
                    e,
                    "The Events of %s %s cannot be listed",
                    owner.getKind(),
                    owner.getMetadata().getName());
            return Optional.empty();
        }
    }

    static Optional<String> latest(List<Event> events, String mention) {
        return events.stream()
                .filter(event -> FAILED.equals(event.getReason()) || CREATED.equals(event.getReason()))
                .filter(event ->
                        event.getMessage() != null && event.getMessage().contains(mention))
                .max(Comparator.comparing((Event event) -> Objects.toString(event.getLastTimestamp(), ""))
                        .thenComparing(event -> FAILED.equals(event.getReason())))
                .filter(event -> FAILED.equals(event.getReason()))
                .map(event -> Brief.quote(PREFIX.matcher(event.getMessage()).replaceFirst("")))
                .map(message -> GENERATED_NAME.matcher(message).replaceFirst("$1*\""));
    }
}
