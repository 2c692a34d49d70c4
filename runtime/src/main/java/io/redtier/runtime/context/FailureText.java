package io.redtier.runtime.context;

/** Describes an exception of the application together with its root cause. Pure functions. */
public final class FailureText {
    private static final int MAX_LENGTH = 1000;
    /** Causes can form a cycle. */
    private static final int MAX_DEPTH = 100;

    private FailureText() {}

    /** Returns the type and message of an exception and of its root cause, in at most 1000 characters. */
    public static String of(Throwable error) {
        return withRootCause(describe(error), error);
    }

    /** Appends the root cause to a summary that lacks it. A long summary is truncated to leave room for the cause. */
    public static String withRootCause(String summary, Throwable error) {
        Throwable root = rootCause(error);
        String alone = truncate(summary, MAX_LENGTH);
        if (root == null || alone.contains(describe(root))) {
            return alone;
        }
        String cause =
                truncate("; caused by " + describe(root), Math.max(MAX_LENGTH / 2, MAX_LENGTH - summary.length()));
        return truncate(summary, MAX_LENGTH - cause.length()) + cause;
    }

    /** Returns null for an exception without a cause. */
    private static Throwable rootCause(Throwable error) {
        Throwable root = null;
        try {
            Throwable next = error.getCause();
            for (int depth = 0; next != null && depth < MAX_DEPTH; depth++) {
                root = next;
                next = next.getCause();
            }
            return root;
        } catch (RuntimeException e) {
            // The application's exception overrides getCause.
            return root;
        }
    }

    private static String describe(Throwable error) {
        try {
            return error.toString();
        } catch (RuntimeException e) {
            // The application's exception overrides toString or getMessage.
            return error.getClass().getName();
        }
    }

    private static String truncate(String text, int length) {
        return text.length() > length ? text.substring(0, length) : text;
    }
}
