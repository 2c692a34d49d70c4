package io.redtier.sidecar;

import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The healthy endpoints of {@link NeighborsIT}. The body of a page is its version. */
final class NeighborApp {
    static final List<String> CACHES = List.of("tagged", "tagged-near", "plain");

    private static final int PAGES_PER_CACHE = 4;

    final List<Page> pages = new ArrayList<>();
    final Set<Integer> finishedJobs = ConcurrentHashMap.newKeySet();

    /**
     * A path with two responses, which differ by a header or by their query.
     *
     * @param tag null if the page has none
     */
    record Page(String cache, String path, String tag, boolean varies, AtomicInteger version, AtomicInteger loads) {
        static final int VARIANTS = 2;

        String target(int variant) {
            return varies || variant == 0 ? path : path + "?variant=" + variant;
        }
    }

    NeighborApp(Origin origin) {
        for (String cache : CACHES) {
            for (int i = 0; i < PAGES_PER_CACHE; i++) {
                String tag = cache.startsWith("tagged") && i > 0 ? "tag-" + i : null;
                Page page = new Page(
                        cache, "/" + cache + "/" + i, tag, i % 2 == 1, new AtomicInteger(), new AtomicInteger());
                pages.add(page);
                origin.answer(page.path(), request -> serve(page, request));
            }
        }
        origin.answer("/uncached", request -> request.response().end());
        origin.answer("/tags", request -> request.response()
                .putHeader("Cache-Tag-Invalidate", request.query())
                .end());
        origin.answer("/upload", request -> {
            // The body waits in the sidecar, as if the app first authorized the upload.
            request.pause().endHandler(end -> request.response().end());
            origin.after(1000, request::resume);
        });
        origin.answer(
                "/_redtier/jobs/short",
                request -> request.bodyHandler(body -> {
                    if (body.length() > 0) {
                        finishedJobs.add(body.toJsonObject().getInteger("payload"));
                    }
                    request.response().setStatusCode(204).end();
                }));
    }

    private static void serve(Page page, HttpServerRequest request) {
        if (request.method().name().equals("GET")) {
            page.loads().incrementAndGet();
        }
        if (page.tag() != null) {
            request.response().putHeader("Cache-Tag", page.tag());
        }
        if (page.varies()) {
            request.response().putHeader("Vary", "X-Variant");
        }
        request.response()
                .putHeader("Cache-Control", "public, max-age=3600")
                .end(page.version().toString());
    }
}
