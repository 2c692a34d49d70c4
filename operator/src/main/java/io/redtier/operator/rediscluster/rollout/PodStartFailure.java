package io.redtier.operator.rediscluster.rollout;

import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.operator.Labels;
import io.redtier.operator.rediscluster.podtemplate.PodTemplateMerge;
import io.redtier.operator.status.Brief;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Start failure of a pod, as Kubernetes reports it. Immutable.
 *
 * @param reason as Kubernetes spells it, such as ImagePullBackOff
 * @param message what is known beyond that; may be empty
 * @param lasting whether waiting can't be expected to help
 */
public record PodStartFailure(String reason, String message, boolean lasting) {

    private static final Set<String> OURS = Set.of(Labels.REDIS, Labels.SENTINEL, Labels.EXPORTER);
    /** What every container waits for at first. */
    private static final Set<String> BEGINNINGS = Set.of("ContainerCreating", "PodInitializing");

    private static final Set<String> LASTING = Set.of("ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull");
    /** A busy machine may not create a container in time, and a registry not answer, and it is tried again. */
    private static final Set<String> PASSING = Set.of(
            "ErrImagePull",
            "RegistryUnavailable",
            "CreateContainerConfigError",
            "CreateContainerError",
            "RunContainerError");
    /** What a container runtime that is busy says, whatever it was asked. */
    private static final Pattern BUSY = Pattern.compile("code = (DeadlineExceeded|Unavailable)\\b");

    private static final String CRASHES = "CrashLoopBackOff";
    private static final String QUOTE = ">>> ";
    /** Process, time and level, which differ each time: {@code 12:M 17 Dec 2026 18:56:47.123 # }. */
    private static final Pattern STAMP = Pattern.compile("^\\d+:[A-Z] \\d+ \\w+ \\d+ [\\d:.]+ [-.*#] ");

    /** A container that ends once may have met a passing fault; one that ends again and again has not. */
    private static final int RESTARTS = 2;

    /** What keeps {@code pod} from running now; empty when nothing does, or when it is being deleted. Pure. */
    static Optional<PodStartFailure> of(Pod pod) {
        if (pod.getMetadata().getDeletionTimestamp() != null || pod.getStatus() == null) {
            return Optional.empty();
        }
        Set<String> ours = ofTheTemplate(pod);
        return Stream.of(
                        pod.getStatus().getInitContainerStatuses(),
                        pod.getStatus().getContainerStatuses())
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                // Others, which some webhook has added, say nothing about the template, nor keep Redis from serving.
                .filter(container -> ours.contains(container.getName()))
                .map(PodStartFailure::of)
                .flatMap(Optional::stream)
                .findFirst()
                .or(() -> unschedulable(pod));
    }

    private static Set<String> ofTheTemplate(Pod pod) {
        Set<String> names = new HashSet<>(OURS);
        Optional.ofNullable(pod.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(PodTemplateMerge.CONTAINERS))
                .ifPresent(added -> names.addAll(List.of(added.split(","))));
        return names;
    }

    private static Optional<PodStartFailure> of(ContainerStatus container) {
        ContainerStateWaiting waiting =
                container.getState() == null ? null : container.getState().getWaiting();
        if (waiting == null || waiting.getReason() == null) {
            return Optional.empty();
        }
        String reason = waiting.getReason();
        Optional<String> missingShell = MissingShell.of(container);
        if (missingShell.isPresent()) {
            return Optional.of(new PodStartFailure(reason, missingShell.get(), true));
        }
        if (reason.equals(CRASHES)) {
            boolean again = Optional.ofNullable(container.getRestartCount()).orElse(0) >= RESTARTS;
            return Optional.of(new PodStartFailure(reason, lastEnd(container), again));
        }
        String message = Objects.toString(waiting.getMessage(), "");
        // Kubernetes has more reasons than it documents: whatever is no beginning keeps a container from starting.
        boolean passing = PASSING.contains(reason) || BUSY.matcher(message).find();
        return BEGINNINGS.contains(reason)
                ? Optional.empty()
                : Optional.of(new PodStartFailure(reason, Brief.quote(message), LASTING.contains(reason) || !passing));
    }

    private static String lastEnd(ContainerStatus container) {
        ContainerStateTerminated last = container.getLastState() == null
                ? null
                : container.getLastState().getTerminated();
        return last == null
                ? ""
                : "the container exited with code " + last.getExitCode()
                        + (last.getReason() == null ? "" : " (" + last.getReason() + ")")
                        // Who was killed said nothing of it.
                        + (last.getExitCode() == 1 ? terminationMessage(Objects.toString(last.getMessage(), "")) : "");
    }

    /**
     * The last line that it printed; where that is about a line of the configuration, which Redis quotes before, that
     * one, too.
     */
    private static String terminationMessage(String printed) {
        List<String> lines = printed.lines()
                .map(line -> STAMP.matcher(line).replaceFirst("").strip())
                .filter(line -> !line.isEmpty())
                .toList();
        if (lines.isEmpty()) {
            return "";
        }
        int last = lines.size() - 1;
        boolean quoted = last > 0 && lines.get(last - 1).startsWith(QUOTE);
        // The line may contain an approval, so it stays whole. The kubelet limits it to 4 KiB.
        return " and logged: " + (quoted ? lines.get(last - 1).substring(QUOTE.length()) + ": " : "") + lines.get(last);
    }

    private static Optional<PodStartFailure> unschedulable(Pod pod) {
        return Optional.ofNullable(pod.getStatus().getConditions()).orElse(List.of()).stream()
                .filter(c -> "PodScheduled".equals(c.getType()) && "False".equals(c.getStatus()))
                .findFirst()
                .map(c -> new PodStartFailure(
                        Objects.toString(c.getReason(), "Unschedulable"),
                        Brief.quote(Objects.toString(c.getMessage(), "")),
                        false));
    }

    /** For people. */
    @Override
    public String toString() {
        return message.isEmpty() ? reason : reason + ": " + message;
    }
}
