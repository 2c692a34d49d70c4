package io.redtier.httprules.cache;

import java.util.List;

/**
 * The headers of a request that identify its sender, except for those in the cache key. Immutable.
 *
 * @param authorized whether the request has {@code Authorization}
 * @param secrets    names of the headers that a policy declares as a token or a secret, in lower case
 * @param others     names of the other identity headers, in lower case
 */
public record Credentials(boolean authorized, List<String> secrets, List<String> others) {
    public static final Credentials NONE = new Credentials(false, List.of(), List.of());

    public boolean isNone() {
        return !authorized && secrets.isEmpty() && others.isEmpty();
    }
}
