package io.redtier.operator.rediscluster.rollout;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.redtier.operator.Labels;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognizes a Redis or sentinel container whose image has no shell for the pod scripts. Pure. */
final class MissingShell {

    private static final Set<String> SCRIPTED = Set.of(Labels.REDIS, Labels.SENTINEL);

    /** The errors of runc and crun. A shell that cannot find another file words that differently. */
    private static final Pattern ERROR =
            Pattern.compile("(stat|exec) /bin/sh: no such file|executable file .?/bin/sh.? not found");

    private MissingShell() {}

    /** Returns the problem and its remedy if a waiting container has no shell. */
    static Optional<String> of(ContainerStatus container) {
        if (!SCRIPTED.contains(container.getName())
                || !ERROR.matcher(runtimeError(container)).find()) {
            return Optional.empty();
        }
        return Optional.of(
                "the image " + container.getImage() + " has no shell (/bin/sh). Use an image with a shell"
                        + " and basic tools, such as the official Debian or Alpine image; see Image requirements in docs/versions.md");
    }

    /** During the back-off, only the last state has the error. */
    private static String runtimeError(ContainerStatus container) {
        if (!"CrashLoopBackOff".equals(container.getState().getWaiting().getReason())) {
            return Objects.toString(container.getState().getWaiting().getMessage(), "");
        }
        return Optional.ofNullable(container.getLastState())
                .map(ContainerState::getTerminated)
                .map(ContainerStateTerminated::getMessage)
                .orElse("");
    }
}
