package io.redtier.operator.rediscluster.demotion;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides when the clients of a pod that has lost the primary's label are disconnected. One round is not enough: each
 * kube-proxy follows the label with its own delay, and a client that reconnects earlier reaches the same pod. Pure.
 */
final class DisconnectSchedule {

    /** On a Redis pod: {@link #PRIMARY}, or the time of the demotion and the number of completed rounds. */
    static final String ANNOTATION = "redtier.io/primary-clients";

    static final String PRIMARY = "connected";

    private static final List<Duration> ROUNDS =
            Stream.of(1, 3, 7, 13).map(Duration::ofSeconds).toList();
    private static final Pattern PROGRESS = Pattern.compile("demoted=(\\d{1,15}),rounds=([0-3])");

    private DisconnectSchedule() {}

    /**
     * The action for one pod.
     *
     * @param annotation the value to store after any disconnection; empty to remove the annotation
     * @param nextRound the time until the next round; empty if none is left
     */
    record Decision(boolean disconnect, Optional<String> annotation, Optional<Duration> nextRound) {}

    /** Rounds that were missed while no operator ran are combined into one. */
    static Decision decide(boolean hasPrimaryLabel, Optional<String> annotation, Instant now) {
        if (hasPrimaryLabel || annotation.isEmpty()) {
            return new Decision(false, Optional.of(PRIMARY).filter(any -> hasPrimaryLabel), Optional.empty());
        }
        Matcher progress = PROGRESS.matcher(annotation.get());
        boolean started = progress.matches();
        long demoted = started ? Long.parseLong(progress.group(1)) : now.toEpochMilli();
        int done = started ? Integer.parseInt(progress.group(2)) : 0;
        Duration elapsed = Duration.ofMillis(now.toEpochMilli() - demoted);
        int due = Math.max(done, (int)
                ROUNDS.stream().filter(round -> round.compareTo(elapsed) <= 0).count());
        if (due == ROUNDS.size()) {
            return new Decision(true, Optional.empty(), Optional.empty());
        }
        return new Decision(
                due > done,
                Optional.of("demoted=" + demoted + ",rounds=" + due),
                Optional.of(ROUNDS.get(due).minus(elapsed)));
    }
}
