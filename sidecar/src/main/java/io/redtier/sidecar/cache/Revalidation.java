package io.redtier.sidecar.cache;

import io.redtier.httprules.cache.CacheControlParser;
import io.vertx.core.MultiMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** Revalidates stored responses with conditional requests (RFC 9111, section 4.3). Pure functions. */
public final class Revalidation {
    /** These describe the stored bytes. Frameworks put their defaults into a 304, which has no body to describe. */
    private static final Set<String> OF_THE_BODY = Set.of(
            "content-digest",
            "content-encoding",
            "content-language",
            "content-length",
            "content-md5",
            "content-range",
            "content-type",
            "digest",
            "etag",
            "repr-digest");

    private Revalidation() {}

    /**
     * Replaces the client's conditions, which the cache evaluates, by those of the stored response.
     *
     * @param headers of the request to the app
     * @param stored  null: the app is requestTime for the whole response
     */
    static void setConditions(MultiMap headers, CachedResponse stored) {
        headers.remove("If-None-Match");
        headers.remove("If-Modified-Since");
        if (stored == null) {
            return;
        }
        String etag = stored.header("ETag");
        String modified = stored.header("Last-Modified");
        if (etag != null) {
            headers.set("If-None-Match", etag);
        }
        if (modified != null) {
            headers.set("If-Modified-Since", modified);
        }
    }

    /**
     * The response to store.
     *
     * @param requestTime ms since 1970
     */
    public static CachedResponse response(
            int status,
            MultiMap headers,
            byte[] body,
            long requestTime,
            ResponseCacheControl cacheControl,
            String pathVersion) {
        return CachedResponse.of(
                status, headers, body, requestTime - age(headers), cacheControl, vary(headers), pathVersion);
    }

    /** Returns the headers of a stored response, updated by those of a 304 (section 3.2). */
    static MultiMap freshened(CachedResponse stored, MultiMap notModified) {
        MultiMap headers = stored.headerMap();
        headers.remove("Age");
        for (String name : notModified.names()) {
            if (!OF_THE_BODY.contains(name.toLowerCase(Locale.ROOT))) {
                headers.set(name, notModified.getAll(name));
            }
        }
        return headers;
    }

    /** The {@code Age} that other caches on the way have given it, ms. */
    static long age(MultiMap headers) {
        String age = headers.get("Age");
        // Of a list the first member counts, and what is no number is ignored (section 5.1).
        return age == null ? 0 : CacheControlParser.seconds(age.split(",", 2)[0].strip()) * 1000;
    }

    /** Returns the names of the request headers by which a response varies, in lower case and sorted. */
    static List<String> vary(MultiMap headers) {
        TreeSet<String> names = new TreeSet<>();
        for (String value : headers.getAll("Vary")) {
            for (String name : value.split(",", -1)) {
                if (!name.isBlank()) {
                    names.add(name.strip().toLowerCase(Locale.ROOT));
                }
            }
        }
        // Some apps compress on request without saying so.
        if (headers.getAll("Content-Encoding").stream()
                .anyMatch(coding -> !coding.strip().equalsIgnoreCase("identity"))) {
            names.add("accept-encoding");
        }
        return List.copyOf(names);
    }
}
