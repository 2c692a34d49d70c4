package io.redtier.runtime.redis.reconnect;

import java.time.Duration;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The state machine that decides when a client is verified or replaced. It has no clock, thread or I/O: {@code ClientSupervisor} reports
 * each event, and executes the returned actions in order. Events must not overlap, but any thread may call the queries.
 */
public final class ReconnectState {
    /** A series of attempts ends after more periodic checks than this without one. Elapsed time would also end it when the JVM stalls. */
    private static final int QUIET_CHECKS = 4;

    /** The reason for an attempt. A later constant includes the earlier ones. */
    public enum Doubt {
        NONE,
        /** The primary may be paused, busy or gone. */
        SILENCE,
        /** The client needs to be replaced. */
        FAILURE
    }

    public sealed interface Action {}

    /** Calls {@link #attemptDue} at this time, unless an attempt is already scheduled or running. */
    public record Schedule(long at) implements Action {}

    public enum Step implements Action {
        /** Makes a new client. */
        CONNECT,
        /** Keeps the client if its primary answers, and otherwise makes a new one. */
        VERIFY,
        FOLLOW_SENTINELS,
        RESET_HEALTH,
        END_SUBSCRIPTIONS,
        END_SILENT_SUBSCRIPTIONS,
        END_SUBSCRIPTIONS_ON_FAILED_NODES
    }

    /** What the attempts have shown. */
    private sealed interface Link {}

    private enum Up implements Link {
        NORMAL,
        /** The primary has answered after a timeout in this series of attempts, so it has probably paused writes. */
        PAUSED
    }

    /** @param before the state in which the outage began */
    private record Down(Outage outage, Up before) implements Link {}

    private final LongFunction<Duration> pauses;
    private volatile Link link = Up.NORMAL;
    private volatile Doubt doubt = Doubt.FAILURE;
    private long nextAttempt;
    private long attempts;
    private long quietChecks;

    /** @param pauses returns the pause after an attempt that follows this many others */
    public ReconnectState(LongFunction<Duration> pauses, long now) {
        this.pauses = pauses;
        this.nextAttempt = now;
    }

    /** Returns how the last attempt has failed, or null if it has not. */
    public @Nullable Outage outage() {
        return link instanceof Down down ? down.outage() : null;
    }

    /** Returns whether no attempt is due, and the last one has not failed. */
    public boolean isTrusted() {
        return doubt == Doubt.NONE && link instanceof Up;
    }

    /** Notes a doubt that can wait for the next periodic check. */
    public void doubted(Doubt reason) {
        doubt = reason.compareTo(doubt) > 0 ? reason : doubt;
    }

    /** Reports a doubt that callers wait for. */
    public List<Action> suspected(Doubt reason) {
        doubted(reason);
        return List.of(new Schedule(nextAttempt));
    }

    /** Reports a periodic check. */
    public List<Action> checked() {
        if (doubt != Doubt.NONE) {
            return List.of(Step.END_SUBSCRIPTIONS_ON_FAILED_NODES, new Schedule(nextAttempt));
        }
        if (++quietChecks > QUIET_CHECKS) {
            attempts = 0;
            link = Up.NORMAL;
        }
        return List.of(Step.END_SUBSCRIPTIONS_ON_FAILED_NODES);
    }

    /** Reports that the sentinels have moved the client. After an outage it is replaced, as hanging calls may occupy its connections. */
    public List<Action> moved() {
        if (link instanceof Down) {
            return List.of();
        }
        doubt = Doubt.NONE;
        return List.of(Step.FOLLOW_SENTINELS, Step.RESET_HEALTH, Step.END_SUBSCRIPTIONS_ON_FAILED_NODES);
    }

    /** Reports the time of a {@link Schedule}. An attempt ends with {@link #kept}, {@link #replaced} or {@link #failed}. */
    public List<Action> attemptDue() {
        if (doubt == Doubt.NONE) {
            return List.of();
        }
        List<Action> attempt = List.of(doubt == Doubt.SILENCE ? Step.VERIFY : Step.CONNECT);
        doubt = Doubt.NONE;
        quietChecks = 0;
        return attempt;
    }

    public List<Action> kept(long now) {
        ended(Up.PAUSED, now);
        return List.of(Step.RESET_HEALTH);
    }

    public List<Action> replaced(long now) {
        // The failures that were reported during the attempt are those of the old client.
        doubt = Doubt.NONE;
        ended(Up.NORMAL, now);
        return List.of(Step.RESET_HEALTH, Step.END_SUBSCRIPTIONS);
    }

    /** The parameters are those of {@link Outage}. */
    public List<Action> failed(boolean located, String reason, long now) {
        doubt = Doubt.FAILURE;
        Down down = link instanceof Down earlier
                ? new Down(new Outage(located, reason, earlier.outage().since()), earlier.before())
                : new Down(new Outage(located, reason, now), (Up) link);
        ended(down, now);
        // Silence after a pause suggests a switchover. If Redis only hangs, near caches keep protecting the origin.
        return down.before() == Up.PAUSED ? List.of(Step.END_SILENT_SUBSCRIPTIONS) : List.of();
    }

    private void ended(Link result, long now) {
        link = result;
        nextAttempt = now + pauses.apply(attempts++).toNanos();
    }
}
