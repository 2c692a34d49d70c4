package io.redtier.sidecar.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.httprules.cache.Credentials;
import io.redtier.httprules.cache.RequestCacheControl;
import io.redtier.runtime.Lookup;
import io.redtier.runtime.document.CacheEntry.OnRedisFailure.Mode;
import io.redtier.runtime.proxy.CacheSteps;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.ReadStream;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The memory budget of bodies holds, however large and many responses are, and however slow their clients. */
class BodiesInMemoryTest {
    private static final Buffer PART = Buffer.buffer(new byte[10]);

    private final Source source = new Source();
    private final List<byte[]> recorded = new ArrayList<>();
    private final Promise<Void> stored = Promise.promise();

    /** An app that writes when the test says so. */
    private static final class Source implements ReadStream<Buffer> {
        private Handler<Buffer> handler;
        private Handler<Void> endHandler;
        private boolean paused;

        @Override
        public Source exceptionHandler(Handler<Throwable> ignored) {
            return this;
        }

        @Override
        public Source handler(Handler<Buffer> next) {
            handler = next;
            return this;
        }

        @Override
        public Source pause() {
            paused = true;
            return this;
        }

        @Override
        public Source resume() {
            paused = false;
            return this;
        }

        @Override
        public Source fetch(long amount) {
            return this;
        }

        @Override
        public Source endHandler(Handler<Void> next) {
            endHandler = next;
            return this;
        }
    }

    private BodyRecorder record(BodyMemoryBudget bodyMemoryBudget) {
        BodyRecorder bodyRecorder = new BodyRecorder(source, 1000, bodyMemoryBudget, body -> {
            recorded.add(body);
            return stored.future();
        });
        bodyRecorder.handler(part -> {});
        bodyRecorder.endHandler(end -> {});
        bodyRecorder.resume();
        return bodyRecorder;
    }

    private static void hasLeft(BodyMemoryBudget bodyMemoryBudget, long bytes) {
        assertThat(bodyMemoryBudget.tryReserve(bytes + 1))
                .as("more than " + bytes)
                .isFalse();
        assertThat(bodyMemoryBudget.tryReserve(bytes)).as(bytes + " bytes").isTrue();
        bodyMemoryBudget.release(bytes);
    }

    @Test
    void aBodyOfKnownLengthIsCompleteBeforeTheClientHasItsLastByte() {
        BodyRecorder bodyRecorder = record(new BodyMemoryBudget(100));
        bodyRecorder.expect(2L * PART.length());
        List<Integer> bodiesAtEachPart = new ArrayList<>();
        bodyRecorder.handler(part -> bodiesAtEachPart.add(recorded.size()));

        source.handler.handle(PART);
        source.handler.handle(PART);
        source.endHandler.handle(null);

        assertThat(bodiesAtEachPart).containsExactly(0, 1);
        assertThat(recorded).hasSize(1).allSatisfy(body -> assertThat(body).hasSize(20));
    }

    @Test
    void aBodyIsReservedUntilItIsStored() {
        BodyMemoryBudget bodyMemoryBudget = new BodyMemoryBudget(100);
        record(bodyMemoryBudget);
        source.handler.handle(PART);
        source.handler.handle(PART);
        hasLeft(bodyMemoryBudget, 80);
        source.endHandler.handle(null);
        assertThat(recorded).hasSize(1).allSatisfy(body -> assertThat(body).hasSize(20));
        hasLeft(bodyMemoryBudget, 80);
        stored.complete();
        hasLeft(bodyMemoryBudget, 100);
    }

    @Test
    void unreadBytesOfASlowClientAreReservedBesides() {
        BodyMemoryBudget bodyMemoryBudget = new BodyMemoryBudget(100);
        BodyRecorder bodyRecorder = record(bodyMemoryBudget);
        source.handler.handle(PART);
        bodyRecorder.pause();
        assertThat(source.paused)
                .as("others may want the same, so the app goes on")
                .isFalse();
        source.handler.handle(PART);
        hasLeft(bodyMemoryBudget, 70);
        bodyRecorder.resume();
        hasLeft(bodyMemoryBudget, 80);
        bodyRecorder.pause();
        source.handler.handle(PART);
        hasLeft(bodyMemoryBudget, 60);
        bodyRecorder.close();
        stored.complete();
        hasLeft(bodyMemoryBudget, 100);
    }

    @Test
    void aBodyOverBudgetStreamsAtThePaceOfItsClient() {
        BodyMemoryBudget bodyMemoryBudget = new BodyMemoryBudget(25);
        BodyRecorder bodyRecorder = record(bodyMemoryBudget);
        bodyRecorder.pause();
        source.handler.handle(PART);
        source.handler.handle(PART);
        assertThat(recorded).containsExactly((byte[]) null);
        assertThat(source.paused).isTrue();
        bodyRecorder.close();
        stored.complete();
        hasLeft(bodyMemoryBudget, 25);
    }

    /** A response of 400 bytes, of which Redis holds 500. */
    @SuppressWarnings("unchecked")
    private static CacheRequest cacheRequest() {
        ResponseCacheControl cacheControl = new ResponseCacheControl(ResponseCacheControl.UNSAID, 0, 0, false, true);
        MultiMap none = MultiMap.caseInsensitiveMultiMap();
        CachedResponse response = CachedResponse.of(200, none, new byte[400], 0, cacheControl, List.of(), "");
        CacheSteps<ResponseCacheEntry> steps = (CacheSteps<ResponseCacheEntry>) Proxy.newProxyInstance(
                CacheSteps.class.getClassLoader(),
                new Class<?>[] {CacheSteps.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "findLatest" -> null;
                    case "size" -> 500L;
                    case "find" -> new CacheSteps.Found<>(response, Lookup.Source.HIT, false);
                    default -> throw new UnsupportedOperationException(method.getName());
                });
        CacheRule cacheRule = CacheRule.of("pages", ResponseCachingPolicyTest.policy(Mode.Bypass), Set.of(), steps);
        CacheRequest.Target target = new CacheRequest.Target("hello", "/a", null);
        return new CacheRequest(
                cacheRule, "/a", "hello/a", target, none, RequestCacheControl.of(none), Credentials.NONE, false);
    }

    @Test
    void aResponseFromRedisIsReservedUntilItIsUsed() {
        BodyMemoryBudget little = new BodyMemoryBudget(999);
        assertThatThrownBy(() -> new ResponseStore(little).find(cacheRequest()))
                .isInstanceOf(BodyMemoryBudget.FullException.class);
        hasLeft(little, 999);
        BodyMemoryBudget enough = new BodyMemoryBudget(1000);
        ResponseStore.CacheMatch cacheMatch = new ResponseStore(enough).find(cacheRequest());
        assertThat(cacheMatch.response().body()).hasSize(400);
        hasLeft(enough, 600);
        enough.release(cacheMatch.reservedBytes());
        hasLeft(enough, 1000);
    }
}
