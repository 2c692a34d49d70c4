package io.redtier.kubectl.text;

import java.util.Locale;

/** Text of others, such as keys and messages, that does nothing to a terminal. Pure. */
public final class SafeText {

    private SafeText() {}

    /** With everything that controls a terminal, or the direction of what follows, written as an escape. */
    public static String of(String text) {
        StringBuilder safe = null;
        for (int i = 0; i < text.length(); ) {
            int character = text.codePointAt(i);
            if (!isPlain(character)) {
                if (safe == null) {
                    safe = new StringBuilder(text.length() + 8).append(text, 0, i);
                }
                safe.append(escape(character));
            } else if (safe != null) {
                safe.appendCodePoint(character);
            }
            i += Character.charCount(character);
        }
        return safe == null ? text : safe.toString();
    }

    /** Returns valid JSON on one line and with the same meaning, in which such characters are JSON escapes. */
    public static String ofJson(String json) {
        StringBuilder safe = new StringBuilder(json.length());
        json.codePoints().forEach(character -> {
            if (isPlain(character)) {
                safe.appendCodePoint(character);
            } else if (character < ' ') {
                // JSON allows these only as whitespace between tokens.
                safe.append(' ');
            } else {
                for (char unit : Character.toChars(character)) {
                    safe.append(String.format(Locale.ROOT, "\\u%04x", (int) unit));
                }
            }
        });
        return safe.toString();
    }

    private static boolean isPlain(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED -> false;
            default -> true;
        };
    }

    private static String escape(int character) {
        return switch (character) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default ->
                character < 0x100
                        ? String.format(Locale.ROOT, "\\x%02x", character)
                        : String.format(Locale.ROOT, "\\u%04x", character);
        };
    }
}
