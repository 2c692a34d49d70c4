package io.redtier.runtime.recording.format;

/**
 * Consecutive requests of one subject, which count as evenly spaced. Immutable.
 *
 * @param subject the keyed hash of the subject, 0 or above
 * @param first   the time of the first request, in µs since the start of the recording
 * @param last    the time of the last request
 * @param cost    of all requests together
 */
public record RequestRun(long subject, long first, long last, long requests, long cost) {
    public static RequestRun of(long subject, long micros, long cost) {
        return new RequestRun(subject, micros, micros, 1, cost);
    }

    /** Returns the run with the requests of both. */
    public RequestRun plus(RequestRun other) {
        long sum = cost + other.cost;
        return new RequestRun(
                subject,
                Math.min(first, other.first),
                Math.max(last, other.last),
                requests + other.requests,
                sum < 0 ? Long.MAX_VALUE : sum);
    }
}
