package io.redtier.runtime.document;

import com.fasterxml.jackson.annotation.JsonValue;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A network of IP addresses. Immutable; equal to one that is written the same.
 *
 * @param text in CIDR notation, such as {@code 10.0.0.0/8} or {@code fd00::/8}; an address alone is a network of one
 * @param address any of it
 * @param prefix how many of its leading bits they have in common
 */
public record Network(String text, InetAddress address, int prefix) {
    private static final Pattern OCTETS = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");
    /** With a colon Java takes it for an address or refuses it, and never asks DNS. */
    private static final Pattern GROUPS = Pattern.compile("[0-9a-fA-F]*:[0-9a-fA-F:.]*");

    private static final int LARGEST_OCTET = 255;
    /** More than any chain of proxies has; what a client adds in front of it is not looked at. */
    private static final int MAX_HOPS = 32;

    /**
     * Reads a network.
     *
     * @throws IllegalArgumentException if it is none, with what to write instead
     */
    public static Network parse(String text) {
        int slash = text.indexOf('/');
        Optional<InetAddress> address = address(slash < 0 ? text : text.substring(0, slash));
        if (address.isPresent()) {
            int bits = address.get().getAddress().length * Byte.SIZE;
            try {
                int prefix = slash < 0 ? bits : Integer.parseInt(text.substring(slash + 1));
                if (prefix >= 0 && prefix <= bits) {
                    return new Network(text, address.get(), prefix);
                }
            } catch (NumberFormatException e) {
                // Told below.
            }
        }
        throw new IllegalArgumentException('"' + text + "\" is not a valid CIDR block; use an address and a"
                + " prefix length, such as 10.0.0.0/8 or fd00::/8");
    }

    /**
     * An address as it is written, without asking DNS and without its zone; empty if it is none. Addresses of IPv4
     * within IPv6 are IPv4.
     */
    public static Optional<InetAddress> address(String text) {
        try {
            if (OCTETS.matcher(text).matches()) {
                byte[] bytes = new byte[4];
                String[] octets = text.split("\\.", -1);
                for (int i = 0; i < bytes.length; i++) {
                    int octet = Integer.parseInt(octets[i]);
                    if (octet > LARGEST_OCTET) {
                        return Optional.empty();
                    }
                    bytes[i] = (byte) octet;
                }
                return Optional.of(InetAddress.getByAddress(bytes));
            }
            int zone = text.indexOf('%');
            String groups = zone < 0 ? text : text.substring(0, zone);
            return GROUPS.matcher(groups).matches() ? Optional.of(InetAddress.getByName(groups)) : Optional.empty();
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    /**
     * The client of a request that came through proxies: the nearest address that is not a trusted proxy. Each proxy puts
     * the address that it saw at the end of {@code X-Forwarded-For}, so the list is read from its end, and only as far as
     * the one who wrote is trusted: all before it may be forged.
     *
     * @param peer      who has connected
     * @param forwarded the values of {@code X-Forwarded-For}, in the order of their headers
     * @param trusted   networks of the proxies whose word is believed
     */
    public static InetAddress client(InetAddress peer, List<String> forwarded, List<Network> trusted) {
        InetAddress client = peer;
        int hops = 0;
        for (int i = forwarded.size() - 1; i >= 0; i--) {
            String value = forwarded.get(i);
            for (int end = value.length(); end >= 0; hops++) {
                int comma = value.lastIndexOf(',', end - 1);
                if (hops == MAX_HOPS || !holdsAny(trusted, client)) {
                    return client;
                }
                Optional<InetAddress> before =
                        addressOfHop(value.substring(comma + 1, end).strip());
                if (before.isEmpty()) {
                    return client;
                }
                client = before.get();
                end = comma;
            }
        }
        return client;
    }

    private static boolean holdsAny(List<Network> networks, InetAddress address) {
        for (Network network : networks) {
            if (network.contains(address)) {
                return true;
            }
        }
        return false;
    }

    /** Reads an entry of {@code X-Forwarded-For}. Some proxies add a port, or brackets around an IPv6 address. */
    public static Optional<InetAddress> addressOfHop(String text) {
        Optional<InetAddress> plain = address(text);
        int colon = text.lastIndexOf(':');
        if (plain.isPresent() || colon < 0) {
            return plain;
        }
        String host = text.startsWith("[") && text.endsWith("]") ? text : text.substring(0, colon);
        boolean bracketed = host.startsWith("[") && host.endsWith("]");
        return address(bracketed ? host.substring(1, host.length() - 1) : host);
    }

    /** Whether it holds an address. */
    public boolean contains(InetAddress other) {
        byte[] mine = address.getAddress();
        byte[] theirs = other.getAddress();
        if (mine.length != theirs.length) {
            return false;
        }
        int whole = prefix / Byte.SIZE;
        for (int i = 0; i < whole; i++) {
            if (mine[i] != theirs[i]) {
                return false;
            }
        }
        int rest = prefix % Byte.SIZE;
        return rest == 0 || (mine[whole] ^ theirs[whole]) >> (Byte.SIZE - rest) == 0;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Network that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @JsonValue
    @Override
    public String toString() {
        return text;
    }
}
