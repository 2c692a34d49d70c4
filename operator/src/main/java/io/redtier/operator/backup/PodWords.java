package io.redtier.operator.backup;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.operator.status.Brief;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What pods of backups say, and what Kubernetes says of them. Immutable. */
public final class PodWords {

    /** What every container waits for, and what it waits for after its last words. */
    private static final Set<String> EXPECTED = Set.of("ContainerCreating", "PodInitializing", "CrashLoopBackOff");

    private final List<Pod> pods;

    public PodWords(Collection<Pod> pods) {
        this.pods = pods.stream()
                .filter(pod -> pod.getStatus() != null)
                .sorted(Comparator.comparing((Pod pod) -> pod.getMetadata().getCreationTimestamp())
                        .reversed())
                .toList();
    }

    Optional<Pod> latest() {
        return pods.stream().findFirst();
    }

    /** The containers of that name, of the latest pod first. */
    List<ContainerStatus> containers(String name) {
        return pods.stream()
                .flatMap(PodWords::containers)
                .filter(container -> container.getName().equals(name))
                .toList();
    }

    private static Stream<ContainerStatus> containers(Pod pod) {
        return Stream.of(
                        pod.getStatus().getInitContainerStatuses(),
                        pod.getStatus().getContainerStatuses())
                .filter(Objects::nonNull)
                .flatMap(List::stream);
    }

    /** The last words of a container's latest run that has ended; empty where none has, or it said nothing. */
    public Optional<String> last(String container) {
        return containers(container).stream()
                .flatMap(status -> Stream.of(status.getState(), status.getLastState()))
                .filter(Objects::nonNull)
                .map(ContainerState::getTerminated)
                .filter(Objects::nonNull)
                .map(end -> Objects.toString(end.getMessage(), "").strip())
                .filter(words -> !words.isEmpty())
                .findFirst();
    }

    /** Returns whether the container has exited with an error in the latest pod. */
    boolean hasFailed(String container) {
        return containers(container).stream()
                .findFirst()
                .map(ContainerStatus::getState)
                .map(ContainerState::getTerminated)
                .filter(end -> !Integer.valueOf(0).equals(end.getExitCode()))
                .isPresent();
    }

    /** What keeps the latest pod from running, such as a missing image; empty where nothing does. */
    public Optional<String> obstacle() {
        return latest().flatMap(pod -> containers(pod)
                .map(container -> container.getState() == null
                        ? null
                        : container.getState().getWaiting())
                .filter(Objects::nonNull)
                .filter(waiting -> waiting.getReason() != null && !EXPECTED.contains(waiting.getReason()))
                .map(PodWords::describe)
                .findFirst()
                .or(() -> unscheduled(pod)));
    }

    private static String describe(ContainerStateWaiting waiting) {
        return waiting.getReason() + ": " + Brief.quote(Objects.toString(waiting.getMessage(), "no details available"));
    }

    private static Optional<String> unscheduled(Pod pod) {
        return Optional.ofNullable(pod.getStatus().getConditions()).orElse(List.of()).stream()
                .filter(condition ->
                        "PodScheduled".equals(condition.getType()) && "False".equals(condition.getStatus()))
                .map(condition -> "the pod cannot be scheduled: " + Brief.quote(condition.getMessage()))
                .findFirst();
    }

    /** Returns whether the container was OOM-killed in the latest pod in which it has terminated. */
    boolean wasOomKilled(String container) {
        return containers(container).stream()
                .map(ContainerStatus::getState)
                .filter(Objects::nonNull)
                .map(ContainerState::getTerminated)
                .filter(Objects::nonNull)
                .findFirst()
                .filter(end -> "OOMKilled".equals(end.getReason()))
                .isPresent();
    }
}
