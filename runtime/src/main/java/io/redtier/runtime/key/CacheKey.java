package io.redtier.runtime.key;

import java.util.Arrays;
import java.util.HexFormat;

/**
 * The key of a Spring or Quarkus cache as Redis and other instances know it. Several keys can have the same text; the
 * identity tells them apart.
 *
 * @param text     the key in Redis, without prefix
 * @param identity equal exactly for equal keys
 * @param isSimple whether the text is made of scalars only, so that clients which know only the text may share the entry
 */
public record CacheKey(String text, String identity, boolean isSimple) {
    private static final int DIGEST_BYTES = 16;

    /** Returns the key for an object that the application uses as one. */
    public static CacheKey of(Object key) throws UnstableKeyException {
        String identity;
        try {
            identity = KeyIdentity.of(key);
        } catch (RuntimeException e) {
            // Such as a lazy collection whose session is closed.
            throw new UnstableKeyException(
                    key.getClass(), "cannot be read (" + e.getClass().getName() + ")", true);
        }
        String text = readableText(key);
        if (text == null) {
            return new CacheKey(
                    '#' + HexFormat.of().formatHex(Digests.sha256(identity), 0, DIGEST_BYTES), identity, false);
        }
        boolean simple = key instanceof KeyParts several
                ? Arrays.stream(several.parts()).allMatch(part -> KeyText.isScalar(part) && !"null".equals(part))
                : KeyText.isScalar(key);
        return new CacheKey(text, identity, simple);
    }

    /**
     * Returns the text under which write-behind hands a change to the application's writer.
     *
     * @throws IllegalArgumentException if the key has no readable text
     */
    public static String textForWriter(Object key) {
        return KeyText.of(asList(key));
    }

    private static String readableText(Object key) {
        // An exception with its stack trace would slow down every call with a key such as a Pageable.
        boolean accepted = key instanceof KeyParts several
                ? Arrays.stream(several.parts()).allMatch(KeyText::acceptsClassOf)
                : KeyText.acceptsClassOf(key);
        if (!accepted) {
            return null;
        }
        try {
            return textForWriter(key);
        } catch (IllegalArgumentException notAcceptedByKeyText) {
            return null;
        }
    }

    private static Object asList(Object key) {
        return key instanceof KeyParts several ? Arrays.asList(several.parts()) : key;
    }
}
