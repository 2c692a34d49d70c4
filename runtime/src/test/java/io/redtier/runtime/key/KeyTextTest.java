package io.redtier.runtime.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KeyTextTest {
    private record Place(String tenant, String item) {}

    private record Unstable(byte[] bytes) {}

    @Test
    void aKeyReadsAsItIs() {
        assertThat(KeyText.of("42")).isEqualTo("42");
        assertThat(KeyText.of(42L)).isEqualTo("42");
        assertThat(KeyText.of(LocalDate.of(2026, 12, 22))).isEqualTo("2026-12-22");
        assertThat(KeyText.of(List.of("lamp", 1))).isEqualTo("(lamp,1)");
        assertThat(KeyText.of(new Place("ann", "lamp"))).isEqualTo("(ann,lamp)");
        assertThat(KeyText.of(List.of())).isEqualTo("()");
    }

    /** Instances of version 1.4.0 lock and cache under the same texts. */
    @Test
    void setsAreSortedAtEveryDepthAndListsAreNot() {
        assertText(inOrder("bob", "eve", "ann"), "(ann,bob,eve)");
        assertText(inOrder(10, 9), "(9,10)");
        assertText(inOrder("aa", "b"), "(b,aa)");
        assertText(List.of("b", "a"), "(b,a)");
        assertText(List.of("z", inOrder("b", "a")), "(z,(a\\,b\\))");
        assertText(inOrder(inOrder("d", "c"), inOrder("b", "a")), "((a\\,b\\),(c\\,d\\))");
    }

    private static Set<Object> inOrder(Object... elements) {
        return new LinkedHashSet<>(List.of(elements));
    }

    private static void assertText(Object key, String text) {
        assertThat(KeyText.of(key)).isEqualTo(text);
        assertThat(KeyText.ofCall(key)).isEqualTo(text);
    }

    @Test
    void differentThingsHaveDifferentKeys() {
        List<Object> all = List.of(
                "a,b",
                List.of("a", "b"),
                "(a,b)",
                List.of("a,b", ""),
                List.of("a", ",b"),
                List.of("a)", "b"),
                List.of("a", "b)"),
                List.of(List.of("a", "b"), "c"),
                List.of("(a,b)", "c"),
                List.of("a", List.of("b", "c")),
                new Place("x, item=y", "z"),
                new Place("x", "y, item=z"),
                "()",
                List.of(),
                "",
                "x".repeat(5000) + 1,
                "x".repeat(5000) + 2);
        Set<String> texts = new HashSet<>();
        all.forEach(key -> assertThat(texts.add(KeyText.of(key))).as("%s", key).isTrue());
        assertThat(texts).allMatch(text -> !text.isEmpty() && text.length() <= 1024);
    }

    @Test
    void whatOtherProcessesWriteOtherwiseIsRefused() {
        for (Object key : List.of(new Object(), new Unstable(new byte[1]), new int[] {1})) {
            assertThatThrownBy(() -> KeyText.of(key))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("use an identifying property");
        }
    }
}
