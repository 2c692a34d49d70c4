package io.redtier.runtime.cache;

import static io.redtier.runtime.redis.script.ScriptValues.bytes;
import static io.redtier.runtime.redis.script.ScriptValues.isOne;

import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.format.EntryMetadata;
import io.redtier.runtime.cache.format.TaggedFormat;
import io.redtier.runtime.contract.KeySchema;
import io.redtier.runtime.redis.AsyncCalls;
import io.redtier.runtime.redis.EntryWrites;
import io.redtier.runtime.redis.PipelinedCalls;
import io.redtier.runtime.redis.RedisConnection;
import io.redtier.runtime.redis.RedisConnection.Repeat;
import io.redtier.runtime.redis.ScriptBatch;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptCall;
import io.redtier.runtime.tag.TagLog;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * Reads and writes one cache entry in Redis: the value, and the lease to load it. Each method is one round trip.
 *
 * @param redis    the connection
 * @param orphans  releases the leases that failed calls leave
 * @param hash     whether the value is a Hash; else it is a String
 * @param valueKey key of the value
 * @param channel  where invalidations are published; empty: nowhere
 * @param message  invalidates this entry
 * @param tagLog   null if the cache has no tags
 * @param outdated whether an invalidation was pending before the entry was read, so that its value counts as absent
 * @param staleHead the first bytes of the stale value that the caller reloads; null if there is none
 */
