package io.redtier.httprules.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyQueryTest {
    private final KeyQuery tracking = new KeyQuery(List.of("utm_*", "fbclid"), Set.of("utm_key"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fbclid=1                               |
            fbclid&utm_=&utm_source=a=b            |
            utm_source=mail&page=2&fbclid=1&sort=a | page=2&sort=a
            b=1&utm_source=%zz&a=2&a=1             | b=1&a=2&a=1
            utm_source=mail&                       | ''
            """)
    void leavesOutNamesAndPrefixes(String query, String retained) {
        assertThat(tracking.retained(query)).isEqualTo(retained);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''
            a=1&&b=2&
            fbclid2=1&xfbclid=1&utm=1&a=fbclid
            UTM_SOURCE=mail
            %75tm_source=mail
            utm_source=mail;id=7
            utm_key=1
            utm_KEY=1
            utm_%6Bey=1
            utm_%zz=1
            """)
    void keepsOtherSecretAndAmbiguousParameters(String query) {
        assertThat(tracking.retained(query)).isEqualTo(query);
        assertThat(tracking.ignoredIn(query)).isEmpty();
    }

    @Test
    void anAsteriskLeavesOutAllButSecrets() {
        KeyQuery all = new KeyQuery(List.of("*"), Set.of("token"));

        assertThat(all.retained("a=1&token=2&b")).isEqualTo("token=2");
        assertThat(all.ignoredIn("a=1&token=2&b&a=2")).containsExactly("a", "b");
    }
}
