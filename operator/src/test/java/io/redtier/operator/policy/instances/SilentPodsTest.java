package io.redtier.operator.policy.instances;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.operator.policy.watch.ReadyPods.Host;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SilentPodsTest {
    private SilentPods state = SilentPods.NONE;

    private static List<Host> ready(String... names) {
        return Stream.of(names)
                .map(name -> new Host(name, name, true, false, false))
                .toList();
    }

    private List<String> awaitedAt(int second, List<Host> pods, String... reporting) {
        Map<String, String> instances = new HashMap<>();
        for (String name : reporting) {
            instances.put(instances.containsKey(name) ? name + " again" : name, name);
        }
        state = state.after("shop", pods, instances, Instant.ofEpochSecond(second));
        return state.awaited().stream().map(Host::name).toList();
    }

    @Test
    void aPodThatIsNotReadyIsNotAwaitedAndReportsForNoOther() {
        List<Host> pods = List.of(
                new Host("a", "a", false, false, false),
                new Host("b", "b", true, false, false),
                new Host("c", "c", false, true, false));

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
        assertThat(state.ignored()).isEqualTo(ready("b"));
    }

    @Test
    void anIgnoredPodStaysIgnoredWhileTheOnlyInstanceIsReplaced() {
        awaitedAt(0, ready("a", "b"), "a");
        awaitedAt(120, ready("a", "b"), "a");
        state = state.withoutReports();

        assertThat(awaitedAt(150, ready("b", "c"), "c")).isEmpty();
    }

    @Test
    void aPodInheritsNothingFromAnEarlierPodOfItsName() {
        Host other = new Host("a", "a", true, false, false);
        List<Host> second = List.of(other, new Host("b", "second", true, false, false));
        awaitedAt(0, ready("a", "b"), "a", "b");

        assertThat(awaitedAt(10, second, "a", "b")).as("the earlier report").containsExactly("b");
        assertThat(awaitedAt(130, second, "a")).isEmpty();
        assertThat(awaitedAt(140, List.of(other, new Host("b", "third", true, false, false)), "a"))
                .containsExactly("b");
    }

    @Test
    void theReportOfAPodThatTheOperatorNeverSawCountsForNoOther() {
        assertThat(awaitedAt(0, ready("shop-7d9f8b-x2k4c"), "shop-5c6db-q8w7z")).containsExactly("shop-7d9f8b-x2k4c");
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
        List<Host> pods = List.of(
                new Host("a", "a", true, false, false),
                new Host("b", "b", true, false, false),
                new Host("c", "c", true, true, false));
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

    @Test
    void aReadyPodThatLacksItsSidecarIsAwaitedWhateverIsReported() {
        List<Host> pods = List.of(
                new Host("a", "a", true, true, false),
                new Host("b", "b", true, false, true),
                new Host("c", "c", false, false, true));
        awaitedAt(0, pods, "a");

        assertThat(awaitedAt(3600, pods, "a")).containsExactly("b");
        assertThat(awaitedAt(3601, pods, "a", "custom")).containsExactly("b");
        assertThat(awaitedAt(3602, pods, "a", "b")).containsExactly("b");
    }
}
