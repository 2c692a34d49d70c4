package io.redtier.runtime.limit;

import io.redtier.runtime.document.Network;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;

/** Finds the IPv4 client behind a NAT64 translator with the well-known prefix (RFC 6052). Pure functions. */
final class Nat64 {
    private static final Network WELL_KNOWN = Network.parse("64:ff9b::/96");

    private Nat64() {}

    /** Returns the embedded IPv4 address, or the address itself if it has another prefix. */
    static InetAddress client(InetAddress address) {
        if (!WELL_KNOWN.contains(address)) {
            return address;
        }
        try {
            return InetAddress.getByAddress(Arrays.copyOfRange(address.getAddress(), 12, 16));
        } catch (UnknownHostException e) {
            throw new IllegalStateException("four bytes are an IPv4 address", e);
        }
    }
}
