package io.redtier.sidecar.cache;

/**
 * The {@code Cache-Control} of a response, as it is stored. Immutable.
 *
 * @param fresh           how long the response is fresh, in ms; 0 if each use needs a revalidation; or {@link #UNSAID}
 * @param whileRevalidate how long it may be used after that while it is revalidated, in ms
 * @param ifError         how long it may be used after that if the app fails, in ms
 * @param strict          whether it may be used stale only as {@code whileRevalidate} and {@code ifError} allow
 * @param shared          whether the app has declared it the same for all users, also for those with {@code Authorization}
 */
public record ResponseCacheControl(long fresh, long whileRevalidate, long ifError, boolean strict, boolean shared) {
    /** The app states no lifetime. */
    public static final long UNSAID = -1;

    /** Returns whether the app states a lifetime above 0. */
    boolean saysFresh() {
        return fresh > 0;
    }

    ResponseCacheControl withShared(boolean value) {
        return new ResponseCacheControl(fresh, whileRevalidate, ifError, strict, value);
    }
}
