package io.redtier.operator.acl;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PrefixGrantsTest {

    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
    private static final Duration GRACE = Duration.ofMinutes(5);
    private static final Set<String> NEEDED = Set.of("new:");

    @Test
    void aPrefixWithoutAStoredDeadlineGetsOneGracePeriod() {
        PrefixGrants first = PrefixGrants.parse(List.of("old:", "new:"), null).needing(NEEDED, NOW, GRACE);
        assertThat(first.text()).isEqualTo("old: 2027-01-01T00:05:00Z");

        PrefixGrants read = PrefixGrants.parse(first.permitted(), first.text());

        assertThat(read.needing(NEEDED, NOW.plusSeconds(299), GRACE)).isEqualTo(first);
        PrefixGrants expired = read.needing(NEEDED, NOW.plus(GRACE), GRACE);
        assertThat(expired.permitted()).isEqualTo(NEEDED);
        assertThat(expired.accessible()).contains("old:");
    }

    @Test
    void anUnreadableDeadlineHasExpired() {
        assertThat(PrefixGrants.parse(List.of("a:", "b:"), "a: soon\n\nb:")
                        .needing(NEEDED, NOW, GRACE)
                        .permitted())
                .isEqualTo(NEEDED);
    }

    @Test
    void aConfirmationDoesNotCoverALaterRevocation() {
        PrefixGrants revoked =
                PrefixGrants.parse(List.of("new:", "rl:shop:api:"), null).revoking(any -> true, NOW);
        Map<String, Instant> checked = revoked.revokedUntil(NOW);
        PrefixGrants again = revoked.needing(NEEDED, NOW, GRACE).revoking(any -> true, NOW.plusSeconds(1));

        assertThat(checked).containsOnlyKeys("new:");
        assertThat(revoked.confirming(checked)).isEqualTo(PrefixGrants.NONE);
        assertThat(again.confirming(checked)).isEqualTo(again);
    }
}
