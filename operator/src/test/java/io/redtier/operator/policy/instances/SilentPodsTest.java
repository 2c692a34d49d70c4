package io.redtier.operator.policy.instances;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.policy.watch.ReadyPods.Host;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SilentPodsTest {
    private SilentPods state = SilentPods.NONE;

    private static List<Host> ready(String... names) {
        return Stream.of(names).map(name -> new Host(name, true, false)).toList();
    }

    private List<String> awaitedAt(int second, List<Host> pods, String... reporting) {
        state = state.after(pods, List.of(reporting), Instant.ofEpochSecond(second));
        return state.awaited();
    }

    @Test
    void aPodThatIsNotReadyIsNotAwaitedAndReportsForNoOther() {
        List<Host> pods = List.of(new Host("a", false, false), new Host("b", true, false), new Host("c", false, true));

        assertThat(awaitedAt(0, pods, "a")).containsExactly("b");
    }

    @Test
    void theReportOfADeletedPodDoesNotCountForItsReplacement() {
        assertThat(awaitedAt(0, ready("a"), "a")).isEmpty();
        assertThat(awaitedAt(5, ready("b"), "a")).containsExactly("b");
        assertThat(awaitedAt(10, ready("b"), "a")).containsExactly("b");
        assertThat(awaitedAt(40, ready("b"), "b")).isEmpty();
        assertThat(state.reported()).containsExactly("b");
    }

    @Test
    void aPodThatNeverReportsIsIgnoredAfterTwoMinutes() {
        assertThat(awaitedAt(0, ready("a", "b"), "a")).containsExactly("b");
        assertThat(awaitedAt(119, ready("a", "b"), "a")).containsExactly("b");
        assertThat(awaitedAt(120, ready("a", "b"), "a")).isEmpty();
        assertThat(awaitedAt(300, ready("a", "b", "c"), "a")).containsExactly("c");
        assertThat(state.ignored()).containsExactly("b");
    }

    @Test
    void aRolloutThatAddsTheLibraryIsAwaitedWhileItMakesProgress() {
        awaitedAt(0, ready("new-1", "old-2", "old-3"), "new-1");
        awaitedAt(100, ready("new-1", "new-2", "old-3"), "new-1", "new-2");

        assertThat(awaitedAt(200, ready("new-1", "new-2", "old-3"), "new-1", "new-2"))
                .containsExactly("old-3");
    }

    @Test
    void aPodThatHasReportedOrHasASidecarIsAwaitedWithoutALimit() {
        List<Host> pods = List.of(new Host("a", true, false), new Host("b", true, false), new Host("c", true, true));
        awaitedAt(0, pods, "a", "b");
        state = state.withoutReports();
        awaitedAt(60, pods, "a");

        assertThat(awaitedAt(3600, pods, "a")).containsExactly("b", "c");
    }

    @Test
    void instancesWithACustomNameAreCounted() {
        assertThat(awaitedAt(0, ready("a", "b"), "shop", "shop")).isEmpty();
        assertThat(awaitedAt(5, ready("a", "b", "c"), "shop", "shop")).containsExactly("a pod");
        assertThat(awaitedAt(3600, ready("a", "b", "c"), "shop", "shop")).containsExactly("a pod");
    }

    @Test
    void twoInstancesOfOnePodDoNotCountForAnother() {
        assertThat(awaitedAt(0, ready("a", "b"), "a", "a")).containsExactly("b");
    }
}
