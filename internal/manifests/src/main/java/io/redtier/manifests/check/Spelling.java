package io.redtier.manifests.check;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import org.apache.commons.text.similarity.DamerauLevenshteinDistance;

/** Finds the word that a misspelled one probably means. Pure. */
final class Spelling {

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

    /** Returns -1 for another word. Two edits of a short word, as from path to rate, are no typing error. */
    private static int distance(String written, String word) {
        return new DamerauLevenshteinDistance(word.length() < 6 ? 1 : 2).apply(plain(written), plain(word));
    }

    private static String plain(String word) {
        return word.toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
    }
}
