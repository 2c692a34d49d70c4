package io.redtier.runtime;

/**
 * Thrown instead of calling a loader, because the instance runs as many loads as the cache's {@code loadLimit} allows, and the call
 * cannot wait any longer. The origin is busy, so try again later. The integrations with Spring and Quarkus answer status 503 with
 * {@code Retry-After}. The exception has no stack trace.
 */
public final class LoadRejectedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String cache;

    /**
     * @param cache  name of the cache
     * @param reason which limit was reached
     */
    public LoadRejectedException(String cache, String reason) {
        super(
                "cache \"" + cache + "\" did not load a value: " + reason
                        + "; try again later, or raise the limit if the origin can take more",
                null,
                false,
                false);
        this.cache = cache;
    }

    /** Returns the name of the cache. */
    public String cache() {
        return cache;
    }
}
