package io.redtier.httprules.cache;

import java.util.List;

/**
 * The headers of a request that may identify its sender, except for those in the cache key. Names are in lower case and
 * sorted. Immutable.
 *
 * @param authorized whether the request has {@code Authorization}
 * @param secrets    the headers that a policy declares as a token or a secret
 * @param identities {@code Cookie}, and the headers that the cache lists in {@code identityHeaders}
 * @param unknown    the remaining headers that are not known to be neutral
 */
public record Credentials(boolean authorized, List<String> secrets, List<String> identities, List<String> unknown) {
    public static final Credentials NONE = new Credentials(false, List.of(), List.of(), List.of());

    /** Returns whether the request is anonymous. */
    public boolean isNone() {
        return !namesUser() && unknown.isEmpty();
    }

    /** Returns whether a header is known to identify the sender. An unknown header may as well come from a proxy. */
    public boolean namesUser() {
        return authorized || !secrets.isEmpty() || !identities.isEmpty();
    }

    /** Returns whether the request has this header, and the header is neither {@code Authorization} nor a secret. */
    public boolean hasIdentityOrUnknown(String name) {
        return identities.contains(name) || unknown.contains(name);
    }
}
