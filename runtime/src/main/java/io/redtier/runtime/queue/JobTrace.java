package io.redtier.runtime.queue;

import java.util.regex.Pattern;

/**
 * The W3C trace context that is stored with a job.
 *
 * @param parent the {@code traceparent}, or null
 * @param state  the {@code tracestate}; null if there is none, or no parent
 */
public record JobTrace(String parent, String state) {
    public static final JobTrace NONE = new JobTrace(null, null);

    private static final Pattern PARENT = Pattern.compile("00-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}");
    private static final Pattern STATE = Pattern.compile("[ -~]{1,512}");

    /** Drops invalid values, because both become HTTP headers. */
    public JobTrace {
        parent = parent != null && PARENT.matcher(parent).matches() ? parent : null;
        state = parent != null && state != null && STATE.matcher(state).matches() ? state : null;
    }
}
