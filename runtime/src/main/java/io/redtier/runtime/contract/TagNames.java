package io.redtier.runtime.contract;

import io.redtier.runtime.protocol.Sha256;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/** Validates and hashes tags. Pure functions. */
public final class TagNames {
    /** Maximum number of characters of a tag. */
    public static final int MAX_LENGTH = 256;
    /** Maximum number of different tags of one value. */
    public static final int MAX_PER_VALUE = 1_000;

    private TagNames() {}

    /** Returns why a tag is invalid, and the remedy. The text does not quote the tag, which may contain user data. */
    public static Optional<String> problem(String tag) {
        if (tag == null || tag.isEmpty()) {
            return Optional.of("a tag is null or empty; use 1 to " + MAX_LENGTH + " characters");
        }
        if (tag.length() > MAX_LENGTH) {
            return Optional.of("a tag is longer than " + MAX_LENGTH + " characters; shorten or hash it");
        }
        for (int i = 0; i < tag.length(); ) {
            int character = tag.codePointAt(i);
            if (isForbidden(character)) {
                return Optional.of(String.format(
                        Locale.ROOT,
                        "a tag contains U+%04X, but commas, whitespace and control characters are not"
                                + " allowed; remove or URL-encode them",
                        character));
            }
            i += Character.charCount(character);
        }
        return Optional.empty();
    }

    private static boolean isForbidden(int character) {
        if (character > ' ' && character < 0x7f) {
            return character == ',';
        }
        return Character.isISOControl(character)
                || Character.isSpaceChar(character)
                || Character.getType(character) == Character.SURROGATE;
    }

    /**
     * Checks the tags of one value.
     *
     * @throws IllegalArgumentException if a tag is invalid, or there are too many
     */
    public static void checkForValue(Collection<String> tags) {
        tags.forEach(TagNames::check);
        if (tags.size() > MAX_PER_VALUE && tags.stream().distinct().count() > MAX_PER_VALUE) {
            throw new IllegalArgumentException(
                    "a value has more than " + MAX_PER_VALUE + " tags; use one tag for a group of items");
        }
    }

    private static void check(String tag) {
        problem(tag).ifPresent(problem -> {
            throw new IllegalArgumentException(problem);
        });
    }

    /**
     * Returns the different hashes of tags. If two tags have the same hash, invalidating one also invalidates the other.
     *
     * @throws IllegalArgumentException if a tag is invalid
     */
    public static long[] hashes(Collection<String> tags) {
        tags.forEach(TagNames::check);
        return tags.stream()
                .map(Sha256::of)
                .mapToLong(digest -> ByteBuffer.wrap(digest).getLong())
                .distinct()
                .toArray();
    }
}
