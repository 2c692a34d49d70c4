package io.redtier.operator.usage;

import io.redtier.runtime.mask.Masks;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Turns key names into short text that is safe in a status and in a terminal. Pure. */
public final class KeyNames {

    private static final int MAX_LENGTH = 128;
    private static final int MAX_BYTES = 4 * MAX_LENGTH + 4;
    private static final String MORE = "...";

    private KeyNames() {}

    /** As {@link #printable(byte[])}, for a key that an instance reported. */
    public static String printable(String key) {
        return printable(key.substring(0, Math.min(key.length(), MAX_BYTES)).getBytes(StandardCharsets.UTF_8));
    }

    /** Masks credentials, and writes invisible characters and bytes that are not UTF-8 as {@code \xNN}, as redis-cli does. */
    public static String printable(byte[] key) {
        // ISO 8859-1 maps each byte to one character and back.
        String raw = new String(key, 0, Math.min(key.length, MAX_BYTES), StandardCharsets.ISO_8859_1);
        ByteBuffer bytes = ByteBuffer.wrap(Masks.text(raw).getBytes(StandardCharsets.ISO_8859_1));
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        StringBuilder text = new StringBuilder();
        while (bytes.hasRemaining()) {
            CharBuffer valid = CharBuffer.allocate(bytes.remaining());
            CoderResult result = decoder.reset().decode(bytes, valid, true);
            valid.flip().codePoints().forEach(character -> append(text, character));
            if (result.isError()) {
                escape(text, bytes.get());
            }
        }
        if (text.length() <= MAX_LENGTH) {
            return text.toString();
        }
        int end = MAX_LENGTH - MORE.length();
        return text.substring(0, Character.isHighSurrogate(text.charAt(end - 1)) ? end - 1 : end) + MORE;
    }

    private static void append(StringBuilder text, int character) {
        if (character == '\\') {
            text.append("\\\\");
        } else if (isVisible(character)) {
            text.appendCodePoint(character);
        } else {
            for (byte part : Character.toString(character).getBytes(StandardCharsets.UTF_8)) {
                escape(text, part);
            }
        }
    }

    private static boolean isVisible(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED -> false;
            default -> true;
        };
    }

    private static void escape(StringBuilder text, byte part) {
        text.append("\\x").append(HexFormat.of().toHexDigits(part));
    }
}
