package io.redtier.httprules.cache;

import io.vertx.core.MultiMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the credentials of requests for one cache. Built once per policy document, so that a request takes one pass over
 * its headers, however many names are known. Immutable.
 */
public final class CredentialHeaders {
    private static final int BUCKETS = 32;

    private enum Kind {
        AUTHORIZATION,
        SECRET,
        IDENTITY,
        IDENTITY_PREFIX
    }

    private record Known(String name, Kind kind) {
        boolean matches(String header) {
            return (header.length() == name.length() || kind == Kind.IDENTITY_PREFIX)
                    && header.regionMatches(true, 0, name, 0, name.length());
        }
    }

    private final Known[][] buckets = new Known[BUCKETS][];
    private final List<String> vary;
    private final String fingerprint;

    /**
     * @param secrets see {@link IdentityHeaders#secrets}
     * @param listed  the cache's {@code identityHeaders}
     * @param vary    names of the headers that are part of every key
     */
    public CredentialHeaders(Collection<String> secrets, List<String> listed, List<String> vary) {
        SortedSet<String> identities = new TreeSet<>(IdentityHeaders.COMMON);
        listed.forEach(name -> identities.add(name.toLowerCase(Locale.ROOT)));
        identities.remove("authorization");
        List<Known> all = new ArrayList<>(List.of(new Known("authorization", Kind.AUTHORIZATION)));
        new TreeSet<>(secrets).forEach(name -> all.add(new Known(name, Kind.SECRET)));
        identities.forEach(name -> all.add(new Known(name, Kind.IDENTITY)));
        IdentityHeaders.COMMON_PREFIXES.forEach(name -> all.add(new Known(name, Kind.IDENTITY_PREFIX)));
        for (int i = 0; i < BUCKETS; i++) {
            int bucket = i;
            buckets[i] =
                    all.stream().filter(known -> bucket(known.name) == bucket).toArray(Known[]::new);
        }
        this.vary = vary.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
        this.fingerprint = new TreeSet<>(secrets) + " " + identities + " " + IdentityHeaders.COMMON_PREFIXES;
    }

    /** Many names begin with "x-", so the third character selects the bucket. Its lowest bits do not depend on case. */
    private static int bucket(String name) {
        return name.charAt(Math.min(2, name.length() - 1)) % BUCKETS;
    }

    /**
     * Returns a string that differs for each set of known headers. Cache keys depend on it, because a response that was
     * stored while a header was unknown may belong to one user.
     */
    public String fingerprint() {
        return fingerprint;
    }

    /** Returns the credentials among the headers of a request. */
    public Credentials find(MultiMap headers) {
        Found found = null;
        for (Map.Entry<String, String> header : headers) {
            String name = header.getKey();
            if (name.isEmpty()) {
                continue;
            }
            for (Known known : buckets[bucket(name)]) {
                if (known.matches(name)) {
                    found = found == null ? new Found() : found;
                    found.add(
                            known.kind,
                            known.kind == Kind.IDENTITY_PREFIX ? name.toLowerCase(Locale.ROOT) : known.name);
                }
            }
        }
        return found == null ? Credentials.NONE : found.credentials();
    }

    private final class Found {
        private final SortedSet<String> secrets = new TreeSet<>();
        private final SortedSet<String> others = new TreeSet<>();
        private boolean authorized;

        void add(Kind kind, String name) {
            if (vary.contains(name)) {
                return;
            }
            switch (kind) {
                case AUTHORIZATION -> authorized = true;
                case SECRET -> secrets.add(name);
                case IDENTITY, IDENTITY_PREFIX -> others.add(name);
            }
        }

        Credentials credentials() {
            return new Credentials(authorized, List.copyOf(secrets), List.copyOf(others));
        }
    }
}
