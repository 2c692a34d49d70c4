package io.redtier.kubectl.probe;

import io.redtier.kubectl.text.SafeText;

/** One result of a verification. */
public record Finding(Result result, String text) {

    /** Only {@link #FAILED} makes the command fail. */
    public enum Result {
        OK,
        UNKNOWN,
        FAILED
    }

    static Finding ok(String text) {
        return new Finding(Result.OK, text);
    }

    static Finding unknown(String text) {
        return new Finding(Result.UNKNOWN, text);
    }

    static Finding failed(String text) {
        return new Finding(Result.FAILED, text);
    }

    public boolean isFailure() {
        return result == Result.FAILED;
    }

    /** Returns the line to print. */
    public String line() {
        return "%-7s  %s".formatted(result, SafeText.of(text));
    }
}
