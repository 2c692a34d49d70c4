package io.redtier.runtime.cache.fill;

import io.redtier.runtime.CacheLoader;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.cache.fill.Miss.Next;
import io.redtier.runtime.load.Load;
import io.redtier.runtime.load.Outcome;
import io.redtier.runtime.load.Turn;
import java.util.function.Function;

/** Carries out the turns of a {@link Miss} in the caller's thread. */
public final class BlockingLoads {

    private BlockingLoads() {}

    /** Blocks until the caller has a value. */
    public static <T> Lookup<T> load(Miss<T> miss, Next<T> first, CacheLoader<? extends T> loader) {
        return await(miss, first, found -> found, load -> run(miss.begin(load, KeyFill.Runner.LIBRARY), loader));
    }

    /**
     * Blocks until the caller has a value or is to load it.
     *
     * @param onLoad must call {@link Miss#begin}
     */
    static <T, R> R await(Miss<T> miss, Next<T> first, Function<Lookup<T>, R> onValue, Function<Load, R> onLoad) {
        try {
            Next<T> next = first;
            while (!(next instanceof Next.Done<T>)) {
                if (!(next instanceof Next.Wait<T> wait)) {
                    next = miss.read();
                    continue;
                }
                boolean waited = !wait.turn().isDone();
                next = waited ? miss.leaveUnlessPermitted(wait) : null;
                if (next != null) {
                    continue;
                }
                Turn turn = miss.await(wait);
                if (turn instanceof Load load) {
                    Lookup<T> found = waited && miss.renews()
                            ? miss.renewed(load, () -> miss.nextAttempt().tryAcquire())
                            : null;
                    return found == null ? onLoad.apply(load) : onValue.apply(found);
                }
                next = turn instanceof Turn.Ask ask ? miss.ask(ask) : miss.after(turn);
            }
            return onValue.apply(((Next.Done<T>) next).result());
        } catch (RuntimeException e) {
            Lookup<T> last = miss.servesStaleAfter(e) ? miss.stale().read() : null;
            if (last == null) {
                throw e;
            }
            return onValue.apply(last);
        } finally {
            miss.leave().send();
        }
    }

    /** Calls the loader, and finishes the fill. */
    static <T> Lookup<T> run(KeyFill<T> fill, CacheLoader<? extends T> loader) {
        String key = fill.entry().key();
        if (fill.reloads()) {
            fill.load().runsFor(key, true);
        }
        try {
            T value = fill.load()
                    .call(() -> LoaderCalls.load(fill.entry().origin().cache(), key, loader));
            fill.finish(new Outcome.Value<>(value));
            return fill.lookup(value);
        } catch (Throwable e) {
            fill.finish(new Outcome.Failed<>(e));
            throw e;
        }
    }
}
