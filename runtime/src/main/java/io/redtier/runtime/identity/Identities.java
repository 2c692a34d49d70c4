package io.redtier.runtime.identity;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.identity.Verifiers.Shared;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;

/**
 * Finds the verified identity of requests, for the limits of the current policy document. No lookup waits for the
 * network. Thread-safe; must be closed.
 */
public final class Identities implements AutoCloseable {
    static final int MAX_TOKEN_LENGTH = 16 * 1024;

    private static final List<String> SCHEMES = List.of("Bearer", "DPoP");

    private final Supplier<PolicyDocument> documents;
    private final MeterRegistry meters;
    private final Clock clock;
    private final RemoteKeys.Intervals intervals;
    private final VerifiedTokens cache = new VerifiedTokens(VerifiedTokens.defaultBytes());
    private final AtomicReferenceArray<Counter> counters = new AtomicReferenceArray<>(TokenResult.values().length);

    private final KeyReadiness readiness = new KeyReadiness();
    private volatile Verifiers current = Verifiers.NONE;
    /** For requests that were in progress when the document changed. */
    private volatile Verifiers previous = Verifiers.NONE;

    /** The downloads for a document that is not in effect yet. Guarded by this. */
    private final Map<KeyDownload, RemoteKeys> prepared = new HashMap<>();

    private boolean closed;

    /** @param documents returns the current document, or null before the first */
    public Identities(Supplier<PolicyDocument> documents, MeterRegistry meters, Clock clock) {
        this(documents, meters, clock, RemoteKeys.Intervals.DEFAULT);
    }

    Identities(Supplier<PolicyDocument> documents, MeterRegistry meters, Clock clock, RemoteKeys.Intervals intervals) {
        this.documents = documents;
        this.meters = meters;
        this.clock = clock;
        this.intervals = intervals;
    }

    /** Starts downloading the keys that the current document needs, and stops downloading all others. */
    public synchronized void update() {
        PolicyDocument document = documents.get();
        if (closed || document == null || current.isFor(document)) {
            return;
        }
        Verifiers next = current.next(
                document,
                download -> Objects.requireNonNullElseGet(
                        prepared.remove(download), () -> new RemoteKeys(download, intervals)));
        if (current.byLimit().isEmpty() && !next.byLimit().isEmpty()) {
            Gauge.builder("redtier.limit.tokens.cached", cache, VerifiedTokens::size)
                    .register(meters);
        }
        readiness.documentLoaded(System.nanoTime());
        previous = current;
        current = next;
        previous.remote().forEach((download, keys) -> {
            if (!next.remote().containsKey(download)) {
                keys.close();
            }
        });
    }

