package io.redtier.operator.rediscluster.externalaccess;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExternalRestrictionsTest {

    @ParameterizedTest
    @CsvSource({
        "10.0.0.0/24, true",
        "10.1.0.0/16, true",
        "fd00::/8, true",
        "10.0.0.0/40, true",
        "10.0.0.0/16, false",
        "0.0.0.0/0, false"
    })
    void onlyRangesThatExcludeAClientApplyEarly(String wanted, boolean applies) {
        assertThat(ExternalRestrictions.narrows(List.of("10.0.0.0/16"), List.of(wanted)))
                .isEqualTo(applies);
    }
}
