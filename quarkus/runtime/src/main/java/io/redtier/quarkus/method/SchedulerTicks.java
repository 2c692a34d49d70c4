package io.redtier.quarkus.method;

import io.quarkus.arc.Arc;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.scheduler.Trigger;
import io.redtier.runtime.lock.Tick;
import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the tick of a call from the triggers of Quarkus's scheduler, which has resolved the configuration and the cron syntax.
 * Loaded only if the application has scheduled methods. Stateless.
 */
final class SchedulerTicks {
    /** Part of the name of the class that Quarkus generates to call a scheduled method. */
    private static final String INVOKER = "_ScheduledInvoker_";

    private SchedulerTicks() {}

    /** Returns the tick of the current call; empty if the scheduler is not the caller. */
    static Optional<Tick> current(Method method) {
        if (!StackWalker.getInstance().walk(stack -> isCalledByScheduler(stack, method))) {
            return Optional.empty();
        }
        String id = method.getDeclaringClass().getName() + "." + method.getName();
        String description = method.getDeclaringClass().getName() + "#" + method.getName();
        List<Trigger> triggers = Arc.container().instance(Scheduler.class).get().getScheduledJobs().stream()
                .filter(trigger -> description.equals(trigger.getMethodDescription()))
                .toList();
        boolean onlyCron = Arrays.stream(method.getAnnotationsByType(Scheduled.class))
                .allMatch(scheduled -> scheduled.every().isEmpty());
        return onlyCron ? cronTick(id, triggers) : intervalTick(id, triggers);
    }

    private static boolean isCalledByScheduler(Stream<StackFrame> stack, Method method) {
        StackFrame called = null;
        for (Iterator<StackFrame> frames = stack.iterator(); frames.hasNext(); ) {
            StackFrame frame = frames.next();
            if (frame.getClassName().contains(INVOKER)) {
                return called != null
                        && called.getMethodName().equals(method.getName())
                        && called.getClassName()
                                .startsWith(method.getDeclaringClass().getName());
            }
            called = frame;
        }
        return false;
    }

    private static Optional<Tick> cronTick(String id, List<Trigger> triggers) {
        Instant now = Instant.now();
        // The time of a paused trigger is in the past, so future times come first.
        return triggers.stream()
                .map(Trigger::getNextFireTime)
                .filter(Objects::nonNull)
                .min(Comparator.comparing(now::isAfter).thenComparing(Comparator.naturalOrder()))
                // The last tick of a schedule has no following time.
                .or(() -> triggers.stream().findAny().map(ended -> Instant.EPOCH))
                .map(following -> Tick.ofCron(id, now, following));
    }

    private static Optional<Tick> intervalTick(String id, List<Trigger> triggers) {
        return triggers.stream()
                .flatMap(trigger -> period(trigger).stream())
                .min(Comparator.naturalOrder())
                .map(period -> Tick.ofFixedRate(id, period));
    }

    private static Optional<Duration> period(Trigger trigger) {
        Instant previous = trigger.getPreviousFireTime();
        Instant next = trigger.getNextFireTime();
        return previous == null || next == null ? Optional.empty() : Optional.of(Duration.between(previous, next));
    }
}
