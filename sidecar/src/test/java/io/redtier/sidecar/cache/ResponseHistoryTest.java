package io.redtier.sidecar.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.httprules.cache.RequestCacheControl;
import io.redtier.runtime.document.CacheEntry.OnRedisFailure.Mode;
import io.redtier.sidecar.cache.ResponseStore.CacheMatch;
import io.vertx.core.MultiMap;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResponseHistoryTest {
    private static final CacheRule RULE =
            CacheRule.of("pages", ResponseCachingPolicyTest.policy(Mode.Bypass), Set.of(), null);
    private static final CacheMatch MISS = new CacheMatch("shop/page", List.of(), null, "v", 0);

    private static CacheRequest request(String header, String value) {
        MultiMap headers = MultiMap.caseInsensitiveMultiMap().add(header, value);
        return new CacheRequest(
                RULE,
                "/page",
                MISS.key(),
                new CacheRequest.Target("shop", "/page", null),
                headers,
                RequestCacheControl.NONE,
                RULE.credentialHeaders().find(headers),
                false);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # header | the last response | its Vary | waits for
            Accept   |                   |          | all
            X-Edge   |                   |          | equal values
            Cookie   |                   |          | nobody
            X-Edge   | max-age           |          | nobody
            Cookie   | max-age           |          | nobody
            X-Edge   | public            |          | all
            Cookie   | public            |          | all
            X-Edge   | max-age           | x-edge   | equal values
            Cookie   | max-age           | cookie   | nobody
            """)
    void aRequestWaitsForAnotherIfItsResponseMayBeShared(String header, String last, String vary, String waits) {
        ResponseHistory history = new ResponseHistory();
        if (last != null) {
            ResponseCacheControl control = new ResponseCacheControl(60_000, 0, 0, false, last.equals("public"));
            List<String> varies = vary == null ? List.of() : List.of(vary);
            history.recordShared(
                    request("Accept", "a"),
                    MISS,
                    new CachedResponse(200, List.of(), new byte[0], 0, control, varies, "v"));
        }
        String key = history.waitKey(request(header, "a"), MISS);
        String other = history.waitKey(request(header, "b"), MISS);
        assertThat(key == null ? "nobody" : key.equals(other) ? "all" : "equal values")
                .isEqualTo(waits);
    }
}
