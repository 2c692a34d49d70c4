package io.redtier.operator.rediscluster.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MinReplicasTest {

    @ParameterizedTest
    @CsvSource({
        "0, 10, 900000000, 1000042000, 10",
        "2, 3, 900000002, 1000042002, 3",
        "0, 0, 900000500, 1000042500, 10",
        "499, 0, 900000999, 1000042999, 10"
    })
    void writesAndLiftsTheReleasedEncodings(long toWrite, long lag, long isolation, long migration, long fencedLag) {
        MinReplicas before = new MinReplicas(toWrite, lag);

        assertThat(before.withIsolationFence()).isEqualTo(new MinReplicas(isolation, fencedLag));
        assertThat(before.withMigrationFence(42)).isEqualTo(new MinReplicas(migration, fencedLag));
        assertThat(new MinReplicas(isolation, fencedLag).lifted()).isEqualTo(before);
        assertThat(new MinReplicas(migration, fencedLag).lifted()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({
        "many, false, false, 0",
        "499, false, false, 499",
        "501, false, false, 0",
        "899999999, false, false, 0",
        "900000000, true, false, 0",
        "900000999, true, false, 499",
        "900001000, false, false, 0",
        "1000000000, false, true, 0"
    })
    void recognizesAFenceByItsRange(String value, boolean isolation, boolean migration, long lifted) {
        MinReplicas settings = MinReplicas.of(Map.of("min-replicas-to-write", value));

        assertThat(settings.isIsolationFence()).isEqualTo(isolation);
        assertThat(settings.isMigrationFence()).isEqualTo(migration);
        assertThat(settings.lifted().toWrite()).isEqualTo(lifted);
    }

    @Test
    void onlyItsOwnerCompletesAMigrationFence() {
        MinReplicas interrupted = new MinReplicas(1_096_354_500, 0);

        assertThat(interrupted.withMigrationFence(MinReplicas.owner("abc")))
                .isEqualTo(new MinReplicas(1_096_354_500, 10));
        assertThatIllegalStateException().isThrownBy(() -> interrupted.withMigrationFence(42));
        assertThatIllegalStateException().isThrownBy(interrupted::withIsolationFence);
    }

    @Test
    void theFenceOfAnUnconfirmedPrimaryTakesEffectAndKeepsAHigherValue() {
        assertThat(new MinReplicas(0, 0).withUnconfirmedFence(2)).isEqualTo(new MinReplicas(2, 10));
        assertThat(new MinReplicas(900_000_001, 3).withUnconfirmedFence(2)).isEqualTo(new MinReplicas(900_000_001, 3));
    }
}
