package io.redtier.operator.usage;

/**
 * The estimated size of a group of keys.
 *
 * @param minBytes a lower bound that allows for the sampling error; a budget is exceeded only if this is above it
 */
public record Amount(long keys, long bytes, long minBytes, long keysWithoutTtl, long bytesWithoutTtl) {

    public static final Amount ZERO = new Amount(0, 0, 0, 0, 0);

    public Amount plus(Amount other) {
        return new Amount(
                keys + other.keys,
                bytes + other.bytes,
                minBytes + other.minBytes,
                keysWithoutTtl + other.keysWithoutTtl,
                bytesWithoutTtl + other.bytesWithoutTtl);
    }
}
