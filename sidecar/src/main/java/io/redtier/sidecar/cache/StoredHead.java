package io.redtier.sidecar.cache;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import io.redtier.runtime.cache.handle.EntryEnds;
import io.redtier.runtime.proxy.CacheSteps.Found;
import java.io.IOException;
import java.math.BigInteger;

/**
 * A stored entry that was read without its body, which lies between its headers and its other components.
 *
 * @param found a response has an empty body here, so it must be neither stored nor used for a response with a body
 */
record StoredHead(Found<ResponseCacheEntry> found, int bodyLength) {
    /** An entry whose headers or tags exceed this is read whole. */
    private static final int END_BYTES = BatchLookup.MAX_VALUE_BYTES / 2;

    private static final CBORFactory CBOR = new CBORFactory();

    /** The first byte of a byte string is this plus its length, up to a length of 23 (RFC 8949, section 3). */
    private static final int BYTE_STRING = 0x40;

    /** After this first byte the length follows in one byte, and after the next two values in two and in four bytes. */
    private static final int LENGTH_FOLLOWS = BYTE_STRING + 24;

    /** Reads the ends of an entry from Redis. Returns null if there is no valid entry, or if it has to be read whole. */
    static StoredHead read(CacheRule cacheRule, String key) {
        EntryEnds<ResponseCacheEntry> ends = cacheRule.origin().findEnds(key, END_BYTES);
        try {
            return ends == null ? null : decode(ends);
        } catch (IOException e) {
            // The read of the whole entry reports damage.
            return null;
        }
    }

    private static StoredHead decode(EntryEnds<ResponseCacheEntry> ends) throws IOException {
        byte[] start = ends.start();
        int at = bodyOffset(start);
        if (at + 1 + Integer.BYTES > start.length || start[at] < BYTE_STRING || start[at] > LENGTH_FOLLOWS + 2) {
            return null;
        }
        int lengthBytes = start[at] < LENGTH_FOLLOWS ? 0 : 1 << (start[at] - LENGTH_FOLLOWS);
        long length =
                lengthBytes == 0 ? start[at] - BYTE_STRING : new BigInteger(1, start, at + 1, lengthBytes).longValue();
        Found<ResponseCacheEntry> found =
                ends.decodeReplacing(at, at + 1 + lengthBytes + length, new byte[] {BYTE_STRING});
        return found == null ? null : new StoredHead(found, (int) length);
    }

    /** Returns where the component {@code body} of {@link ResponseCacheCodec.Format} begins, or the end of the bytes. */
    private static int bodyOffset(byte[] start) throws IOException {
        try (JsonParser parser = CBOR.createParser(start)) {
            parser.nextToken();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                parser.nextToken();
                if (name.equals("body")) {
                    return (int) parser.currentTokenLocation().getByteOffset();
                }
                parser.skipChildren();
            }
            return start.length;
        }
    }
}
