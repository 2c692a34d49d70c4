package io.redtier.operator.rediscluster.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A new authority is trusted by everybody before it signs, and the old one until nobody needs it. */
class AuthoritiesTest {

    private static final Instant NOW = Instant.parse("2026-12-21T12:00:00Z");
    private static final Duration NOTICE = Duration.ofMinutes(2);

    private static Authorities next(Authorities before, String asked, Duration later) {
        return Authorities.current(Optional.ofNullable(before), "cache", asked, NOW.plus(later), NOTICE, true);
    }

    @Test
    void aRenewalThatIsAskedForOverlaps() {
        Authorities first = next(null, "", Duration.ZERO);
        assertThat(next(first, "", Duration.ofDays(1))).isEqualTo(first);

        Duration asked = Duration.ofDays(2);
        Authorities announced = next(first, "2026", asked);
        assertThat(announced.signing()).isEqualTo(first.signing());
        assertThat(announced.trusted())
                .contains(first.signing().certificate())
                .contains(announced.next().orElseThrow().certificate());
        assertThat(next(announced, "2026", asked.plusMinutes(1))).isEqualTo(announced);

        assertThat(Authorities.current(
                        Optional.of(announced),
                        "cache",
                        "2026",
                        NOW.plus(asked).plus(Duration.ofDays(6)),
                        NOTICE,
                        false))
                .as("a pod does not trust the new CA yet")
                .isEqualTo(announced);

        Authorities changed = next(announced, "2026", asked.plusMinutes(2));
        assertThat(changed.signing()).isEqualTo(announced.next().orElseThrow());
        assertThat(changed.trusted()).contains(first.signing().certificate());

        Authorities done = next(changed, "2026", asked.plusHours(2));
        assertThat(done.trusted()).isEqualTo(changed.signing().certificate());
        assertThat(next(done, "2026", asked.plusDays(9))).as("asked for once").isEqualTo(done);
    }

    @Test
    void oneThatEndsWithinAYearIsReplacedByItself() {
        Authorities first = next(null, "", Duration.ZERO);

        assertThat(next(first, "", Duration.ofDays(3284)).next()).isEmpty();
        assertThat(next(first, "", Duration.ofDays(3286)).next()).isPresent();
    }

    @Test
    void itsSecretHoldsAllOfIt() {
        Authorities announced = next(next(null, "", Duration.ZERO), "2026", Duration.ofDays(1));

        assertThat(Authorities.read(announced.data())).contains(announced);
    }
}
