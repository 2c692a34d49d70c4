package io.redtier.runtime.cache.handle;

import static java.util.Objects.requireNonNull;

import io.redtier.runtime.CacheLoader;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.Lookup.Source;
import io.redtier.runtime.RedisUnavailableException;
import io.redtier.runtime.cache.CacheMeters.Event;
import io.redtier.runtime.cache.CacheSnapshot;
import io.redtier.runtime.cache.CacheStore;
import io.redtier.runtime.cache.fill.Refresher;
import io.redtier.runtime.cache.format.EntryMetadata;
import io.redtier.runtime.cache.format.HashFields;
import io.redtier.runtime.cache.format.TaggedFormat;
import io.redtier.runtime.cache.format.ValueCodec;
import io.redtier.runtime.cache.format.ValueCodec.Decoded;
import io.redtier.runtime.document.CacheEntry.ReadFrom;
import io.redtier.runtime.redis.EntryReads;
import io.redtier.runtime.redis.script.ScriptValues;
import io.redtier.runtime.tag.TagLogs;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads one field of a value that is stored as a Redis Hash.
 *
 * @param snapshot  the cache
 * @param codec     reads fields
 * @param refresher refreshes values that are about to expire
 */
record FieldRead<T>(CacheSnapshot<T> snapshot, ValueCodec<T> codec, Refresher refresher) {
    private static final Logger LOG = LoggerFactory.getLogger(FieldRead.class);

    /** Reads the field; null if the whole value must be read instead. */
    <F> @Nullable Lookup<F> read(String key, String field, Class<F> type, CacheLoader<? extends T> loader) {
        byte[] name = ScriptValues.bytes(field);
        CacheStore store = snapshot.store(key);
        List<byte[]> parts;
        Decoded<byte[]> head;
        CompletableFuture<Void> tags = snapshot.tagging().refresh();
        snapshot.generations().latest();
        try {
            parts = readChecked(store, name);
            TagLogs.await(tags);
            byte[] stored = HashFields.field(parts, HashFields.METADATA);
            head = stored == null || !EntryMetadata.isAtStartOf(stored) ? null : TaggedFormat.split(stored);
        } catch (RedisUnavailableException | IOException e) {
            LOG.debug("cache \"{}\" could not read a field", snapshot.name(), e);
            return null;
        }
        if (head == null || !snapshot.accepts(store, head.metadata()) || snapshot.isStale(head.metadata())) {
            return null;
        }
        snapshot.hotKeys().read(key);
        snapshot.tap().read(key);
        EntryMetadata metadata = head.metadata();
        if (HashFields.isAbsent(requireNonNull(head.value()))) {
            snapshot.meters().count(Event.NEGATIVE_HIT);
            return new Lookup<>(null, Source.NEGATIVE_HIT);
        }
        refresher.refreshIfDue(snapshot, key, metadata, loader);
        snapshot.meters().count(Event.HIT);
        try {
            return new Lookup<>(codec.decodeField(HashFields.field(parts, name), type), Source.HIT);
        } catch (IOException e) {
            throw unreadable(snapshot.name(), field, e);
        }
    }

    /** Reads the field together with the label. Reads the whole Hash if the label's field is unknown, or lacks the label. */
    private List<byte[]> readChecked(CacheStore store, byte[] name) throws IOException {
        ReadFrom from = snapshot.policy().readFrom();
        if (!codec.checksLabel()) {
            return EntryReads.readFields(snapshot.redis(), from, store.valueKey(), HashFields.METADATA, name);
        }
        byte[] labeled = codec.labeledField();
        if (labeled != null) {
            List<byte[]> some =
                    EntryReads.readFields(snapshot.redis(), from, store.valueKey(), HashFields.METADATA, name, labeled);
            if (some.isEmpty() || isAbsence(some) || codec.hasLabel(some)) {
                return some;
            }
        }
        List<byte[]> all = EntryReads.read(snapshot.redis(), from, store.valueKey(), true);
        if (!all.isEmpty() && !isAbsence(all)) {
            codec.checkLabel(all);
        }
        return all;
    }

    private static boolean isAbsence(List<byte[]> parts) throws IOException {
        byte[] head = HashFields.field(parts, HashFields.METADATA);
        return head != null
                && HashFields.isAbsent(requireNonNull(TaggedFormat.split(head).value()));
    }

    static IllegalArgumentException unreadable(String cache, String field, IOException e) {
        return new IllegalArgumentException(
                "field \"" + field + "\" of cache \"" + cache + "\" cannot be read as the requested type: "
                        + e.getMessage(),
                e);
    }
}
