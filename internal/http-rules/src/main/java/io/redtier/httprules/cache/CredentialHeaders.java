package io.redtier.httprules.cache;

import io.netty.handler.codec.DefaultHeaders;
import io.netty.handler.codec.UnsupportedValueConverter;
import io.netty.util.AsciiString;
import io.redtier.runtime.document.HttpCaching;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import io.vertx.core.MultiMap;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the headers that may identify the sender of a request, for one cache. Built once per policy document, so that a
 * request takes one pass over its headers. Immutable.
 */
public final class CredentialHeaders {
    private static final int BUCKETS = 128;

    private enum Kind {
        NEUTRAL,
        IDENTITY,
        SECRET,
        AUTHORIZATION,
        UNKNOWN
    }

    /** Netty's map ignores the case of names without copying them. */
    private static final class Kinds extends DefaultHeaders<CharSequence, Kind, Kinds> {
        Kinds() {
            super(AsciiString.CASE_INSENSITIVE_HASHER, UnsupportedValueConverter.instance(), name -> {}, BUCKETS);
        }
    }

    private final Kinds kinds = new Kinds();
    private final String fingerprint;

    /** @param limits those of the workload, which name its tokens and secrets */
    public CredentialHeaders(HttpCaching cache, Collection<LimitEntry> limits) {
        // A later line overrides an earlier one.
        Map<String, Kind> all = new TreeMap<>();
        put(all, NeutralHeaders.ALL, Kind.NEUTRAL);
        put(all, cache.neutralHeaders(), Kind.NEUTRAL);
        put(all, List.of("cookie"), Kind.IDENTITY);
        put(all, cache.identityHeaders(), Kind.IDENTITY);
        put(all, secrets(limits), Kind.SECRET);
        put(all, List.of("authorization"), Kind.AUTHORIZATION);
        this.fingerprint = cache.cacheModeOrDefault() + " " + all;
        put(all, cache.vary(), Kind.NEUTRAL);
        all.forEach(kinds::add);
    }

    private static void put(Map<String, Kind> kinds, Collection<String> names, Kind kind) {
        names.forEach(name -> kinds.put(name.toLowerCase(Locale.ROOT), kind));
    }

    /** Returns the headers that limits declare as a token or as a secret key part, in lower case. */
    private static Set<String> secrets(Collection<LimitEntry> limits) {
        Set<String> names = new TreeSet<>();
        for (LimitEntry limit : limits) {
            if (limit.jwt() != null) {
                names.add(limit.jwt().header().toLowerCase(Locale.ROOT));
            }
            for (KeyPart part : limit.key()) {
                if (part.secret() && part.from() == KeyPart.Source.Header) {
                    names.add(part.name().toLowerCase(Locale.ROOT));
                }
            }
        }
        // A policy marks an address as secret to keep it out of Redis. Behind a proxy, every request has one.
        NeutralHeaders.CLIENT_ADDRESSES.forEach(names::remove);
        return names;
    }

    /**
     * Returns a string that differs for each cache mode and each classification of headers. Cache keys depend on it, because
     * a response that was stored under other rules may belong to one user.
     */
    public String fingerprint() {
        return fingerprint;
    }

    /** Returns the credentials among the headers of a request. */
    public Credentials find(MultiMap headers) {
        Map<String, Kind> found = null;
        for (Map.Entry<String, String> header : headers) {
            Kind kind = kinds.get(header.getKey(), Kind.UNKNOWN);
            if (kind != Kind.NEUTRAL) {
                found = found == null ? new TreeMap<>() : found;
                found.put(header.getKey().toLowerCase(Locale.ROOT), kind);
            }
        }
        return found == null
                ? Credentials.NONE
                : new Credentials(
                        found.containsValue(Kind.AUTHORIZATION),
                        names(found, Kind.SECRET),
                        names(found, Kind.IDENTITY),
                        names(found, Kind.UNKNOWN));
    }

    private static List<String> names(Map<String, Kind> found, Kind kind) {
        return found.containsValue(kind)
                ? found.keySet().stream()
                        .filter(name -> found.get(name) == kind)
                        .toList()
                : List.of();
    }
}
