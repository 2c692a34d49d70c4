package io.redtier.manifests.check;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** Finds the word that a misspelled one probably means. Pure. */
final class Spelling {

    private static final LevenshteinDistance AT_MOST_TWO = new LevenshteinDistance(2);

    private Spelling() {}

    static Optional<String> closest(String written, Collection<String> known) {
        return known.stream()
                .filter(word -> distance(written, word) >= 0)
                .min(Comparator.comparingInt((String word) -> distance(written, word))
                        .thenComparing(Comparator.naturalOrder()));
    }

    /** Returns the end of a message that suggests the closest word, or else lists all. */
    static String remedy(String written, Collection<String> known) {
        return closest(written, known)
                .map(word -> "did you mean " + word + "?")
                .orElseGet(() -> "use one of " + String.join(", ", known));
    }

    private static int distance(String one, String other) {
        return AT_MOST_TWO.apply(plain(one), plain(other));
    }

    private static String plain(String word) {
        return word.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }
}
