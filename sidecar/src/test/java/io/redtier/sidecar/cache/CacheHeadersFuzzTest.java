package io.redtier.sidecar.cache;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.redtier.httprules.cache.CacheControlParser;
import io.vertx.core.MultiMap;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Each line of the input is the value of a header. No value causes an exception. Dates, numbers of seconds and well-formed
 * {@code Cache-Control} headers are read as by the grammars of RFC 9110 and RFC 9111, written as regular expressions.
 */
class CacheHeadersFuzzTest {
    private static final LocalDateTime NOW = LocalDateTime.of(2027, 1, 1, 0, 0);
    private static final int MAX_DIRECTIVES = 64;

    private static final String TOKEN = "[\\w!#$%&'*+.^`|~-]++";
    private static final Pattern DIRECTIVE = Pattern.compile("\\G[ \t,]*+(?<name>" + TOKEN + ")(?:=(?:(?<token>" + TOKEN
            + ")|\"(?<quoted>(?:[^\"\\\\]|\\\\.)*+)\"))?[ \t]*+(?:,|\\z)");

    private static final List<String> MONTHS =
            List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");
    private static final String WEEKDAY = "(?:mon|tue|wed|thu|fri|sat|sun)";
    private static final String MONTH = "(?<month>" + String.join("|", MONTHS) + ")";
    private static final String TIME = "(?<hour>\\d\\d):(?<minute>\\d\\d):(?<second>\\d\\d)";
    private static final List<Pattern> DATES = List.of(
            Pattern.compile(WEEKDAY + ", (?<day>\\d\\d) " + MONTH + " (?<year>\\d{4}) " + TIME + " gmt"),
            Pattern.compile("(?:mon|tues|wednes|thurs|fri|satur|sun)day, (?<day>\\d\\d)-" + MONTH + "-(?<year>\\d\\d) "
                    + TIME + " gmt"),
            Pattern.compile(WEEKDAY + " " + MONTH + " (?<day>[ \\d]\\d) " + TIME + " (?<year>\\d{4})"));

    @FuzzTest
    void headers(byte[] input) {
        List<String> values = List.of(new String(input, ISO_8859_1).split("\n", -1));
        for (String value : values) {
            assertThat(HttpDates.millis(value, millis(NOW))).isEqualTo(date(value));
            assertThat(CacheControlParser.seconds(value)).isEqualTo(seconds(value));
            checkArguments(CacheControlParser.ofResponse(
                    MultiMap.caseInsensitiveMultiMap().add("CDN-Cache-Control", value)));
        }
        CacheControlParser parsed = CacheControlParser.of(values);
        checkArguments(parsed);
        directives(values)
                .ifPresent(expected -> assertThat(parsed).isEqualTo(new CacheControlParser(expected, false, false)));
    }

    private static void checkArguments(CacheControlParser parsed) {
        parsed.values()
                .forEach((name, value) -> assertThat(parsed.millis(name, -1)).isEqualTo(seconds(value) * 1000));
    }

    /** Returns the directives; empty if a header is not well-formed, or has too many. */
    private static Optional<Map<String, String>> directives(List<String> headers) {
        Map<String, String> directives = new HashMap<>();
        for (String header : headers) {
            Matcher directive = DIRECTIVE.matcher(header);
            int end = 0;
            while (directive.find()) {
                end = directive.end();
                String argument = directive.group(directive.group("token") == null ? "quoted" : "token");
                directives.putIfAbsent(
                        directive.group("name").toLowerCase(Locale.ROOT), argument == null ? "" : argument);
            }
            if (directives.size() >= MAX_DIRECTIVES || !header.substring(end).matches("[ \t,]*")) {
                return Optional.empty();
            }
        }
        return Optional.of(directives);
    }

    private static long seconds(String text) {
        return text.matches("\\d+")
                ? new BigInteger(text).min(BigInteger.TWO.pow(31)).longValueExact()
                : 0;
    }

    private static OptionalLong date(String text) {
        for (Pattern form : DATES) {
            Matcher date = form.matcher(text.toLowerCase(Locale.ROOT));
            if (date.matches()) {
                boolean shortYear = date.group("year").length() == 2;
                try {
                    LocalDateTime time = LocalDateTime.of(
                            number(date, "year") + (shortYear ? 2000 : 0),
                            MONTHS.indexOf(date.group("month")) + 1,
                            number(date, "day"),
                            number(date, "hour"),
                            number(date, "minute"),
                            number(date, "second"));
                    return OptionalLong.of(
                            millis(shortYear && time.isAfter(NOW.plusYears(50)) ? time.minusYears(100) : time));
                } catch (DateTimeException e) {
                    return OptionalLong.empty();
                }
            }
        }
        return OptionalLong.empty();
    }

    private static int number(Matcher date, String group) {
        return Integer.parseInt(date.group(group).strip());
    }

    private static long millis(LocalDateTime time) {
        return time.toInstant(ZoneOffset.UTC).toEpochMilli();
    }
}
