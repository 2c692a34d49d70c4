package io.redtier.operator.usage;

import static io.redtier.operator.usage.Usages.BANNERS;
import static io.redtier.operator.usage.Usages.PRODUCTS;
import static io.redtier.operator.usage.Usages.REPORTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.redtier.operator.usage.Sample.Group;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Simulates a node with 100,000 keys, which a pass covers in ten rounds. */
class EstimatorTest {

    private static final int KEYS = 100_000;
    private static final int ROUND = 10_000;
    private static final byte[] KEY = {'k'};

    private final Estimator estimator = new Estimator();
    private final Random random = new Random(50);

    @Test
    void estimatesDoNotMoveDuringAPassOverTheSameData() {
        pass(0.06);
        Amount exact = estimator.owners().get(BANNERS);

        for (int i = 0; i < 9; i++) {
            estimator.add(round(0.06), KEYS, false);
            assertThat(estimator.owners().get(BANNERS)).isEqualTo(exact);
        }
    }

    @Test
    void growthAndDeletionShowAfterOneRound() {
        pass(0.06);

        estimator.add(round(0.5), KEYS, false);
        assertThat(estimator.owners().get(BANNERS).bytes()).isCloseTo(50_000_000, withinPercentage(10));

        estimator.add(round(0), KEYS, false);
        assertThat(estimator.owners()).doesNotContainKey(BANNERS);
    }

    @Test
    void oneBigKeyEarlyInTheFirstPassCannotExceedABudgetByExtrapolation() {
        Sample round = round(0);
        round.addKey(Group.of(REPORTS, 1_000_000, false), KEY, 1_000_000);

        estimator.add(round, KEYS, false);

        assertThat(estimator.owners().get(REPORTS).bytes()).isGreaterThan(9_000_000);
        assertThat(estimator.owners().get(REPORTS).minBytes()).isEqualTo(1_000_000);
    }

    @Test
    void roundsBeforeTheLastPassAreForgotten() {
        estimator.add(round(0.5), KEYS, false);
        estimator.add(new Sample(), 0, true);
        estimator.add(new Sample(), 0, true);

        assertThat(estimator.owners()).isEmpty();
    }

    private void pass(double banners) {
        for (int i = 1; i <= KEYS / ROUND; i++) {
            estimator.add(round(banners), KEYS, i == KEYS / ROUND);
        }
    }

    private Sample round(double banners) {
        Sample sample = new Sample();
        for (int i = 0; i < ROUND; i++) {
            sample.addKey(Group.of(random.nextDouble() < banners ? BANNERS : PRODUCTS, 1000, false), KEY, 1000);
        }
        return sample;
    }
}
