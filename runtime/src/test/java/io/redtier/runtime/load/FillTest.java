package io.redtier.runtime.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.testing.Documents;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FillTest {
    private final CacheLoads loads = new CacheLoads("products", () -> Documents.cacheDocument(
                    "unused:1", "\"ttl\": \"1h\", \"stampedeProtection\": {\"lease\": \"1h\"}")
            .caches()
            .get("products"));
    private final Caller early = Caller.now();
    private final Load load =
            (Load) loads.join("key", Caller.now(), false, null).join();
    private final CompletableFuture<Turn> waiting = loads.join("key", early, false, null);
    private final List<Outcome<String>> sent = new ArrayList<>();

    private final class TestFill extends Fill<String> {
        TestFill() {
            super(FillTest.this.load);
        }

        boolean finish(Outcome<String> outcome, boolean blocking) {
            return blocking
                    ? finish(outcome)
                    : finish(outcome, same -> CompletableFuture.completedFuture(endLease(same)))
                            .join();
        }

        @Override
        protected boolean endLease(Outcome<String> outcome) {
            assertThat(loads.running()).as("slots in use").isZero();
            assertThat(waiting).isNotDone();
            sent.add(outcome);
            if (outcome.equals(new Outcome.Value<>("unstorable"))) {
                throw new IllegalStateException("the tagger failed");
            }
            return outcome instanceof Outcome.Value;
        }

        @Override
        protected Turn.Shared share(String key, String value, boolean stored) {
            return new Turn.Shared(value, stored);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyTheFirstOutcomeReachesRedisAndTheWaitingCallers(boolean blocking) {
        TestFill fill = new TestFill();

        assertThat(fill.finish(new Outcome.Value<>("lamp"), blocking)).isTrue();
        assertThat(fill.finish(new Outcome.Unshared<>(true), blocking)).isFalse();

        assertThat(sent).containsExactly(new Outcome.Value<>("lamp"));
        assertThat(waiting).isCompletedWithValue(new Turn.Shared("lamp", true));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStoreThatThrowsEndsTheLeaseAndLetsTheNextCallerLoad(boolean blocking) {
        assertThatThrownBy(() -> new TestFill().finish(new Outcome.Value<>("unstorable"), blocking))
                .hasMessageContaining("the tagger failed");

        assertThat(sent).hasSize(2).last().isInstanceOf(Outcome.Failed.class);
        assertThat(waiting.getNow(null)).isInstanceOf(Load.class);
    }
}
