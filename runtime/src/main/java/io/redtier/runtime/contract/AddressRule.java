package io.redtier.runtime.contract;

import io.redtier.runtime.document.Network;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides which addresses the operator, its relays and its Jobs may connect to when a user has named them, or a user's
 * server has announced them. The most specific matching network decides. Immutable.
 */
public final class AddressRule {

    /** The environment variable that holds a rule, in the form that {@link #parse} reads. */
    public static final String VARIABLE = "REDTIER_EGRESS";

    /** Link-local, wildcard and multicast addresses, and the metadata services of clouds that are not link-local. */
    private static final List<Network> DENIED_BY_DEFAULT = Stream.of(
                    "169.254.0.0/16",
                    "fe80::/10",
                    "0.0.0.0/32",
                    "::/128",
                    "224.0.0.0/4",
                    "ff00::/8",
                    "100.100.100.200/32",
                    "168.63.129.16/32",
                    "fd00:ec2::254/128",
                    "fd20:ce::254/128")
            .map(Network::parse)
            .toList();

    /** The rule in effect when an administrator has set none. */
    public static final AddressRule DEFAULT = parse("");

    private static final int NO_MATCH = -1;

    private final List<Network> allowed;
    private final List<Network> denied;

    private AddressRule(List<Network> allowed, List<Network> denied) {
        this.allowed = List.copyOf(allowed);
        this.denied = List.copyOf(denied);
    }

    /**
     * Parses a rule.
     *
     * @param text comma-separated CIDR blocks, such as {@code 10.0.0.0/8,!10.96.0.0/12}. A block with {@code !} is
     *     denied. If any block is allowed, all addresses outside the allowed blocks are denied
     * @return the rule
     * @throws IllegalArgumentException if a block is invalid
     */
    public static AddressRule parse(String text) {
        List<Network> allowed = new ArrayList<>();
        List<Network> denied = new ArrayList<>();
        for (String entry : text.split(",", -1)) {
            String block = entry.strip();
            try {
                if (block.startsWith("!")) {
                    denied.add(Network.parse(block.substring(1)));
                } else if (!block.isEmpty()) {
                    allowed.add(Network.parse(block));
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(VARIABLE + " (chart value egress): " + e.getMessage(), e);
            }
        }
        return new AddressRule(allowed, denied);
    }

    /**
     * Returns whether connections to an address are allowed.
     *
     * @param address the destination
     * @return false if the address is denied
     */
    public boolean allows(InetAddress address) {
        int allowedBits = longestMatch(allowed, address);
        int deniedBits = longestMatch(denied, address);
        return (allowed.isEmpty() || allowedBits != NO_MATCH)
                && (deniedBits == NO_MATCH || allowedBits > deniedBits)
                && allowedBits >= longestMatch(DENIED_BY_DEFAULT, address);
    }

    private static int longestMatch(List<Network> networks, InetAddress address) {
        return networks.stream()
                .filter(network -> network.contains(address))
                .mapToInt(Network::prefix)
                .max()
                .orElse(NO_MATCH);
    }

    /**
     * Checks all addresses of a host.
     *
     * @param addresses the result of resolving the host
     * @throws DeniedException if one of the addresses is denied
     */
    public void require(InetAddress... addresses) throws DeniedException {
        for (InetAddress address : addresses) {
            if (!allows(address)) {
                throw new DeniedException(address);
            }
        }
    }

    /** Thrown instead of connecting to a denied address. */
    public static final class DeniedException extends IOException {

        private static final long serialVersionUID = 1;

        private DeniedException(InetAddress address) {
            super(address.getHostAddress() + " is not an allowed address; use another server, or ask an administrator"
                    + " to allow it in the chart value egress");
        }
    }
}
