package io.redtier.relay.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.relay.api.RelayConfig;
import io.redtier.relay.api.RelayStatus.Problem;
import io.redtier.relay.source.ProblemException;
import io.redtier.relay.source.SourceState;
import io.redtier.runtime.protocol.NodeAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Copies that only seem to be empty, or whose replacement only seems to be approved. */
class CopyReplacementTest {
    private static final String FIRST = "a".repeat(40);
    private static final String SECOND = "b".repeat(40);
    private static final String UNRELATED = "c".repeat(40);

    @Test
    void anApprovalDoesNotCoverALaterLossOnTheSameServer() throws ProblemException {
        Optional<Problem> first = check(memo(server(FIRST, 1000, 300, 0)), FIRST, 1001, server(FIRST, 5000, 1, 0));
        Optional<Problem> later = check(memo(server(FIRST, 9000, 300, 0)), FIRST, 9001, server(FIRST, 20_000, 1, 0));

        assertThat(later.orElseThrow().approval())
                .isNotEqualTo(first.orElseThrow().approval());
    }

    @Test
    void anApprovalStaysValidWhileClientsWriteAndOtherNodesAsk() throws ProblemException {
        Memo copy = memo(server(FIRST, 1000, 300, 0));
        SourceState flushed = server(FIRST, 5000, 1, 0);

        Optional<Problem> first = check(copy, FIRST, 1001, flushed);
        Optional<Problem> later = check(stored(copy.withheldFrom(flushed)), "?", -1, server(FIRST, 9000, 200, 0));

        assertThat(later.orElseThrow().approval()).isEqualTo(first.orElseThrow().approval());
    }

    @Test
    void aCopyWithOnlyFunctionsIsNotEmpty() throws ProblemException {
        SourceState restarted = server(UNRELATED, 0, 0, 0);

        assertThat(check(memo(server(FIRST, 1000, 0, 1)), FIRST, 1001, restarted))
                .isPresent();
        assertThat(check(memo(server(FIRST, 1000, 0, 0)), FIRST, 1001, restarted))
                .isEmpty();
    }

    @Test
    void theFirstFunctionIsStored() throws ProblemException {
        assertThat(memo(server(FIRST, 1100, 0, 1)).supersedes(memo(server(FIRST, 1000, 0, 0))))
                .isTrue();
    }

    @Test
    void anOldMemoOfAnEmptyCopySaysNothingAboutANodeWithAnotherHistory() throws ProblemException {
        assertThat(check(memo(server(FIRST, 1000, 0, 0)), SECOND, 900_000, server(UNRELATED, 0, 0, 0)))
                .isPresent();
    }

    @Test
    void aStoredMemoOfAnEmptyCopySaysNothingAboutANodeWithoutAnOffset() throws ProblemException {
        SourceState empty = server(FIRST, 1000, 0, 0);
        SourceState restarted = server(UNRELATED, 0, 0, 0);
        SyncRequest request = new SyncRequest("?", -1, null);
        CopyRecord copy = new CopyRecord();
        copy.restore(memo(empty).format());

        assertThatThrownBy(() -> copy.admitResync(settings(), request, restarted))
                .isInstanceOfSatisfying(
                        ProblemException.class, e -> assertThat(e.problem().message())
                                .contains("unrelated history")
                                .doesNotContain("copy: 0 keys"));
        assertThatCode(() -> copy.admitResync(settings(), request, empty)).doesNotThrowAnyException();

        copy.confirm(empty, FIRST);
        assertThatCode(() -> copy.admitResync(settings(), request, restarted)).doesNotThrowAnyException();
    }

    private static Settings settings() {
        RelayConfig.Shard shard = new RelayConfig.Shard(6379, null, null);
        RelayConfig config = new RelayConfig(
                new RelayConfig.Source("Standalone", List.of("source:6379"), null, null, null, null),
                new RelayConfig.Target("key", null, null, 0, 0, 0),
                List.of(shard),
                List.of());
        return new Settings(config, shard, null);
    }

    private static Optional<Problem> check(Memo copy, String history, long offset, SourceState source) {
        return CopyGuard.checkResync(6379, copy, new SyncRequest(history, offset, null), source);
    }

    private static Memo memo(SourceState held) {
        return stored(Memo.of(held, held.replicationId()));
    }

    private static Memo stored(Memo memo) {
        return Memo.parse(memo.format()).orElseThrow();
    }

    private static SourceState server(String id, long offset, long keys, long functions) throws ProblemException {
        String info = String.join(
                "\r\n",
                "role:master",
                "run_id:" + id,
                "master_replid:" + id,
                "master_replid2:" + "0".repeat(40),
                "master_repl_offset:" + offset,
                "number_of_functions:" + functions,
                keys == 0 ? "" : "db0:keys=" + keys + ",expires=0,avg_ttl=0");
        return SourceState.parse(new NodeAddress("source", 6379), 0, 1_000_000, info);
    }
}
