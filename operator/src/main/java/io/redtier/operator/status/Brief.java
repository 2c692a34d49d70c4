package io.redtier.operator.status;

import java.nio.charset.StandardCharsets;

/** Keeps messages within the limits of Kubernetes, and bounds the errors that they quote. Pure. */
public final class Brief {

    /** The limit of {@code metav1.Condition}: {@code maxMessageLen} in the validation of apimachinery. */
    private static final int CONDITION_BYTES = 32 * 1024;

    /** The limit of {@code events.k8s.io/v1}: {@code NoteLengthLimit} in the validation of the API server. */
    private static final int EVENT_BYTES = 1024;

    /** Leaves room in an Event for the problem and its remedy. */
    private static final int QUOTE_LENGTH = 600;

    private static final String GAP = " ... ";

    private Brief() {}

    /** Returns the message of a condition: the whole text, unless it exceeds the limit of Kubernetes. */
    public static String of(String text) {
        return within(text, CONDITION_BYTES, GAP + "(truncated)");
    }

    /** Returns the message of an Event: the whole text, unless it exceeds the limit of Kubernetes. */
    static String ofEvent(String text) {
        return within(text, EVENT_BYTES, GAP + "(the operator's log has the full text)");
    }

    /** Bounds the error of another program, which may be null. */
    public static String quote(String error) {
        return quote(String.valueOf(error), QUOTE_LENGTH);
    }

    /** Bounds text that a message quotes. Both ends are kept, because an error often ends with its cause or remedy. */
    public static String quote(String text, int most) {
        if (text.codePointCount(0, text.length()) <= most) {
            return text;
        }
        int half = (most - GAP.length()) / 2;
        return text.substring(0, text.offsetByCodePoints(0, half))
                + GAP
                + text.substring(text.offsetByCodePoints(text.length(), -half));
    }

    /** Cuts after a clause if one ends near the limit, so that no partial command remains; otherwise after a word. */
    private static String within(String text, int maxBytes, String ending) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length <= maxBytes) {
            return text;
        }
        int length = maxBytes - ending.length();
        while ((bytes[length] & 0xC0) == 0x80) { // inside a character
            length--;
        }
        String kept = new String(bytes, 0, length, StandardCharsets.UTF_8);
        int clause = Math.max(kept.lastIndexOf(". "), kept.lastIndexOf("; "));
        int end = clause > kept.length() / 2 ? clause : kept.lastIndexOf(' ');
        return (end > kept.length() / 2 ? kept.substring(0, end) : kept) + ending;
    }
}