public record CacheStore(
        RedisConnection redis,
        OrphanedLeases orphans,
        boolean hash,
        String valueKey,
        String channel,
        String message,
        TagLog tagLog,
        boolean outdated,
        byte[] staleHead) {
    public static final Script LEASE = Script.load("cache_lease");
    public static final Script STORE = Script.load("memory", "cache_room", "cache_store");
    public static final Script INVALIDATE = Script.load("cache_invalidate");
    public static final Script RELEASE = Script.load("compare_and_delete");
    static final Script EXPLAIN = Script.load("cache_explain");
    /** Enough of a String to tell a cached absence: metadata, JSON null, and whether more follows. */
    private static final long HEAD_LENGTH = EntryMetadata.LENGTH + 5;

    public static final Script REFRESH = Script.load("cache_refresh");
    public static final Script JOIN = Script.load("cache_join");
    public static final Script SIZE = Script.load("cache_size");
    private static final Script HOLD = Script.load("cache_hold");
    static final Script WRITTEN = Script.load("memory", "cache_room", "cache_written");
    private static final Script UNBLOCK = Script.load("cache_unblock");
    private static final Script RENEW = Script.load("compare_and_expire");
    private static final String NOBODY = "";

    /** Returns this entry for a caller that needs the lease to replace a stale value. */
    public CacheStore reloading(List<byte[]> stale) {
        byte[] head = stale.get(TaggedFormat.headIndex(stale));
        return new CacheStore(
                redis,
                orphans,
                hash,
                valueKey,
                channel,
                message,
                tagLog,
                outdated,
                Arrays.copyOf(head, Math.min(head.length, EntryMetadata.LENGTH)));
    }

    public boolean reloads() {
        return staleHead != null;
    }

    private byte[] typeAndStaleHead() {
        byte[] type = bytes(hash ? "h" : "s");
        return reloads()
                ? ByteBuffer.allocate(1 + staleHead.length)
                        .put(type)
                        .put(staleHead)
                        .array()
                : type;
    }

    /** @param generation values of an earlier one count as absent */
    public LeaseReply takeLease(String owner, Duration lease, boolean exclusive, long generation, long longest) {
        return LeaseReply.of(eval(LEASE, leaseCall(owner, lease, exclusive, generation, longest)));
    }

    /** @param longest a value that is longer is not given */
    public ScriptBatch.Call leaseCall(String owner, Duration lease, boolean exclusive, long generation, long longest) {
        List<byte[]> arguments = new ArrayList<>(List.of(
                bytes(owner),
                bytes(lease.toMillis()),
                bytes(exclusive || reloads() ? "1" : "0"),
                typeAndStaleHead(),
                bytes(outdated ? Long.MAX_VALUE : generation),
                bytes(longest)));
        if (tagLog != null) {
            arguments.add(bytes(tagLog.acceptedFrom(valueKey)));
        }
        return new ScriptBatch.Call(keys(), arguments);
    }

    /**
     * Takes the lease for a refresh, if the value has at most {@code leftMillis} to live and nobody else refreshes it.
     */
    public boolean takeLeaseToRefresh(String owner, Duration lease, long leftMillis) {
        return isOne(eval(REFRESH, refreshCall(owner, lease, leftMillis)));
    }

    public ScriptBatch.Call refreshCall(String owner, Duration lease, long leftMillis) {
        return call(bytes(owner), bytes(lease.toMillis()), bytes(leftMillis));
    }

    /** Takes a lease that excludes nobody, or joins that of another load. Returns its owner; empty while the origin is written. */
    public byte[] joinLease(String owner, Duration lease) {
        return (byte[]) eval(JOIN, joinCall(owner, lease));
    }

    public ScriptBatch.Call joinCall(String owner, Duration lease) {
        return call(bytes(owner), bytes(lease.toMillis()));
    }

    /** Deletes the value, since the load found nothing to store, if the lease is still held. */
    public boolean removeUnderLease(String owner) {
        return isOne(eval(STORE, removeCall(owner)));
    }

    public ScriptBatch.Call removeCall(String owner) {
        // A stale value must also be removed by a load that has outlasted its lease.
        return withoutValue(reloads() ? NOBODY : owner);
    }

    /** Returns a put for a batch of Strings. */
    EntryWrites.Entry entry(byte[] value, Duration ttl) {
        return new EntryWrites.Entry(valueKey, leaseKey(), value, ttl.toMillis(), channel, message);
    }

    private ScriptBatch.Call withoutValue(String owner) {
        return call(bytes(owner), bytes(0), bytes(channel), bytes(message), bytes(""));
    }

    List<String> keys() {
        return List.of(valueKey, leaseKey());
    }

    private String leaseKey() {
        return KeySchema.leaseKey(valueKey);
    }

    public ScriptCall renewCall(String owner, Duration lease) {
        return new ScriptCall(RENEW, List.of(leaseKey()), List.of(bytes(owner), bytes(lease.toMillis())), null);
    }

    public void releaseLease(String owner) {
        eval(RELEASE, releaseCall(owner));
    }

    /** Releases a load's lease in the background, as soon as Redis is available. */
    public void releaseLater(String owner) {
        // A shared lease makes nobody wait, and other loads may still store under it.
        if (!owner.equals(NOBODY) && !isShared(owner)) {
            releaseLater(RELEASE, bytes(owner));
        }
    }

    public static boolean isShared(String owner) {
        return owner.startsWith("ls");
    }

    private void releaseLater(Script script, byte[] owner) {
        orphans.add(redis, new ScriptCall(script, List.of(leaseKey()), List.of(owner), null));
    }

    /** Handles the failure of a call that takes or ends a lease. The first argument of such a script is the owner. */
    public void failed(Script script, ScriptBatch.Call call, Throwable failure) {
        // Without a cause, calls were suspended and nothing was sent.
        boolean mayBeGranted = (script.equals(LEASE) || script.equals(REFRESH)) && failure.getCause() != null;
        if ((mayBeGranted && orphans.hasRoomForUnconfirmed()) || script.equals(STORE) || script.equals(RELEASE)) {
            releaseLater(new String(call.args().get(0), StandardCharsets.UTF_8));
        } else if (script.equals(WRITTEN)) {
            releaseLater(UNBLOCK, call.args().get(0));
        }
    }

    public ScriptBatch.Call releaseCall(String owner) {
        return new ScriptBatch.Call(List.of(leaseKey()), List.of(bytes(owner)));
    }

    /** As {@link #invalidate}, and waits through a switchover. */
    public void invalidatePatiently() {
        ScriptBatch.Call call = invalidateCall();
        redis.eval(INVALIDATE, call.keys(), call.args(), Repeat.PATIENT);
    }

    public void invalidate() {
        eval(INVALIDATE, invalidateCall());
    }

    public ScriptBatch.Call invalidateCall() {
        return EntryDeletion.invalidateCall(List.of(valueKey), channel, List.of(message));
    }

    /**
     * The state of the entry in Redis.
     *
     * @param ttlMillis   how long the value lives on; -1: for ever; -2: it is not there
     * @param leaseMillis the same of the lease
     * @param head        what the value starts with
     */
    public record EntryInfo(long ttlMillis, long leaseMillis, byte[] head) {}

    public EntryInfo explain() {
        // Tags are at the end of a value.
        List<?> reply = (List<?>) eval(EXPLAIN, tagLog == null ? explainCall() : call(bytes(Integer.MAX_VALUE)));
        return new EntryInfo((Long) reply.get(0), (Long) reply.get(1), (byte[]) reply.get(2));
    }

    /** Returns in how many bytes the value is stored; 0 if there is none. */
    public long size() {
        return hash
                ? (Long) redis.eval(SIZE, List.of(valueKey), List.of(), Repeat.READ)
                : PipelinedCalls.length(redis, valueKey);
    }

    /** As {@link #size()}, without blocking. */
    public CompletableFuture<Long> size(AsyncCalls calls) {
        return calls.eval(redis, new ScriptCall(SIZE, List.of(valueKey), List.of(), null), Repeat.READ)
                .thenApply(Long.class::cast);
    }

    public ScriptBatch.Call sizeCall() {
        return new ScriptBatch.Call(List.of(valueKey), List.of());
    }

    ScriptBatch.Call explainCall() {
        return call(bytes(HEAD_LENGTH));
    }

    /**
     * Returns the call that deletes the value and blocks loads while its origin is written.
     *
     * @param goesOn whether this has begun before: the value is removed only if others could have stored one since
     * @param needsRoom whether a full Redis rejects the call, and keeps the value
     */
    public ScriptCall blockLoadsCall(String writer, Duration lease, boolean goesOn, boolean needsRoom) {
        List<byte[]> arguments = List.of(
                bytes(writer),
                bytes(lease.toMillis()),
                bytes(goesOn ? 1 : 0),
                bytes(channel),
                bytes(message),
                bytes(needsRoom ? 1 : 0));
        return new ScriptCall(HOLD, keys(), arguments, null);
    }

    /** Allows loads again, and caches nothing. */
    public void unblockLoads(String writer) {
        eval(WRITTEN, withoutValue(writer));
    }

    private ScriptBatch.Call call(byte[]... arguments) {
        return new ScriptBatch.Call(keys(), List.of(arguments));
    }

    /** Calls a script for a caller that holds no thread. */
    public CompletableFuture<Object> eval(AsyncCalls calls, Script script, ScriptBatch.Call call) {
        CompletableFuture<Object> reply =
                calls.eval(redis, new ScriptCall(script, call.keys(), call.args(), null), Repeat.SAFE);
        Future<?> unused = reply.exceptionally(failure -> {
            failed(script, call, failure);
            return null;
        });
        return reply;
    }

    public Object eval(Script script, ScriptBatch.Call call) {
        try {
            return redis.eval(script, call.keys(), call.args(), Repeat.SAFE);
        } catch (RedisUnavailableException e) {
            failed(script, call, e);
            throw e;
        }
    }
}
