package io.redtier.runtime.load;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The state machine for the callers of one process that have missed one key. It decides who asks Redis for the lease, who
 * loads, and who gets which outcome:
 *
 * <ul>
 *   <li>One caller at a time asks Redis, on behalf of all.
 *   <li>One load runs at a time. It starts when a caller gets the lease, has waited for {@code maxWait}, expects nothing of
 *       Redis, or has seen a load end that stored nothing. Callers do not wait again for a lease that has outlasted
 *       {@code maxWait} and such a load. A caller that expects nothing of Redis does not wait for the requests of others.
 *   <li>A caller gets the outcome only of a load that started after its call began. After two such loads without a value, it
 *       gets their failure or loads alone.
 *   <li>A {@link Caller#bounded} loads alone after the first failure. {@link BoundedWaits} ends its wait.
 * </ul>
 *
 * <p>It has no clock, thread or I/O. {@link KeyLoads} reports each event, and then carries out what {@link #advance} returns.
 * Not thread-safe.
 */
final class MissState {

    /** What happens to a waiter. */
    sealed interface Effect {
        /** The wait is over. */
        record Answer(Waiter waiter, Turn turn) implements Effect {}

        record AskRedis(Waiter waiter) implements Effect {}

        /** The waiter is held up by the lease of another caller. */
        record Delay(Waiter waiter) implements Effect {}
    }

    /** How long a load, and a request to Redis, may hold up other callers, in nanoseconds; and whether a load can start now. */
    record Limits(long load, long ask, LoadGate.Room room) {}

    private final Set<Waiter> waiters = LinkedHashSet.newLinkedHashSet(1);

    // Subsets of the waiters, so that a caller joins thousands of others without a scan.
    private final NavigableSet<Waiter> polling = new TreeSet<>(Waiter.BY_DEADLINE);
    private final SequencedSet<Waiter> withoutRedis = new LinkedHashSet<>();
    private final SequencedSet<Waiter> nested = new LinkedHashSet<>();

    private final BoundedWaits bounded = new BoundedWaits();
    private LeasePolls polls = new LeasePolls();
    private List<Effect> effects = new ArrayList<>();

    /** The waiter that was last granted the lease. */
    private Waiter holder;

    /** The bulk read that will run the next load, as soon as it has a slot. */
    private Waiter reserver;

    private boolean reserverLeased;
    private boolean needsSlot;

    /** The latest load, until it ends or is overdue. */
    private RunningLoad running;

    void join(Waiter waiter) {
        Turn missed = waiter.caller().takeMissedTurn();
        if (missed != null) {
            effects.add(new Effect.Answer(waiter, missed));
            return;
        }
        waiters.add(waiter);
        bounded.add(waiter);
        if (waiter.nested()) {
            nested.add(waiter);
        }
        if (!waiter.polls()) {
            withoutRedis.add(waiter);
            return;
        }
        polling.add(waiter);
        polls.joined(waiter);
        if (running != null && running.leased) {
            effects.add(new Effect.Delay(waiter));
        }
    }

    /** @param forOthers what the waiter's request to Redis has shown, or null */
    void leave(Waiter waiter, Turn forOthers) {
        if (running != null && forOthers instanceof Turn.Unavailable && waiter.equals(polls.asker())) {
            waiters.stream().filter(polls::covers).forEach(other -> running.leftBy(other.caller()));
        }
        remove(waiter);
        if (waiter.equals(reserver)) {
            reserver = null;
        }
        if (waiter.equals(polls.asker())) {
            polls.finished(forOthers instanceof Turn.Found);
            answer(other -> polls.covers(other) ? forOthers : null);
        }
    }

    void replied(Waiter waiter, LeaseAnswer answer, long now) {
        if (waiter.equals(polls.asker())) {
            polls.replied(answer, running != null || holder != null || reserver != null, now);
        }
        if (waiters.contains(waiter)) {
            Waiter resumed = waiter;
            if (answer instanceof LeaseAnswer.Granted) {
                resumed = holder;
                holder = waiter;
            }
            if (resumed != null) {
                polling.add(resumed);
            }
        }
        if (!(answer instanceof LeaseAnswer.Denied)) {
            polling.forEach(other -> effects.add(new Effect.Delay(other)));
        }
    }

    /** Ends the wait of a bulk read that will load this key in any case. Other callers wait for it if no other load is near. */
    void reserve(Waiter waiter) {
        boolean free = running == null
                && reserver == null
                && (holder == null || holder.equals(waiter))
                && (polls.asker() == null || polls.asker().equals(waiter));
        if (!waiter.equals(reserver)) {
            leave(waiter, null);
        }
        if (free) {
            reserver = waiter;
            reserverLeased = false;
        }
    }

    boolean isReservedBy(Waiter waiter) {
        return waiter.equals(reserver);
    }

    /** Returns the waiter that gets the requested slot, or null. Only the result of the lease's holder can be stored. */
    Waiter slotGranted() {
        needsSlot = false;
        return Stream.of(Stream.ofNullable(holder), withoutRedis.stream(), waiters.stream())
                .flatMap(candidates -> candidates)
                .filter(waiter -> !waiter.bulk())
                .findFirst()
                .orElse(null);
    }

    /** All callers of a key take one place in the queue of the {@link LoadGate}. */
    void rejected(Turn rejection) {
        answer(waiter -> rejection);
    }

    /** Ends the wait of one caller, unless it has its answer. Other callers keep their place. */
    void dismiss(Waiter waiter, Turn rejection) {
        if (waiters.contains(waiter)) {
            remove(waiter);
            effects.add(new Effect.Answer(waiter, rejection));
        }
    }

    /** @param leader null for a refresh */
    void started(Object load, Waiter leader, long now) {
        boolean leased = leader != null && (leader.equals(holder) || (leader.equals(reserver) && reserverLeased));
        boolean timedOut = leader != null && now - leader.deadline() >= 0;
        running = new RunningLoad(
                load, now, leased, leader != null && !leader.polls(), timedOut ? polls.otherLoader() : null);
        reserver = null;
        if (leader != null) {
            remove(leader);
        }
    }

    /**
     * Reports that a load has ended or is overdue.
     *
     * @param outcome a {@link Turn.Shared} or {@link Turn.Failed}; {@link Turn#ALONE} if the result cannot be shared; or null
     */
    void ended(Object load, long startedAt, Turn outcome) {
        boolean latest = running != null && running.load.equals(load);
        // Redis may have a stale value for a caller that still awaits its answer, which is better than a failure.
        boolean skipsUnanswered = latest && running.withoutRedis && !(outcome instanceof Turn.Shared);
        answer(waiter -> skipsUnanswered && waiter.polls() && !polls.hasAnswered(waiter)
                ? null
                : waiter.caller().turnAfter(startedAt, outcome, latest));
        bounded.ended(load);
        polls.loadEnded(latest && running.leased && outcome instanceof Turn.Shared shared && !shared.cached());
        if (latest) {
            if (running.awaited != null && !(outcome instanceof Turn.Failed)) {
                polls.overtook(running.awaited);
            }
            running.ended(outcome);
            running = null;
        }
    }

    /** Reports that a load has not reached the origin, so that no caller has waited for it in vain. */
    void declined(Object load) {
        polls.loadEnded(false);
        if (running != null && running.load.equals(load)) {
            running = null;
        }
    }

    /** Takes the steps that are due, and returns the effects of these and of the events since the last call. */
    List<Effect> advance(long now, Limits limits) {
        if (running != null && !waiters.isEmpty() && now - running.startedAt >= limits.load()) {
            ended(running.load, running.startedAt, null);
        }
        if (running != null && bounded.giveUp(running, now, limits.room())) {
            declined(running.load);
        }
        if (polls.asker() != null && now - polls.askedAt() >= limits.ask()) {
            polls.replied(null, true, now);
        }
        Waiter leader = running == null ? leader(now) : null;
        if (leader != null && leader.bulk()) {
            reserver = leader;
            reserverLeased = leader.equals(holder);
            remove(leader);
            effects.add(new Effect.Answer(leader, Turn.ALONE));
            leader = null;
        }
        // A request keeps its place in the queue while a waiter polls.
        needsSlot = leader != null || (needsSlot && running == null && reserver == null && !waiters.isEmpty());
        boolean urgent = !needsSlot && release(bounded.overdue(now, limits.room()));
        if (needsPoll(now) && (urgent || polls.nextAt(now) == now)) {
            Waiter asker = needsSlot ? polling.pollLast() : polling.pollFirst();
            polls.ask(asker, now);
            effects.add(new Effect.AskRedis(asker));
        }
        if (!hasCallers()) {
            polls = polls.reset(now);
        }
        List<Effect> due = effects;
        effects = new ArrayList<>();
        return due;
    }

    /** Lets overdue waiters load alone. Returns whether any of them still needs an answer from Redis, which may have a value. */
    private boolean release(List<Waiter> overdue) {
        boolean unanswered = false;
        for (Waiter waiter : overdue) {
            if (waiter.polls() && (!polls.hasAnswered(waiter) || waiter.equals(polls.asker()))) {
                unanswered = true;
            } else {
                remove(waiter);
                effects.add(new Effect.Answer(waiter, Turn.ALONE));
            }
        }
        return unanswered;
    }

    /** Returns a waiter that has nothing to wait for but a slot, or null. */
    private Waiter leader(long now) {
        if (reserver != null) {
            // The bulk read may be waiting for the slot of this very loader.
            return nested.isEmpty() ? null : nested.getFirst();
        }
        if (holder != null) {
            return holder;
        }
        if (polls.asker() == null && !polling.isEmpty()) {
            Waiter first = polling.first();
            if (polls.hasAnswered(first) && (polls.isFutile() || now - first.deadline() >= 0)) {
                return first;
            }
        }
        return withoutRedis.isEmpty() ? null : withoutRedis.getFirst();
    }

    /** Every waiter gets one answer, and further ones until its deadline. */
    private boolean needsPoll(long now) {
        return polls.asker() == null
                && !polling.isEmpty()
                && (!polls.hasAnsweredAll() || now - polling.last().deadline() < 0);
    }

    /** Returns when {@link #advance} is due again if no event comes before. */
    OptionalLong nextAdvance(long now, Limits limits) {
        long wait = !hasCallers() && polls.hasOvertaken() ? polls.retentionEnd() - now : Long.MAX_VALUE;
        if (running != null && !waiters.isEmpty()) {
            wait = running.startedAt + limits.load() - now;
        }
        if (polls.asker() != null && !(polling.isEmpty() && withoutRedis.isEmpty())) {
            wait = Math.min(wait, polls.askedAt() + limits.ask() - now);
        }
        if (needsPoll(now)) {
            wait = Math.min(wait, polls.nextAt(now) - now);
        }
        if (!polling.isEmpty() && polling.first().deadline() - now > 0) {
            wait = Math.min(wait, polling.first().deadline() - now);
        }
        if (!isUncontended()) {
            wait = Math.min(wait, bounded.nanosToNext(now));
        }
        return wait == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(now + wait);
    }

    /** Returns whether the only caller waits just for its own request or slot, which {@code maxWait} does not end. */
    private boolean isUncontended() {
        return waiters.size() == 1 && !isLoading() && (holder != null || waiters.contains(polls.asker()));
    }

    /** @param turns gives null for a waiter that keeps waiting */
    private void answer(Function<Waiter, Turn> turns) {
        for (Waiter waiter : List.copyOf(waiters)) {
            Turn turn = turns.apply(waiter);
            if (turn != null) {
                remove(waiter);
                effects.add(new Effect.Answer(waiter, turn));
            }
        }
    }

    private void remove(Waiter waiter) {
        waiters.remove(waiter);
        polling.remove(waiter);
        withoutRedis.remove(waiter);
        nested.remove(waiter);
        bounded.remove(waiter);
        if (waiter.equals(holder)) {
            holder = null;
        }
    }

    boolean needsSlot() {
        return needsSlot;
    }

    /** Returns the waiters that can lend a slot. */
    Set<Waiter> nested() {
        return nested;
    }

    int waiting() {
        return waiters.size();
    }

    boolean needsOutcome() {
        return !waiters.isEmpty() || (running != null && running.callersMayReturn());
    }

    boolean isLoading() {
        return running != null || reserver != null;
    }

    private boolean hasCallers() {
        return !waiters.isEmpty() || isLoading();
    }

    boolean isIdle() {
        return !hasCallers() && !polls.hasOvertaken();
    }
}
