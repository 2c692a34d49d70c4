package io.redtier.sidecar.cache;

import io.redtier.runtime.proxy.CacheSteps.Found;
import io.redtier.runtime.proxy.CacheSteps.Read;
import io.redtier.runtime.redis.loop.LoopCalls;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Does what {@link BatchLookup} does, for one request at a time and without leaving the event loop. For one event loop. */
final class LoopLookups {
    private static final Logger LOG = LoggerFactory.getLogger(LoopLookups.class);

    /** Bounds the responses that are held in memory while another Redis node has yet to send the version of their path. */
    private static final int MAX_HELD = 32;

    private final LoopCalls redis;
    private final ResponseStore responseStore;
    private int held;

    LoopLookups(LoopCalls redis, ResponseStore responseStore) {
        this.redis = redis;
        this.responseStore = responseStore;
    }

    /**
     * Looks up a response, and calls one of the two receivers, possibly before it returns. The result may wait for a rate limit
     * without a reservation of memory, so a large response is left to {@link #findLarge}.
     *
     * @param found    receives what {@link ResponseStore#findAll} would return for the request
     * @param declined runs if {@link ResponseStore#findAll} has to look up the response
     */
    void find(CacheRequest cacheRequest, Consumer<CacheMatch> found, Runnable declined) {
        CacheMatch candidate = responseStore.expected(cacheRequest);
        ReadLimits limits = responseStore.readLimits();
        if (cacheRequest.readsHeadFirst() ? limits.isWorthSkipping(candidate.key()) : limits.isLarge(candidate.key())) {
            found.accept(null);
        } else {
            run(new Lookup(cacheRequest, candidate, found, declined));
        }
    }

    /**
     * Looks up a response that is known to be large, for a request that is answered immediately.
     *
     * @param otherwise runs if {@link ResponseStore#find} has to look up the response
     */
    void findLarge(CacheRequest cacheRequest, Consumer<CacheMatch> found, Runnable otherwise) {
        CacheMatch candidate = responseStore.expected(cacheRequest);
        if (!responseStore.readLimits().isLarge(candidate.key())) {
            otherwise.run();
            return;
        }
        Consumer<CacheMatch> unlessIncomplete = match -> {
            if (match == null) {
                otherwise.run();
            } else {
                found.accept(match);
            }
        };
        run(new Lookup(cacheRequest, candidate, unlessIncomplete, otherwise));
    }

    private static void run(Lookup lookup) {
        boolean started;
        try {
            started = lookup.start();
        } catch (RuntimeException e) {
            LOG.debug("could not look up a response on the event loop", e);
            started = false;
        }
        if (started) {
            lookup.finishIfComplete();
        } else {
            lookup.decline();
        }
    }

    /** Joins the reads of a response and of the version of its path. */
    private final class Lookup {
        private final CacheRequest cacheRequest;
        private final CacheRule cacheRule;
        private final Consumer<CacheMatch> found;
        private final Runnable declined;
        private final CacheMatch candidate;
        private String pathVersion;
        private boolean awaitsVersion;
        private Read<ResponseCacheEntry> response;
        private int readLimit;
        private boolean holding;
        private boolean ended;

        Lookup(CacheRequest cacheRequest, CacheMatch candidate, Consumer<CacheMatch> found, Runnable declined) {
            this.cacheRequest = cacheRequest;
            this.cacheRule = cacheRequest.cacheRule();
            this.candidate = candidate;
            this.found = found;
            this.declined = declined;
        }

        private boolean start() {
            pathVersion = responseStore.pathVersions().cached(cacheRule, cacheRequest.path());
            // The version comes first, so that the response does not wait for it if one node has both.
            return (pathVersion != null || startVersion()) && startResponse();
        }

        private boolean startVersion() {
            String key = ResponseKeys.ofPathVersion(cacheRequest.path());
            Found<ResponseCacheEntry> near = cacheRule.steps().findNear(key);
            if (near != null) {
                remember(near);
                return true;
            }
            awaitsVersion = true;
            return cacheRule.origin().findOnLoop(redis, key, BatchLookup.MAX_VALUE_BYTES, true, this::versionRead);
        }

        private boolean startResponse() {
            if (ended) {
                return false;
            }
            Found<ResponseCacheEntry> near = cacheRule.steps().findNear(candidate.key());
            if (near != null) {
                response = new Read<>(near, true);
                return true;
            }
            readLimit = responseStore.readLimits().reserve(candidate.key());
            return cacheRule.origin().findOnLoop(redis, candidate.key(), readLimit, false, this::responseRead);
        }

        private void remember(Found<ResponseCacheEntry> version) {
            pathVersion = responseStore.pathVersions().remember(cacheRule, cacheRequest.path(), version);
        }

        private void versionRead(Read<ResponseCacheEntry> read) {
            awaitsVersion = false;
            if (holding) {
                held--;
            }
            if (read == null) {
                decline();
                return;
            }
            if (read.complete()) {
                remember(read.found());
            }
            finishIfComplete();
        }

        private void responseRead(Read<ResponseCacheEntry> read) {
            if (read == null || (awaitsVersion && held == MAX_HELD)) {
                decline();
                return;
            }
            response = read;
            if (awaitsVersion) {
                holding = true;
                held++;
            }
            finishIfComplete();
        }

        private void finishIfComplete() {
            if (!ended && response != null && !awaitsVersion) {
                end();
                found.accept(BatchLookup.match(candidate, response, pathVersion));
            }
        }

        private void end() {
            ended = true;
            responseStore.readLimits().release(readLimit, 1);
        }

        private void decline() {
            if (!ended) {
                end();
                declined.run();
            }
        }
    }
}
