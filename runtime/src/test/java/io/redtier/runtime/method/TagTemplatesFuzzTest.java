package io.redtier.runtime.method;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.redtier.runtime.contract.TagNames;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * The input is the value of an annotation, read as a tag and as a TTL. A rejection is the documented exception, which names
 * the method. A tag whose placeholders are all in a table is accepted if its text is valid, and yields the same tags as
 * substitution from that table. A TTL that names a known value yields that value.
 */
class TagTemplatesFuzzTest {
    record Brand(String name) {}

    record Item(long id, Optional<Brand> brand, Instant until) {}

    interface Shop {
        CompletionStage<List<Item>> search(String category, int[] sizes, Duration ttl);
    }

    private static final Method METHOD = Shop.class.getMethods()[0];
    private static final Instant NOW = Instant.EPOCH;
    private static final Object[] ARGUMENTS = {"hats", new int[] {6, 5}, Duration.ofMinutes(1)};
    private static final List<Item> RESULT = List.of(
            new Item(1, Optional.of(new Brand("acme")), NOW.plusSeconds(30)),
            new Item(2, Optional.empty(), NOW.plusSeconds(20)));
    private static final Map<String, List<String>> TEXTS = Map.of(
            "{#p0}", List.of("hats"),
            "{#p1}", List.of("6", "5"),
            "{#p2}", List.of("PT1M"),
            "{#result.id}", List.of("1", "2"),
            "{#result.brand.name}", List.of("acme"));
    private static final Map<String, Long> SECONDS = Map.of("#p1", 5L, "#p2", 60L, "#result.until", 20L);
    /** Each placeholder can double the number of tags. */
    private static final int MAX_PLACEHOLDERS = 8;

    @FuzzTest
    void annotation(byte[] input) {
        String text = new String(input, UTF_8);
        checkTag(text);
        checkTtl(text);
    }

    private static void checkTag(String tag) {
        String literal = tag;
        for (String placeholder : TEXTS.keySet()) {
            literal = literal.replace(placeholder, "-");
        }
        boolean isKnown = literal.chars().noneMatch(character -> "{#}".indexOf(character) >= 0);
        boolean isValid = TagNames.problem(literal).isEmpty();
        TagTemplates templates;
        try {
            templates = TagTemplates.parse(new String[] {tag}, METHOD);
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageContaining("Shop.search: ");
            assertThat(isKnown && isValid).as("a valid tag was rejected").isFalse();
            return;
        }
        long placeholders = tag.chars().filter(character -> character == '{').count();
        assertThat(tag.chars().filter(character -> character == '#').count()).isEqualTo(placeholders);
        assertThat(tag.chars().filter(character -> character == '}').count()).isEqualTo(placeholders);
        assertThat(templates.usesResult()).isEqualTo(tag.contains("{#result"));
        if (isKnown && placeholders <= MAX_PLACEHOLDERS) {
            assertThat(isValid).as("the accepted tag is valid").isTrue();
            assertThat(templates.evaluate(ARGUMENTS, RESULT)).isEqualTo(substitute(tag));
        }
    }

    private static Set<String> substitute(String tag) {
        int start = tag.indexOf('{');
        if (start < 0) {
            return Set.of(tag);
        }
        int end = tag.indexOf('}') + 1;
        Set<String> tags = new HashSet<>();
        for (String text : TEXTS.get(tag.substring(start, end))) {
            tags.addAll(substitute(tag.substring(0, start) + text + tag.substring(end)));
        }
        return tags;
    }

    private static void checkTtl(String text) {
        Duration ttl;
        try {
            ttl = TtlExpression.parse(text, METHOD).evaluate(ARGUMENTS, RESULT, NOW);
        } catch (IllegalArgumentException e) {
            assertThat(SECONDS).doesNotContainKey(text);
            assertThat(e.getMessage()).containsAnyOf("Shop.search", "cannot read the property", "cannot be part of");
            return;
        }
        if (SECONDS.containsKey(text)) {
            assertThat(ttl).hasSeconds(SECONDS.get(text));
        }
    }
}
