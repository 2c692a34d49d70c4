package io.redtier.benchmarks.figures;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The form of figures, not what they say. */
class FigureTest {
    private static final List<Figure> FIGURES = List.of(
            new Figure("most", 3, "ms", 2), new Figure("least", 3, "", 2.0, true), Figure.reported("alone", 0.5, "s"));

    @Test
    void aCellSaysWhichWayAGoalGoes() {
        assertThat(FIGURES).extracting(Figure::cell).containsExactly("**3 ms** (goal ≤2)", "3 (goal ≥2)", "0.50 s");
    }

    @Test
    void aLineSaysWhetherAGoalIsMet() {
        assertThat(FIGURES.get(0).text()).contains("goal:").endsWith("NOT MET");
        assertThat(FIGURES.get(1).text()).contains(">= 2").endsWith(" met");
        assertThat(FIGURES.get(2).text()).endsWith("0.50 s").doesNotContain("goal");
    }

    @Test
    void withoutAGoalNothingIsMetOrMissed(@TempDir Path folder) throws Exception {
        Figure.write(FIGURES, folder.resolve("figures.json"));

        var written = new ObjectMapper().readTree(folder.resolve("figures.json").toFile());
        assertThat(written.get(0).get("met").asBoolean(true)).isFalse();
        assertThat(written.get(2).get("goal").isNull()).isTrue();
        assertThat(written.get(2).get("met").isNull()).isTrue();
    }
}
