package io.redtier.operator.rediscluster.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a computation is repeated. */
class LastResultsTest {

    private record Words(String text) implements LastResults.Computation<List<String>> {
        @Override
        public List<String> compute() {
            return Arrays.asList(text.split(" ", -1));
        }
    }

    private record Length(String text) implements LastResults.Computation<Integer> {
        @Override
        public Integer compute() {
            return text.length();
        }
    }

    @Test
    void eachKindKeepsItsResultUntilItsArgumentsChange() {
        LastResults results = new LastResults();
        List<String> first = results.get(new Words("a b"));

        assertThat(results.get(new Length("a b"))).isEqualTo(3);
        assertThat(results.get(new Words("a b"))).isSameAs(first);
        assertThat(results.get(new Words("c"))).containsExactly("c");
    }
}
