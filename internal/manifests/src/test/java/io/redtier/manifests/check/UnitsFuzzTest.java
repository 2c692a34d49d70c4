package io.redtier.manifests.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.fabric8.kubernetes.api.model.Quantity;
import io.redtier.crds.values.QuantityLimits;
import io.redtier.crds.values.ValueWarnings;
import io.redtier.runtime.document.values.Durations;
import io.redtier.runtime.document.values.Sizes;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Reads each line as a duration, a size and a quantity. Durations agree with the CRDs' pattern and with the JDK's ISO
 * parser, and sizes agree with fabric8's quantities. Both have an equal round trip, and are rejected only with
 * IllegalArgumentException. A quantity that {@link QuantityLimits} allows is small enough to calculate with.
 */
class UnitsFuzzTest {

    private static final Pattern AFTER_UNIT = Pattern.compile("(?<=[a-z])(?=[0-9])");
    private static final Duration TOO_LONG = Duration.ofHours(100_000);

    /** The quantities that the CRDs accept. */
    private static final Pattern QUANTITY =
            Pattern.compile("[+-]?([0-9]+[.]?[0-9]*|[.][0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?[0-9]+)?");

    @FuzzTest
    void parse(byte[] input) {
        for (String text : new String(input, StandardCharsets.UTF_8).split("\n", -1)) {
            checkDuration(text);
            checkSize(text);
            checkQuantity(text);
        }
    }

    private static void checkDuration(String text) {
        Optional<Duration> expected = Optional.of(text)
                .filter(written -> written.matches("([0-9]{1,12}(d|h|m|s|ms)){1,5}"))
                .map(UnitsFuzzTest::sum)
                .filter(sum -> sum.compareTo(TOO_LONG) < 0);

        assertThat(attempt(() -> Durations.parseExtended(text))).isEqualTo(expected);
        assertThat(attempt(() -> Durations.parse(text)))
                .isEqualTo(expected.filter(sum -> text.matches(io.redtier.crds.Durations.PATTERN)));
        expected.ifPresent(
                sum -> assertThat(Durations.parse(Durations.format(sum))).isEqualTo(sum));
    }

    private static Duration sum(String text) {
        return AFTER_UNIT
                .splitAsStream(text)
                .map(part -> part.endsWith("ms")
                        ? Duration.parse("PT" + part.replace("m", "")).dividedBy(1000)
                        : Duration.parse((part.endsWith("d") ? "P" : "PT") + part))
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static void checkSize(String text) {
        Optional<Long> expected = Optional.of(text)
                .filter(written -> written.length() <= 40 && written.matches("[0-9]+([.][0-9]+)?([KMGT]i|[kMGT])?"))
                .map(UnitsFuzzTest::bytes)
                .filter(bytes -> bytes.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) <= 0)
                .map(BigDecimal::longValueExact);

        assertThat(attempt(() -> Sizes.parse(text))).isEqualTo(expected);
        expected.ifPresent(bytes -> assertThat(Sizes.parse(Sizes.format(bytes))).isEqualTo(bytes));
    }

    private static void checkQuantity(String text) {
        if (QUANTITY.matcher(text).matches() && !QuantityLimits.isExceeded("memory", "maxMemory", text)) {
            BigDecimal amount = new Quantity(text).getNumericalAmount();

            assertThat(bytes(text).precision()).isLessThan(200);
            assertThat(ValueWarnings.ofCluster(Map.of("memory", Map.of("maxMemory", text))))
                    .hasSize(amount.compareTo(BigDecimal.valueOf(1 << 20)) < 0 ? 1 : 0);
        }
    }

    private static BigDecimal bytes(String quantity) {
        return new Quantity(quantity).getNumericalAmount().setScale(0, RoundingMode.CEILING);
    }

    private static <T> Optional<T> attempt(Supplier<T> parser) {
        try {
            return Optional.of(parser.get());
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageContaining("; use ");
            return Optional.empty();
        }
    }
}
