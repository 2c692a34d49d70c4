package io.redtier.operator.usage;

/**
 * The cache, lock, queue or limit that a key belongs to.
 *
 * @param policy null for {@link #NOBODY} and {@link #REDTIER}
 * @param name of the cache, lock, queue or limit; empty for other parts
 */
public record Owner(PolicyName policy, Part part, String name) {

    /** Owns the keys that belong to no policy. */
    public static final Owner NOBODY = new Owner(null, Part.Other, "");

    /** Owns policy documents, instance reports and similar bookkeeping. */
    public static final Owner REDTIER = new Owner(null, Part.Other, "redtier");

    /** Identifies a CachePolicy or a RateLimitPolicy. */
    public record PolicyName(String kind, String namespace, String name) {

        /** Returns {@code namespace/name}. */
        public String source() {
            return namespace + "/" + name;
        }
    }

    /** The kinds of keys of a policy, spelled as in its status. */
    public enum Part {
        Cache,
        WriteBehind,
        Lock,
        Queue,
        Limit,
        Other
    }
}
