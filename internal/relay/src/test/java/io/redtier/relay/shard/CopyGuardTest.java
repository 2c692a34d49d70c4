package io.redtier.relay.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.relay.api.RelayConfig.Target;
import io.redtier.relay.api.RelayStatus;
import io.redtier.relay.api.RelayStatus.Problem;
import io.redtier.relay.source.Lifetime;
import io.redtier.relay.source.SourceState;
import io.redtier.runtime.protocol.NodeAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyGuardTest {
    private static final SyncRequest EMPTY_NODE = new SyncRequest("?", -1, null);
    private static final long NOW = 1_000_000_000;
    private static final long OFFSET = 50_000_000;
    private static final Lifetime OLD = new Lifetime(NOW, 0, false, 30 << 20);

    /** Has 1,000 keys in 20 MiB. */
    private static final Memo COPY = Memo.of(source("first", "a", "", 1000), "a");

    private static SourceState source(String process, String id, String previousId, long keys) {
        return source(process, id, previousId, 0, keys, 20, OLD);
    }

    private static SourceState source(
            String process, String id, String previousId, long lost, long keys, long mebibytes, Lifetime lifetime) {
        return new SourceState(
                new NodeAddress("source", 6379),
                0,
                process,
                id,
                previousId,
                OFFSET + 1 - lost,
                0,
                OFFSET,
                0,
                keys,
                false,
                mebibytes << 20,
                lifetime);
    }

    private static Lifetime restarted(boolean loadedAof, long aofMebibytes) {
        return new Lifetime(NOW + 9000, NOW + 5000, loadedAof, aofMebibytes << 20);
    }

    private static Optional<String> risk(Memo copy, SyncRequest request, SourceState source) {
        return CopyGuard.checkResync(7000, copy, request, source).map(Problem::message);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the backlog has overflowed,        first,  a, '', 0,       300,  6,  false,",
        "the backlog has expired,           first,  b, 00, 0,       1000, 20, false,",
        "a flush,                           first,  a, '', 0,       0,    0,  false, much less data",
        "a flush of a few large keys,       first,  a, '', 0,       1000, 1,  false, much less data",
        "a copy of another server,          first,  c, b,  0,       1000, 20, false, unrelated history",
        "another server,                    second, b, '', 0,       5000, 90, false, unrelated history",
        "a failover,                        second, b, a,  9000,    300,  6,  false,",
        "a failover to an outdated replica, second, b, a,  9000000, 1000, 20, false, failover dropped",
        "a restart from the last snapshot,  second, b, a,  0,       1000, 20, true,",
        "a restart from an older snapshot,  second, b, a,  100,     1000, 20, true,  restart from a snapshot",
        "a refill after an empty restart,   second, b, '', 0,       1000, 20, true,  unrelated history"
    })
    void withholdsAResyncUnlessTheSourceContinuesTheCopy(
            String event,
            String process,
            String id,
            String previous,
            long lost,
            long keys,
            long mebibytes,
            boolean restarted,
            String expected) {
        SourceState source =
                source(process, id, previous, lost, keys, mebibytes, restarted ? restarted(false, 30) : OLD);

        assertThat(risk(COPY, new SyncRequest("a", OFFSET + 1, null), source).orElse("admitted"))
                .contains(expected == null ? "admitted" : expected)
                .doesNotContain("...");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the complete file,        30, 1000, 20, false",
        "an older file,            29, 1000, 20, true",
        "a file with less data,    30, 1000, 10, true",
        "the file of another node, 90, 3000, 20, true"
    })
    void followsASourceThatLoadsTheSameAppendOnlyFile(
            String file, long aofMebibytes, long keys, long mebibytes, boolean withheld) {
        SourceState source = source("second", "b", "", 0, keys, mebibytes, restarted(true, aofMebibytes));

        assertThat(risk(COPY, EMPTY_NODE, source).isPresent()).isEqualTo(withheld);
    }

    @Test
    void keepsTheRemedyOfALongProblem() {
        for (int length : new int[] {200, 2000}) {
            assertThat(new RelayStatus.Problem(null, "h".repeat(length) + " is denied; correct the address", null)
                            .message())
                    .endsWith("correct the address")
                    .hasSizeLessThanOrEqualTo(RelayStatus.Problem.MAX_LENGTH);
        }
    }

    @Test
    void keepsWithholdingWhileClientsRefillTheSource() {
        Memo stored = Memo.parse(COPY.withheldFrom(source("first", "a", "", 0)).format())
                .orElseThrow();

        assertThat(risk(stored, EMPTY_NODE, source("first", "a", "", 5000))).isPresent();
        assertThat(risk(stored, EMPTY_NODE, source("second", "b", "", 0, 1000, 20, restarted(true, 30))))
                .isPresent();
        assertThat(risk(stored, EMPTY_NODE, source("replica", "b", "a", 1000)))
                .as("a replica has kept the data")
                .isEmpty();
    }

    @Test
    void protectsWritesThatAnEmptyCopyReceivedAfterItsMemo() {
        Memo empty = Memo.of(source("first", "a", "", 0), "a");
        SourceState restarted = source("second", "b", "", 0);

        assertThat(risk(empty, new SyncRequest("a", OFFSET + 1, null), restarted))
                .isEmpty();
        assertThat(risk(empty, new SyncRequest("a", OFFSET + 500, null), restarted))
                .isPresent();
    }

    @Test
    void allowsTheFirstCopyOfAnEmptySource() {
        SourceState empty = source("first", "a", "", 0);

        assertThat(CopyGuard.checkResync(7000, null, EMPTY_NODE, empty)).isEmpty();
        assertThat(CopyGuard.checkResync(7000, null, new SyncRequest("own", 1, null), empty))
                .isEmpty();
    }

    @Test
    void anApprovalCoversOneRestartOfOneShard() {
        assertThat(approval(7000, "second", 0))
                .isEqualTo(approval(7000, "second", 7))
                .isNotEqualTo(approval(7000, "third", 0))
                .isNotEqualTo(approval(7001, "second", 0));
    }

    private static String approval(int port, String process, long keys) {
        return CopyGuard.checkResync(port, COPY, EMPTY_NODE, source(process, "b", "", keys))
                .map(Problem::approval)
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "REDIS0011, 0, true",
        "REDIS0012, 80, false",
        "VALKEY080, 0, false",
        "VALKEY080, 80, true",
        "<html><he, 80, false"
    })
    void passesOnlySnapshotsThatTheNodesCanLoad(String header, int maxValkeyVersion, boolean passed) {
        Target target = new Target("key", List.of(), null, 11, maxValkeyVersion, 0);

        assertThat(CopyGuard.checkHeader(header, target).isEmpty()).isEqualTo(passed);
    }

    @Test
    void readsTheMemoOfVersion030AndKeepsItsCopyIfInDoubt() {
        Memo old = Memo.parse("process=" + COPY.process() + ",history=" + COPY.history() + ",keys=1000,withheld=false")
                .orElseThrow();

        assertThat(risk(old, EMPTY_NODE, source("first", "a", "", 1000))).isEmpty();
        assertThat(risk(old, EMPTY_NODE, source("first", "a", "", 0))).isPresent();
        assertThat(risk(old, EMPTY_NODE, source("second", "b", "", 0, 1000, 20, restarted(true, 30))))
                .isPresent();
        assertThat(COPY.supersedes(old)).isTrue();
    }

    @Test
    void writesAMemoThatVersion030Reads() {
        assertThat(COPY.format()).matches("process=(\\w+),history=(\\w+),keys=(\\d{1,18}),withheld=(true|false)(,.*)?");
        assertThat(Memo.parse(COPY.format())).contains(COPY);
    }

    @Test
    void publishesAMemoOnlyAfterALargeChange() {
        assertThat(Memo.of(source("first", "a", "", 1100), "a").supersedes(COPY))
                .isFalse();
        assertThat(Memo.of(source("first", "a", "", 2000), "a").supersedes(COPY))
                .isTrue();
        assertThat(Memo.of(source("second", "b", "a", 1000), "b").supersedes(COPY))
                .isTrue();
        assertThat(COPY.withheldFrom(source("second", "b", "", 0)).supersedes(COPY))
                .isTrue();
    }
}
