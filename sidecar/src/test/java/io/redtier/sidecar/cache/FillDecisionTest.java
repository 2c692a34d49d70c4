package io.redtier.sidecar.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.httprules.cache.Credentials;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.OverBudget;
import io.vertx.core.MultiMap;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The policy stores bodies of up to 983,040 bytes. */
class FillDecisionTest {
    private static final long NOW = 1_793_000_000_000L;
    private static final CacheEntry POLICY = ResponseCachingPolicyTest.policy(CacheEntry.OnRedisFailure.Mode.Bypass);
    private static final CachedResponse STORED = Revalidation.response(
            200,
            headers("Cache-Control: max-age=1").add("ETag", "\"a\""),
            new byte[3],
            NOW - 5000,
            new ResponseCacheControl(1000, 0, 0, false, false),
            "v");

    private static MultiMap headers(String line) {
        String[] header = line.split(": ", 2);
        return MultiMap.caseInsensitiveMultiMap().add(header[0], header[1]);
    }

    private static String text(FillDecision decision) {
        if (decision instanceof FillDecision.Store store) {
            return "store for " + store.cacheControl().fresh();
        }
        if (decision instanceof FillDecision.Freshen freshen) {
            return "freshen for " + freshen.cacheControl().fresh();
        }
        return decision instanceof FillDecision.Delete delete
                ? "delete " + delete.detail()
                : "keep " + ((FillDecision.Keep) decision).detail();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # stored | status | header           | length | over budget | decision
            false | 200 | Cache-Control: max-age=60 | 3      | false | store for 60000
            true  | 200 | Cache-Control: max-age=60 | -1     | false | store for 60000
            true  | 404 | Cache-Control: max-age=60 | 0      | false | store for 60000
            true  | 200 | Cache-Control: max-age=60 | 983040 | false | store for 60000
            true  | 200 | Cache-Control: max-age=60 | 983041 | false | delete too-large
            true  | 200 | Cache-Control: max-age=60 | 3      | true  | delete over-budget
            true  | 200 | Cache-Control: no-store   | 983041 | true  | delete no-store
            true  | 200 | Set-Cookie: a=b           | 3      | false | delete set-cookie
            true  | 403 | Cache-Control: max-age=60 | 3      | false | delete status
            true  | 500 | Cache-Control: max-age=60 | 3      | false | keep status
            true  | 503 | Cache-Control: no-store   | 3      | false | keep status
            false | 304 | Cache-Control: max-age=60 | -1     | false | keep status
            true  | 304 | Cache-Control: max-age=60 | -1     | false | freshen for 60000
            true  | 304 | Server: app               | 983041 | false | freshen for 1000
            true  | 304 | Server: app               | -1     | true  | freshen for 1000
            true  | 304 | Cache-Control: private    | -1     | false | delete private
            true  | 304 | Set-Cookie: a=b           | -1     | false | delete set-cookie
            """)
    void decidesByTheResponseAndWhatIsStored(
            boolean stored, int status, String header, long length, boolean overBudget, String expected) {
        FillDecision decision = FillDecision.of(
                stored ? STORED : null,
                new FillDecision.Head(status, headers(header), length),
                Credentials.NONE,
                OverBudget.mark(POLICY, overBudget),
                NOW);
        assertThat(text(decision)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"false, max-age=60, keep cookie", "true, max-age=60, delete cookie", "false, private, delete private"})
    void aUsersResponseDeletesOnlyWhatTheAppHasWithdrawn(boolean wasPublic, String control, String expected) {
        CachedResponse stored = Revalidation.response(
                200,
                STORED.headerMap(),
                STORED.body(),
                NOW,
                STORED.cacheControl().withShared(wasPublic),
                "v");
        FillDecision decision = FillDecision.of(
                stored,
                new FillDecision.Head(200, headers("Cache-Control: " + control), 3),
                new Credentials(false, List.of(), List.of("cookie"), List.of()),
                POLICY,
                NOW);
        assertThat(text(decision)).isEqualTo(expected);
    }
}
