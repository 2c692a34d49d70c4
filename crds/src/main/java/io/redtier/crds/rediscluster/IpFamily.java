package io.redtier.crds.rediscluster;

/** The IP family of an address of a Service. */
public enum IpFamily {
    /** Internet Protocol version 4. */
    IPv4,
    /** Internet Protocol version 6. */
    IPv6
}