    /**
     * Downloads the keys that a document adds, before the document takes effect. Waits until each first download has
     * succeeded or failed, but no longer than {@code timeout}.
     */
    public void prepare(PolicyDocument document, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            for (RemoteKeys keys : startDownloads(document)) {
                keys.awaitFirstAttempt(deadline);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized List<RemoteKeys> startDownloads(PolicyDocument document) {
        Set<KeyDownload> added = new HashSet<>(closed ? Set.of() : Verifiers.downloads(document));
        added.removeAll(current.remote().keySet());
        // A prepared document may never take effect.
        prepared.forEach((download, keys) -> {
            if (!added.contains(download)) {
                keys.close();
            }
        });
        prepared.keySet().retainAll(added);
        added.forEach(download -> prepared.computeIfAbsent(download, unused -> new RemoteKeys(download, intervals)));
        return List.copyOf(prepared.values());
    }

    /** Returns, by issuer, why the last attempt to load its keys failed. */
    public Map<String, String> keyErrors() {
        Map<String, String> errors = new TreeMap<>();
        current.byLimit().values().forEach(shared -> shared.verifier().addErrors(errors));
        return errors;
    }

    /** Returns whether a new instance should not be ready yet, because it would reject valid tokens. */
    public boolean isAwaitingKeys() {
        update();
        return readiness.isWaiting(current.lacksRequiredKeys(), System.nanoTime());
    }

    /** Returns the lookup for one request. */
    public Lookup of(PolicyDocument document, RequestAttributes request) {
        return new Lookup(document, request);
    }

    /** Finds the identity of one request, once for consecutive limits with equal token settings. Not thread-safe. */
    public final class Lookup {
        private final PolicyDocument document;
        private final RequestAttributes request;
        private long lastVerifier;
        private Identity last;
        /** Null until {@link #peek} is called. */
        private List<TokenResult> peeked;

        private Lookup(PolicyDocument document, RequestAttributes request) {
            this.document = document;
            this.request = request;
        }

        /** Returns the identity for a limit. May check a signature, so it must not be called on an event loop. */
        public Identity verify(String limit) {
            return find(limit, true);
        }

        /** Returns the identity for a limit, or null if the token has to be verified first. */
        public Identity cached(String limit) {
            return find(limit, false);
        }

        /** Does the same as {@link #cached}, but leaves the metrics to {@link #countPeeked}. */
        public Identity peek(String limit) {
            if (peeked == null) {
                peeked = new ArrayList<>(1);
            }
            return find(limit, false);
        }

        /** Counts the results of {@link #peek}, once it is certain that the request is not looked up again. */
        public void countPeeked() {
            if (peeked != null) {
                peeked.forEach(Identities.this::count);
            }
        }

        private Identity find(String limit, boolean mayVerify) {
            Shared shared = verifiers(document).byLimit().get(limit);
            if (shared == null) {
                return Identity.unverified(TokenResult.KEYS_UNAVAILABLE);
            }
            if (last == null || lastVerifier != shared.id()) {
                last = identity(shared, request, mayVerify);
                lastVerifier = shared.id();
                if (last != null && peeked != null) {
                    peeked.add(last.result());
                } else if (last != null) {
                    count(last.result());
                }
            }
            return last;
        }
    }

    private Verifiers verifiers(PolicyDocument document) {
        Verifiers known = current;
        if (known.isFor(document)) {
            return known;
        }
        update();
        known = previous;
        return known.isFor(document) ? known : current;
    }

    private Identity identity(Shared shared, RequestAttributes request, boolean mayVerify) {
        String header = request.header(shared.settings().header());
        Identity unverifiable =
                header.isEmpty() || header.length() > MAX_TOKEN_LENGTH ? unverifiable(token(header)) : null;
        if (unverifiable != null) {
            return unverifiable;
        }
        long now = clock.millis() / 1000;
        // The whole header is hashed, so that a cached token is not copied out of it.
        VerifiedTokens.Key key = VerifiedTokens.Key.of(shared.id(), header);
        Identity cached = cache.get(key, now);
        if (cached != null) {
            return cached;
        }
        String token = token(header);
        if (token.isEmpty() || !mayVerify) {
            return unverifiable(token);
        }
        Verification verification = shared.verifier().verify(token, now);
        cache.put(key, verification);
        return verification.identity();
    }

    /** Returns the identity for a token that is missing or too large, and null for any other token. */
    static Identity unverifiable(String token) {
        if (token.isEmpty()) {
            return Identity.ANONYMOUS;
        }
        return token.length() > MAX_TOKEN_LENGTH ? Identity.unverified(TokenResult.OVERSIZED) : null;
    }

    static String token(String header) {
        for (String scheme : SCHEMES) {
            int end = scheme.length();
            if (header.length() > end
                    && Character.isWhitespace(header.charAt(end))
                    && header.regionMatches(true, 0, scheme, 0, end)) {
                return header.substring(end).strip();
            }
        }
        return header;
    }

    private void count(TokenResult result) {
        @SuppressWarnings("EnumOrdinal")
        int index = result.ordinal();
        Counter counter = counters.get(index);
        if (counter == null) {
            counter = meters.counter("redtier.limit.tokens", "result", result.label());
            counters.set(index, counter);
        }
        counter.increment();
    }

    @Override
    public synchronized void close() {
        closed = true;
        current.remote().values().forEach(RemoteKeys::close);
        prepared.values().forEach(RemoteKeys::close);
    }
}
