package io.redtier.benchmarks.figures;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RankingTest {
    @Test
    void sortsWholeRowsByTheirHighestRatio() {
        List<Figure> figures = List.of(
                Figure.reported("proxy: hit: CPU time", 2, ""),
                Figure.reported("proxy: hit: round trips", 9, "per request"),
                Figure.reported("library: put: CPU time", 1, ""),
                Figure.reported("library: put: Redis's CPU time", 5, ""),
                Figure.reported("library: hit: CPU time", 3, ""));

        assertThat(Ranking.worstFirst(figures)).extracting(Figure::value).containsExactly(1.0, 5.0, 3.0, 2.0, 9.0);
    }
}
