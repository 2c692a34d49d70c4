package io.redtier.runtime.cache.fill;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.format.EncodedEntry;
import io.redtier.runtime.invalidation.Target;
import io.redtier.runtime.redis.AsyncCalls;
import io.redtier.runtime.redis.ScriptBatch;
import io.redtier.runtime.redis.script.ScriptValues;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** What Redis gets at the end of a load. Each method gives whether a value was stored, and an outage fails neither. */
public sealed interface LeaseEnd {

    LeaseEnd NOTHING = new Nothing();

    boolean send();

    CompletableFuture<Boolean> send(AsyncCalls calls);

    record Nothing() implements LeaseEnd {
        @Override
        public boolean send() {
            return false;
        }

        @Override
        public CompletableFuture<Boolean> send(AsyncCalls calls) {
            return CompletableFuture.completedFuture(false);
        }
    }

    record Release(LeasedLoad<?> load) implements LeaseEnd {
        @Override
        public boolean send() {
            load.release();
            return false;
        }

        @Override
        public CompletableFuture<Boolean> send(AsyncCalls calls) {
            return load.store()
                    .eval(calls, CacheStore.RELEASE, load.store().releaseCall(load.owner()))
                    .handle((reply, failure) -> false);
        }
    }

    /** Deletes the previous value, because the origin no longer has it. */
    record Remove(LeasedLoad<?> load) implements LeaseEnd {
        @Override
        public boolean send() {
            LeasedLoad.uninterrupted(() -> {
                try {
                    removed(load.store().removeUnderLease(load.owner()));
                } catch (RedisUnavailableException e) {
                    failed(e);
                }
            });
            return false;
        }

        @Override
        public CompletableFuture<Boolean> send(AsyncCalls calls) {
            return load.store()
                    .eval(calls, CacheStore.STORE, load.store().removeCall(load.owner()))
                    .handle((reply, failure) -> failure == null ? removed(ScriptValues.isOne(reply)) : failed(failure));
        }

        /** As {@link #send()}, for loads of one cache in one round trip. */
        public static void sendAll(List<Remove> all) {
            List<ScriptBatch.Call> calls = all.stream()
                    .map(one -> one.load.store().removeCall(one.load.owner()))
                    .toList();
            LeasedLoad.uninterrupted(() -> {
                try {
                    List<Object> replies =
                            ScriptBatch.run(all.getFirst().load.snapshot().redis(), CacheStore.STORE, calls);
                    for (int i = 0; i < all.size(); i++) {
                        all.get(i).removed(ScriptValues.isOne(replies.get(i)));
                    }
                } catch (RedisUnavailableException e) {
                    for (int i = 0; i < all.size(); i++) {
                        all.get(i).load.store().failed(CacheStore.STORE, calls.get(i), e);
                        all.get(i).failed(e);
                    }
                }
            });
        }

        private boolean removed(boolean leaseHeld) {
            if (leaseHeld) {
                load.snapshot().invalidateNear(load.key());
            }
            return false;
        }

        private boolean failed(Throwable cause) {
            if (load.store().reloads()) {
                load.snapshot().pending().add(load.snapshot().policy(), Target.keys(List.of(load.key())), null);
            }
            load.notStored(cause);
            return false;
        }
    }

    record Store<T>(LeasedLoad<T> load, EncodedEntry<T> encoded) implements LeaseEnd {
        @Override
        public boolean send() {
            boolean stored = false;
            try {
                stored = load.stored(encoded, load.writeOf(encoded).run());
            } catch (RedisUnavailableException e) {
                load.notStored(e);
            }
            return stored || fallback().send();
        }

        @Override
        public CompletableFuture<Boolean> send(AsyncCalls calls) {
            return load.writeOf(encoded)
                    .run(calls)
                    .thenApply(outcome -> load.stored(encoded, outcome))
                    .exceptionally(failure -> {
                        load.notStored(failure);
                        return false;
                    })
                    .thenCompose(stored -> stored
                            ? CompletableFuture.completedFuture(true)
                            : fallback().send(calls));
        }

        private LeaseEnd fallback() {
            return load.removesStale(encoded) ? new Remove(load) : NOTHING;
        }
    }
}
