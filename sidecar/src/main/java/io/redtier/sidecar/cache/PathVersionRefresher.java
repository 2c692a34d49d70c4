package io.redtier.sidecar.cache;

import io.redtier.sidecar.cache.PathVersions.Known;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the versions of busy paths again before they expire, many in one round trip. Otherwise a request for each such path
 * would wait for Redis once per second, although its response is in the near cache. For one event loop.
 */
final class PathVersionRefresher implements BiConsumer<CacheRule, Known> {
    private static final Logger LOG = LoggerFactory.getLogger(PathVersionRefresher.class);
    private static final long COLLECT_MILLIS = 50;
    /** Further versions expire as usual, so a slow Redis lets nothing pile up. */
    private static final int MAX_COLLECTED = 1024;

    private final CacheContext cacheContext;
    private IdentityHashMap<CacheRule, List<Known>> collected = new IdentityHashMap<>();
    private int count;
    /** Whether a timer is set or a worker is reading. */
    private boolean active;

    PathVersionRefresher(CacheContext cacheContext) {
        this.cacheContext = cacheContext;
    }

    @Override
    public void accept(CacheRule cacheRule, Known version) {
        if (count < MAX_COLLECTED) {
            count++;
            collected.computeIfAbsent(cacheRule, rule -> new ArrayList<>()).add(version);
            schedule();
        }
    }

    private void schedule() {
        if (!active && count > 0) {
            active = true;
            cacheContext.vertx().setTimer(COLLECT_MILLIS, timer -> refresh());
        }
    }

    private void refresh() {
        IdentityHashMap<CacheRule, List<Known>> batch = collected;
        collected = new IdentityHashMap<>();
        count = 0;
        cacheContext
                .read(() -> {
                    batch.forEach(cacheContext.responseStore()::refresh);
                    return null;
                })
                .onComplete(end -> {
                    if (end.failed()) {
                        LOG.debug("could not refresh the versions of paths, so requests read them", end.cause());
                    }
                    active = false;
                    schedule();
                });
    }
}
