package io.redtier.runtime.limit;

import io.redtier.runtime.limit.LimitCall.Mode;
import io.redtier.runtime.redis.script.ScriptCall;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes how to refund what a gateway has counted. The app cannot derive that: it may see another client address, plan
 * or policy generation than the gateway. For each counter, a receipt has the key without the limit's prefix and the
 * argument of {@code limits.lua}, each after its length in two bytes. Pure functions.
 */
final class Receipt {
    static final byte[] EMPTY = {};

    private Receipt() {}

    /** Returns a receipt with one more refund. */
    static byte[] append(byte[] receipt, LimitCall refund) {
        byte[] key = refund.limit()
                .key(refund.subject())
                .substring(refund.policy().keyPrefix().length())
                .getBytes(StandardCharsets.UTF_8);
        byte[] argument = refund.limit().argument(Mode.REFUND, refund);
        return ByteBuffer.allocate(receipt.length + 2 * Character.BYTES + key.length + argument.length)
                .put(receipt)
                .putChar((char) key.length)
                .put(key)
                .putChar((char) argument.length)
                .put(argument)
                .array();
    }

    /** Returns the calls that refund a request, or none if the receipt is damaged. */
    static List<ScriptCall> refunds(String keyPrefix, ByteBuffer receipt) {
        List<ScriptCall> calls = new ArrayList<>();
        try {
            while (receipt.hasRemaining()) {
                String key = keyPrefix + new String(field(receipt), StandardCharsets.UTF_8);
                calls.add(new ScriptCall(
                        PreparedLimit.LIMITS, List.of(key), List.of(Mode.REFUND.argument(), field(receipt)), null));
            }
            return calls;
        } catch (BufferUnderflowException e) {
            return List.of();
        }
    }

    private static byte[] field(ByteBuffer receipt) {
        byte[] bytes = new byte[receipt.getChar()];
        receipt.get(bytes);
        return bytes;
    }
}
