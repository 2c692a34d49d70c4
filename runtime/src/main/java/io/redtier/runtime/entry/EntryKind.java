package io.redtier.runtime.entry;

import io.micrometer.core.instrument.Meter;
import io.redtier.runtime.document.PolicyDocument;
import java.util.Locale;
import java.util.Set;

/** The kinds of entries in a policy document. */
enum EntryKind {
    CACHE,
    LIMIT,
    LOCK,
    QUEUE;

    private final String tag = name().toLowerCase(Locale.ROOT);

    Set<String> namesIn(PolicyDocument document) {
        return switch (this) {
            case CACHE -> document.caches().keySet();
            case LIMIT -> document.limits().keySet();
            case LOCK -> document.locks().keySet();
            case QUEUE -> document.queues().keySet();
        };
    }

    /** Returns whether a meter belongs to this entry alone. A filter that drops the tag merges the meters of all entries. */
    boolean owns(String entry, Meter.Id meter) {
        return entry.equals(meter.getTag(tag)) && meter.getName().contains("redtier." + tag + '.');
    }
}
