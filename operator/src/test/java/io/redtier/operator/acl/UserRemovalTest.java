package io.redtier.operator.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.contract.InstanceReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class UserRemovalTest {

    private static final Instant SINCE = Instant.parse("2026-03-01T12:00:00Z");
    private static final Duration LEAST = Duration.ofSeconds(30);
    private static final UserRemoval LEAVE = new UserRemoval(SINCE, 8, Set.of());

    @Test
    void isOverWhenNoInstanceRunsAnEarlierDocument() {
        Instant now = SINCE.plus(LEAST);

        assertThat(LEAVE.isOver(now, LEAST, reports(8, 7))).isFalse();
        assertThat(LEAVE.isOver(now, LEAST, reports(8, 9))).isTrue();
        assertThat(LEAVE.isOver(now, LEAST, List.of())).as("all have gone").isTrue();
        assertThat(LEAVE.isOver(now.minusMillis(1), LEAST, reports(8)))
                .as("others may be about to report")
                .isFalse();
    }

    @Test
    void isNotOverWhileAnInstanceHasSomethingToEndThere() {
        InstanceReport busy = new InstanceReport(
                "a",
                8,
                "x",
                null,
                Map.of(),
                Map.of(),
                Set.of("catalog:"),
                List.of(),
                Map.of(),
                null,
                Set.of(),
                Map.of(),
                List.of(),
                List.of());

        assertThat(LEAVE.isOver(SINCE.plus(LEAST), LEAST, List.of(busy))).isFalse();
    }

    @Test
    void knowsWhetherAllThatMovedHasBeenDeletedSince() {
        UserRemoval moved = new UserRemoval(SINCE, 8, Set.of("shop/catalog", "shop/orders"));

        assertThat(moved.isMoveOfDeleted(Set.of("shop/orders", "shop/new"))).isFalse();
        assertThat(moved.isMoveOfDeleted(Set.of("shop/new"))).isTrue();
        assertThat(LEAVE.isMoveOfDeleted(Set.of())).as("nothing had moved").isFalse();
    }

    private static List<InstanceReport> reports(long... generations) {
        return LongStream.of(generations)
                .mapToObj(running -> new InstanceReport(
                        "a", running, "x", null, Map.of(), Map.of(), Set.of(), List.of(), Map.of(), null, Set.of(),
                        Map.of(), List.of(), List.of()))
                .toList();
    }

    @Test
    void isOverdueAfterATimeInAnyCase() {
        assertThat(LEAVE.isOverdue(SINCE.plusSeconds(299), Duration.ofMinutes(5)))
                .isFalse();
        assertThat(LEAVE.isOverdue(SINCE.plusSeconds(300), Duration.ofMinutes(5)))
                .isTrue();
    }

    @Test
    void readsWhatItWroteAndNothingElse() {
        UserRemoval moved = new UserRemoval(SINCE, 8, Set.of("shop/catalog", "shop/orders"));
        assertThat(UserRemoval.parse(moved.text(), moved.movedText())).contains(moved);
        assertThat(UserRemoval.parse(LEAVE.text(), null)).contains(LEAVE);
        assertThat(UserRemoval.parse(null, null)).isEmpty();
        assertThat(UserRemoval.parse("soon 8", null)).isEmpty();
        assertThat(UserRemoval.parse(SINCE + " x", null)).isEmpty();
    }
}
