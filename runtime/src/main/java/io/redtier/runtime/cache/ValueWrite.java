package io.redtier.runtime.cache;

import static io.redtier.runtime.redis.script.ScriptValues.bytes;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.format.EncodedEntry;
import io.redtier.runtime.invalidation.VersionMarker;
import io.redtier.runtime.invalidation.VersionMarker.Role;
import io.redtier.runtime.redis.AsyncCalls;
import io.redtier.runtime.redis.EntryWrites;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.ScriptBatch;
import io.redtier.runtime.redis.cluster.StoreAllowance;
import io.redtier.runtime.redis.cluster.StoreAllowance.Action;
import io.redtier.runtime.redis.script.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One call that stores a value if Redis has room for it. Every cached value is written through this class. */
public final class ValueWrite {
    /** What Redis needs for a key, a String or a part of a Hash, besides its bytes. */
    private static final long OVERHEAD = 64;

    private static final long AT_MAXMEMORY = 3;

    private static final Script CREATE = Script.load("memory", "cache_room", "cache_version");
    private static final StoreAllowance.Ticket EXEMPT = new StoreAllowance.Ticket(Action.STORE, 0);

    private final CacheSnapshot<?> cache;
    private final CacheStore store;
    private final Kind kind;
    private final String owner;
    private final EncodedEntry<?> encoded;
    private final StoreAllowance allowance;
    private final StoreAllowance.Ticket ticket;
    private final int reservePercent;
    private volatile boolean atMaxmemory;

    public enum Kind {
        /** May be the only copy of its value. Also removes the previous value from all near caches. */
        PUT,
        /** A put of a load's result, under another key than that of its lease. */
        LOADED_PUT,
        LOAD,
        /** A refusal keeps the previous value, which is still valid. */
        REFRESH,
        /** Ends the lease of a writer of the origin. */
        WRITE_THROUGH,
        /** Stores a marker unless there is one. The owner is the generation of the cache. */
        IF_ABSENT
    }

    public enum Outcome {
        STORED,
        /** Another call has come first. */
        LEASE_LOST,
        NO_MEMORY
    }

    /** @param owner of the lease; empty to store regardless of leases */
    public ValueWrite(CacheSnapshot<?> cache, CacheStore store, Kind kind, String owner, EncodedEntry<?> encoded) {
        this.cache = cache;
        this.store = store;
        this.kind = kind;
        this.owner = owner;
        this.encoded = encoded;
        this.reservePercent = kind == Kind.PUT && !cache.hasChosenReserve() ? 0 : cache.reservePercent();
        this.allowance =
                invalidates() || reservePercent == 0 ? null : store.redis().allowance(store.valueKey());
        this.ticket = allowance == null ? EXEMPT : allowance.take(size(), System.nanoTime());
        if (kind == Kind.PUT && !invalidates()) {
            cache.meters().put();
        }
    }

    /** Returns the write of an explicit put. */
    public static ValueWrite put(CacheSnapshot<?> cache, String key, EncodedEntry<?> encoded) {
        return new ValueWrite(cache, cache.store(key), Kind.PUT, "", encoded);
    }

    /** Returns whether a call has failed because Redis is at {@code maxmemory}. */
    public static boolean isOutOfMemory(RedisUnavailableException failure) {
        return failure.getCause() != null
                && String.valueOf(failure.getCause().getMessage()).contains("OOM command");
    }

    private Role role() {
        return VersionMarker.roleOf(encoded.value().value());
    }

    private boolean invalidates() {
        return role() == Role.OPTIONAL;
    }

    private long size() {
        long size = OVERHEAD + store.valueKey().length();
        for (byte[] part : encoded.parts()) {
            size += OVERHEAD + part.length;
        }
        return size;
    }

    public boolean checksReserve() {
        return ticket.action() == Action.CHECK;
    }

    /** Returns this write as plain commands; null if it needs the script. */
    public EntryWrites.Entry plain() {
        return kind == Kind.PUT
                        && ticket.action() == Action.STORE
                        && !store.hash()
                        && !store.redis().hasSlots()
                ? store.entry(encoded.parts().get(0), encoded.ttl())
                : null;
    }

    public ScriptBatch.Call call() {
        List<byte[]> arguments = new ArrayList<>(5 + encoded.parts().size());
        arguments.add(bytes(owner));
        arguments.add(bytes(encoded.ttl().toMillis()));
        arguments.add(bytes(kind == Kind.LOAD || kind == Kind.REFRESH ? "" : store.channel()));
        arguments.add(bytes(store.message()));
        arguments.add(bytes(rule()));
        if (ticket.action() != Action.REFUSE || kind == Kind.PUT || store.reloads()) {
            arguments.addAll(encoded.parts());
        }
        return new ScriptBatch.Call(store.keys(), arguments);
    }

    /** See {@code cache_room.lua}. */
    private String rule() {
        if (invalidates()) {
            return "o" + cache.reservePercent();
        }
        if (cache.policy().holdsOnlyCopy()) {
            return "e";
        }
        String refusal =
                switch (kind) {
                    case PUT -> "p";
                    case REFRESH -> "k";
                    default -> store.reloads() ? "r" : "d";
                };
        return switch (ticket.action()) {
            case STORE -> refusal;
            case CHECK -> refusal + reservePercent;
            case REFUSE -> refusal + "x";
        };
    }

    private Script script() {
        return switch (kind) {
            case WRITE_THROUGH -> CacheStore.WRITTEN;
            case IF_ABSENT -> CREATE;
            default -> CacheStore.STORE;
        };
    }

    public Outcome run() {
        return outcome(store.eval(script(), call()));
    }

    public CompletableFuture<Outcome> run(AsyncCalls calls) {
        return store.eval(calls, script(), call()).thenApply(this::outcome);
    }

    /** Repeats a put that has not stored its value, and waits through a switchover. A refusal is not counted again. */
    Outcome repeatPatiently() {
        return read(store.redis().eval(script(), store.keys(), call().args(), Repeat.PATIENT));
    }

    /** Takes the reply to {@link #call}, and counts a refusal. */
    public Outcome outcome(Object reply) {
        Outcome outcome = read(reply);
        if (outcome == Outcome.NO_MEMORY && !invalidates()) {
            cache.meters().count(CacheMeters.Event.NO_MEMORY);
        }
        return outcome;
    }

    /** Returns whether a put was refused because Redis is at {@code maxmemory}, and not only at its reserve. */
    public boolean wasAtMaxmemory() {
        return atMaxmemory;
    }

    private Outcome read(Object reply) {
        if (reply instanceof List<?> checked) {
            allowance.checked(ticket, (Long) checked.get(1), System.nanoTime());
            return read(checked.get(0));
        }
        atMaxmemory = (Long) reply == AT_MAXMEMORY;
        return switch (Math.toIntExact((Long) reply)) {
            case 0 -> Outcome.LEASE_LOST;
            case 1 -> Outcome.STORED;
            default -> Outcome.NO_MEMORY;
        };
    }
}
