package io.redtier.relay.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.relay.api.RelayConfig.Target;
import io.redtier.relay.api.RelayStatus.Problem;
import io.redtier.relay.source.Address;
import io.redtier.relay.source.SourceState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyGuardTest {
    private static final SyncRequest EMPTY_NODE = new SyncRequest("?", -1, null);
    private static final Memo COPY = Memo.of(source("first", "a", "", 1000, true), "a");

    private static SourceState source(String process, String id, String previousId, long keys, boolean startedEmpty) {
        return new SourceState(
                new Address("source", 6379), 0, process, id, previousId, 0, 0, 0, 0, keys, 0, startedEmpty);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the backlog has overflowed,           first,  a, '', 300,  true,  false",
        "the backlog has expired,              first,  b, '', 1000, true,  false",
        "a failover,                           second, b, a,  300,  true,  false",
        "a restart with data,                  second, b, '', 990,  false, false",
        "a flush while the link was down,      first,  a, '', 0,    false, true",
        "a restart without data,               second, b, '', 0,    false, true",
        "a few writes after such a restart,    second, b, '', 40,   false, true",
        "a refill after such a restart,        second, b, '', 5000, true,  true"
    })
    void withholdsOnlyResyncsFromASourceThatLostData(
            String event,
            String process,
            String id,
            String previous,
            long keys,
            boolean startedEmpty,
            boolean withheld) {
        assertThat(CopyGuard.checkResync(7000, COPY, EMPTY_NODE, source(process, id, previous, keys, startedEmpty))
                        .isPresent())
                .isEqualTo(withheld);
    }

    @Test
    void keepsWithholdingWhileClientsRefillTheSource() {
        Memo stored = Memo.parse(COPY.asWithheld().format()).orElseThrow();

        assertThat(CopyGuard.checkResync(7000, stored, EMPTY_NODE, source("second", "b", "", 5000, false)))
                .isPresent();
    }

    @Test
    void allowsTheFirstCopyOfAnEmptySource() {
        SourceState empty = source("first", "a", "", 0, true);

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
        return CopyGuard.checkResync(port, COPY, EMPTY_NODE, source(process, "b", "", keys, true))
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
    void readsTheMemoOfVersion030() {
        assertThat(Memo.parse("process=0123456789ab,history=ba9876543210,keys=12,withheld=true"))
                .contains(new Memo("0123456789ab", "ba9876543210", 12, true));
    }

    @Test
    void publishesAMemoOnlyAfterALargeChange() {
        assertThat(Memo.of(source("first", "a", "", 1100, true), "a").supersedes(COPY))
                .isFalse();
        assertThat(Memo.of(source("first", "a", "", 2000, true), "a").supersedes(COPY))
                .isTrue();
        assertThat(Memo.of(source("second", "b", "a", 1000, true), "b").supersedes(COPY))
                .isTrue();
        assertThat(COPY.asWithheld().supersedes(COPY)).isTrue();
    }
}
