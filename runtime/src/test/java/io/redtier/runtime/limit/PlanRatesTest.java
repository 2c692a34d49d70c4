package io.redtier.runtime.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitPlans;
import io.redtier.runtime.identity.Identity;
import io.redtier.runtime.identity.TokenResult;
import io.redtier.runtime.testing.Documents;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlanRatesTest {
    private static final PreparedLimit LIMIT = new PreparedLimit(
            "api",
            Documents.limit(
                            "api",
                            LimitEntry.Algorithm.LeakyBucket,
                            new LimitEntry.Rate(1, Duration.ofMinutes(1), null, 5L))
                    .withPlans(
                            new LimitPlans(
                                    LimitPlans.Source.Claim,
                                    "roles",
                                    List.of(
                                            new LimitPlans.Plan("pro", 100, null, 50L),
                                            new LimitPlans.Plan("free", 10, null, null))),
                            List.of()));

    @ParameterizedTest
    @CsvSource({"free, 10, 5", "pro, 100, 50", "free pro admin, 100, 50", "admin, 1, 5", "admin user, 1, 5"})
    void theFirstListedPlanOfAClaimApplies(String roles, long limit, long queueSize) {
        Identity identity = new Identity(TokenResult.VALID, "issuer", Map.of("roles", List.of(roles.split(" ", -1))));
        LimitCall call = LIMIT.call(
                "ann",
                RequestAttributes.builder()
                        .header("roles", "pro")
                        .fromTrustedProxy(true)
                        .build(),
                identity);
        assertThat(call.policy().rate()).isEqualTo(new LimitEntry.Rate(limit, Duration.ofMinutes(1), null, queueSize));
        assertThat(call.limit().key("ann")).isEqualTo(LIMIT.key("ann"));
    }
}
