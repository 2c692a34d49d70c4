package io.redtier.sidecar.cache;

/** Writes the header {@code Cache-Status} (RFC 9211). Pure functions. */
final class CacheStatus {
    static final String NAME = "Cache-Status";
    private static final String CACHE = "redtier; ";

    private CacheStatus() {}

    /** @param leftMillis of its freshness; below 0 it is stale */
    static String hit(long leftMillis) {
        return CACHE + "hit; ttl=" + Math.floorDiv(leftMillis, 1000);
    }

    /** @param why it was forwarded to the app, such as {@code uri-miss} */
    static String forward(String why) {
        return CACHE + "fwd=" + why;
    }

    static String forward(String why, String detail) {
        return forward(why) + detail(detail);
    }

    /** Returns the parameter for a reason, which may be empty. A header name is a valid token only if it begins with a letter. */
    static String detail(String reason) {
        if (reason.isEmpty()) {
            return "";
        }
        return "; detail=" + (Character.isLetter(reason.charAt(0)) ? reason : '"' + reason + '"');
    }

    static String collapsed(String why) {
        return forward(why) + "; collapsed";
    }

    static String stored(String why, int status) {
        return forward(why) + "; fwd-status=" + status + "; stored";
    }
}
