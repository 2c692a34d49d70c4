package io.redtier.operator.policy.queues;

import io.redtier.crds.policy.QueueStatus;
import io.redtier.crds.policy.WriteBehindStatus;
import io.redtier.operator.policy.publish.Backlogs;
import io.redtier.operator.policy.publish.QueueRedis;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Builds {@code status.queues} and {@code status.writeBehind}. They hold times instead of ages, so an idle queue changes nothing. Pure. */
final class BacklogStatuses {
    private BacklogStatuses() {}

    /** Returns null if there is no queue. {@code before} may be null. */
    static List<QueueStatus> queues(Backlogs backlogs, List<QueueStatus> before) {
        List<QueueStatus> all = new ArrayList<>();
        new TreeMap<>(backlogs.part().queues()).forEach((name, queue) -> {
            Backlogs.Jobs jobs = backlogs.queues().get(name);
            QueueStatus status = jobs == null
                    ? stale(find(before, QueueStatus::getName, name).orElseGet(QueueStatus::new))
                    : current(jobs);
            status.setName(name);
            if (queue.paused()) {
                status.setPaused(true);
            }
            all.add(status);
        });
        return all.isEmpty() ? null : all;
    }

    private static QueueStatus current(Backlogs.Jobs jobs) {
        QueueStatus status = new QueueStatus();
        status.setWaiting(jobs.waiting());
        status.setRunning(jobs.running());
        status.setDelayed(jobs.delayed());
        status.setDead(jobs.dead());
        status.setOldestDueTime(QueueRedis.time(jobs.sinceMillis()));
        status.setDeletedDeadLetters(jobs.deleted() == 0 ? null : jobs.deleted());
        status.setThrottled(jobs.throttled() ? true : null);
        return status;
    }

    private static QueueStatus stale(QueueStatus last) {
        QueueStatus status = new QueueStatus();
        status.setWaiting(last.getWaiting());
        status.setRunning(last.getRunning());
        status.setDelayed(last.getDelayed());
        status.setDead(last.getDead());
        status.setOldestDueTime(last.getOldestDueTime());
        status.setDeletedDeadLetters(last.getDeletedDeadLetters());
        status.setStale(true);
        return status;
    }

    /** Returns null if there is no write-behind cache. {@code before} may be null. */
    static List<WriteBehindStatus> writeBehind(Backlogs backlogs, List<WriteBehindStatus> before) {
        List<WriteBehindStatus> all = new ArrayList<>();
        for (String name : new TreeSet<>(backlogs.part().caches().keySet())) {
            Backlogs.Changes changes = backlogs.writeBehind().get(name);
            WriteBehindStatus status = new WriteBehindStatus();
            status.setName(name);
            if (changes == null) {
                WriteBehindStatus last =
                        find(before, WriteBehindStatus::getName, name).orElseGet(WriteBehindStatus::new);
                status.setPending(last.getPending());
                status.setDead(last.getDead());
                status.setOldestPendingTime(last.getOldestPendingTime());
                status.setStale(true);
            } else {
                status.setPending(changes.pending());
                status.setDead(changes.dead());
                status.setOldestPendingTime(QueueRedis.time(changes.sinceMillis()));
            }
            all.add(status);
        }
        return all.isEmpty() ? null : all;
    }

    /** Returns the queues whose count of deleted dead letters has risen. Either list may be null. */
    static List<String> overflowing(List<QueueStatus> before, List<QueueStatus> after) {
        return Stream.ofNullable(after)
                .flatMap(List::stream)
                .filter(queue -> queue.getDeletedDeadLetters() != null
                        && queue.getDeletedDeadLetters()
                                > find(before, QueueStatus::getName, queue.getName())
                                        .map(QueueStatus::getDeletedDeadLetters)
                                        .orElse(0L))
                .map(QueueStatus::getName)
                .toList();
    }

    private static <S> Optional<S> find(List<S> statuses, Function<S, String> nameOf, String name) {
        return Stream.ofNullable(statuses)
                .flatMap(List::stream)
                .filter(status -> name.equals(nameOf.apply(status)))
                .findFirst();
    }
}
