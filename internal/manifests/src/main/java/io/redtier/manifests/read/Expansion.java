package io.redtier.manifests.read;

/** Limits what all files together expand to, so that aliases cannot exhaust the memory. Not thread-safe. */
final class Expansion {

    static final int MAX_VALUES = 500_000;

    private long values;
    private long characters;

    void add(long moreValues, long moreCharacters, int line) throws SyntaxException {
        values += moreValues;
        characters += moreCharacters;
        if (isExceeded()) {
            throw new SyntaxException(
                    line,
                    "with their aliases expanded, the files have more than " + MAX_VALUES + " values or "
                            + (SourceFiles.MAX_BYTES >> 20) + " MiB; remove nested aliases, or check fewer files");
        }
    }

    long values() {
        return values;
    }

    long characters() {
        return characters;
    }

    boolean isExceeded() {
        return values > MAX_VALUES || characters > SourceFiles.MAX_BYTES;
    }
}
