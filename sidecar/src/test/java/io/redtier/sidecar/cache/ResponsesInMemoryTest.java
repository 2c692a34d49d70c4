package io.redtier.sidecar.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.httprules.cache.Credentials;
import io.redtier.httprules.cache.RequestCacheControl;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.document.CacheEntry.OnRedisFailure.Mode;
import io.redtier.runtime.proxy.CacheSteps;
import io.redtier.runtime.proxy.CacheSteps.Found;
import io.redtier.runtime.proxy.CacheSteps.Read;
import io.vertx.core.MultiMap;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What an event loop may answer with by itself: responses in memory whose path is known not to have changed. */
class ResponsesInMemoryTest {
    private static final MultiMap NONE = MultiMap.caseInsensitiveMultiMap();

    private final List<String> calls = new ArrayList<>();
    private final ResponseStore responseStore = new ResponseStore(new BodyMemoryBudget(1000));
    private ResponseCacheEntry inMemory = CachedResponse.of(
            200,
            NONE,
            new byte[10],
            0,
            new ResponseCacheControl(ResponseCacheControl.UNSAID, 0, 0, false, true),
            List.of(),
            "first");

    @SuppressWarnings("unchecked")
    private CacheRequest cacheRequest() {
        CacheSteps<ResponseCacheEntry> steps = (CacheSteps<ResponseCacheEntry>) Proxy.newProxyInstance(
                CacheSteps.class.getClassLoader(), new Class<?>[] {CacheSteps.class}, (proxy, method, arguments) -> {
                    calls.add(method.getName());
                    return switch (method.getName()) {
                        case "findNear" ->
                            inMemory == null ? null : new Found<>(inMemory, Lookup.Source.NEAR_HIT, false);
                        // No response, and the version of its path.
                        case "findAll" ->
                            List.of(
                                    new Read<>(null, true),
                                    new Read<>(
                                            new Found<>(
                                                    new ResponseCacheEntry.PathVersion("first"),
                                                    Lookup.Source.HIT,
                                                    false),
                                            true));
                        default -> throw new UnsupportedOperationException(method.getName());
                    };
                });
        CacheRule cacheRule = CacheRule.of("pages", ResponseCachingPolicyTest.policy(Mode.Bypass), Set.of(), steps);
        CacheRequest.Target target = new CacheRequest.Target("hello", "/a", null);
        return new CacheRequest(
                cacheRule, "/a", "hello/a", target, NONE, RequestCacheControl.of(NONE), Credentials.NONE, false);
    }

    @Test
    void oneIsUsedOnceTheVersionOfItsPathIsKnown() {
        CacheRequest cacheRequest = cacheRequest();
        assertThat(responseStore.findInMemory(cacheRequest, null)).isNull();
        assertThat(calls).isEmpty();

        responseStore.findAll(List.of(cacheRequest));
        calls.clear();
        ResponseStore.CacheMatch match = responseStore.findInMemory(cacheRequest, null);
        assertThat(match.response()).isSameAs(inMemory);
        assertThat(calls).as("nothing that waits").containsExactly("findNear");
    }

    @Test
    void whatIsNoResponseIsLookedUp() {
        CacheRequest cacheRequest = cacheRequest();
        responseStore.findAll(List.of(cacheRequest));
        inMemory = new ResponseCacheEntry.VaryPointer(List.of("accept-language"));
        assertThat(responseStore.findInMemory(cacheRequest, null)).isNull();
        inMemory = null;
        assertThat(responseStore.findInMemory(cacheRequest, null)).isNull();
    }
}
