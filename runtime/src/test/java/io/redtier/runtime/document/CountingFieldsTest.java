package io.redtier.runtime.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.runtime.declared.DeclaredPolicies;
import io.redtier.runtime.testing.Documents;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans, overrides, calendars, leases and response costs in the policy document. */
class CountingFieldsTest {
    private static final String FIXED = "'algorithm': 'FixedWindow', 'rate': {'limit': 10, 'window': '1m'}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'algorithm': 'CalendarWindow', 'rate': {'limit': 1} | calendar.period: is missing
            'algorithm': 'CalendarWindow', 'rate': {'limit': 1}, 'calendar': {'period': 'Day', 'timeZone': 'Berlin'} | use an IANA name
            'algorithm': 'CalendarWindow', 'rate': {'limit': 1, 'window': '1h'}, 'calendar': {'period': 'Day'} | rate.window: does not apply
            'algorithm': 'Concurrency', 'rate': {'limit': 5}, 'cost': 2 | cost: does not apply
            'algorithm': 'Concurrency', 'rate': {'limit': 5}, 'lease': '1s' | is too short
            'algorithm': 'Concurrency', 'rate': {'limit': 5}, 'responseCost': {'header': 'X'} | responseCost: does not apply
            'algorithm': 'FixedWindow', 'rate': {'limit': 5} | rate.window: is missing
            'algorithm': 'SlidingWindowLog', 'rate': {'limit': 5, 'window': '1m'}, 'reservation': {} | reservation: does not apply
            'algorithm': 'Concurrency', 'rate': {'limit': 5}, 'reservation': {} | reservation: does not apply
            'algorithm': 'LeakyBucket', 'rate': {'limit': 5, 'window': '1m', 'queueSize': 1}, 'reservation': {} | reservation: does not apply
            FIXED, 'reservation': {}, 'responseCost': {'header': 'X'} | reservation: cannot be combined
            FIXED, 'reservation': {'percent': 26} | reservation.percent
            'rate': {'limit': 5}, 'calendar': {'period': 'Day'} | applies only to algorithm CalendarWindow
            FIXED, 'lease': '10s' | applies only to algorithm Concurrency
            FIXED, 'responseCost': {'header': 'Content-Length'} | use a dedicated header
            FIXED, 'plans': {'from': 'Claim', 'name': 'plan', 'rates': [{'name': 'a', 'limit': 1}]} | jwt: is missing
            FIXED, 'plans': {'rates': [{'name': 'a', 'limit': 1}, {'name': 'a', 'limit': 2}]} | is listed twice
            FIXED, 'plans': {'rates': [{'name': 'a', 'limit': 1, 'burst': 5}]} | applies only to algorithm TokenBucket
            FIXED, 'cost': 5, 'plans': {'rates': [{'name': 'a', 'limit': 1}]} | less than the cost 5
            FIXED, 'overrides': [{'subjects': ['a'], 'plan': 'gold'}] | is not listed in plans.rates
            FIXED, 'overrides': [{'subjects': ['a']}] | overrides[0].limit: is missing
            FIXED, 'overrides': [{'subjects': ['a', 'a'], 'limit': 1}] | subjects[1]: is already listed
            """)
    void rejectsWithTheFieldAndARemedy(String fields, String message) {
        assertThatThrownBy(() -> Documents.limits("{'l': {" + fields.replace("FIXED", FIXED) + "}}"))
                .isInstanceOf(InvalidDocumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void theDefaultAlgorithmIsSlidingWindowCounter() {
        assertThat(Documents.limits("{'l': {'rate': {'limit': 10, 'window': '1m'}}}")
                        .get("l")
                        .algorithm())
                .isEqualTo(LimitEntry.Algorithm.SlidingWindowCounter);
    }

    @Test
    void aReservationHasADefaultAndIsWritten() {
        Map<String, LimitEntry> limits = Documents.limits("{'l': {" + FIXED + ", 'reservation': {}}}");
        assertThat(limits.get("l").reservation().percent()).isEqualTo(5);
        assertThat(PolicyDocuments.write(Documents.document(Documents.standalone("127.0.0.1:1"), limits)))
                .asString(StandardCharsets.UTF_8)
                .contains("reservation");
    }

    @Test
    void anOverrideOfASecretKeyMustBeHashed() {
        String limit = "{'l': {" + FIXED
                + ", 'key': [{'from': 'Header', 'name': 'X-API-Key', 'secret': true}], 'overrides': [{'subjects': ['%s'], 'limit': 1}]}}";
        assertThatThrownBy(() -> Documents.limits(limit.replace("%s", "sk-live-1")))
                .hasMessageContaining("is not hashed")
                .hasMessageNotContaining("sk-live-1");
        assertThat(Documents.limits(limit.replace("%s", "sha256:" + "0".repeat(32))))
                .hasSize(1);
    }

    private static Map<String, LimitEntry> withOverrides(int subjects) {
        return Documents.limits(IntStream.range(0, subjects)
                .mapToObj(
                        i -> String.format(Locale.ROOT, "{'subjects': ['sha256:%032x'], 'limit': %d}", i, 100_000 + i))
                .collect(Collectors.joining(",", "{'l': {" + FIXED + ", 'overrides': [", "]}}")));
    }

    @Test
    void tenThousandOverridesFitIntoADocument() {
        byte[] written =
                PolicyDocuments.write(Documents.document(Documents.standalone("127.0.0.1:1"), withOverrides(10_000)));
        assertThat(written.length).isLessThan(900 * 1024);
        assertThatThrownBy(() -> withOverrides(10_001)).hasMessageContaining("list at most 10000");
    }

    @Test
    void propertiesDeclarePlansAndOverrides() {
        LimitEntry limit = DeclaredPolicies.of(Map.of(
                        "redtier.limits.api.algorithm", "calendar-window",
                        "redtier.limits.api.rate.limit", "10",
                        "redtier.limits.api.calendar.period", "month",
                        "redtier.limits.api.key", "Principal",
                        "redtier.limits.api.plans.rates", "free:100,pro:1000",
                        "redtier.limits.api.overrides[0].subjects", "acme, globex",
                        "redtier.limits.api.overrides[0].plan", "pro"))
                .orElseThrow()
                .document()
                .limits()
                .get("api");
        assertThat(limit.plans().rates()).extracting(LimitPlans.Plan::limit).containsExactly(100L, 1000L);
        assertThat(limit.overrides().get(0).subjects()).containsExactly("acme", "globex");
    }
}
