package io.redtier.runtime;

import io.redtier.runtime.document.Network;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Reads the addresses that proxies, or the client itself, have written into the headers of a request. Immutable. */
final class ForwardedAddresses {
    static final ForwardedAddresses NONE = new ForwardedAddresses(name -> List.of(), List.of());

    private static final String UNKNOWN = "";
    private static final String FOR = "for=";
    /** Bounds the work for a request. No chain of proxies is that long. */
    private static final int MAX_PER_HEADER = 32;

    private final Function<String, List<String>> headers;
    private final List<Network> trusted;

    ForwardedAddresses(Function<String, List<String>> headers, List<Network> trusted) {
        this.headers = headers;
        this.trusted = trusted;
    }

    /** Reads all three headers, because a proxy that sets one of them passes on the others as the client sent them. */
    List<String> read(boolean fromTrustedProxy) {
        List<String> entries = new ArrayList<>(entries("X-Forwarded-For", UnaryOperator.identity()));
        entries.addAll(entries("X-Real-IP", UnaryOperator.identity()));
        entries.addAll(entries("Forwarded", ForwardedAddresses::forParameter));
        List<String> addresses = new ArrayList<>();
        for (String entry : entries) {
            Optional<InetAddress> address = Network.addressOfHop(entry);
            if (!fromTrustedProxy || address.filter(this::isTrusted).isEmpty()) {
                addresses.add(address.map(InetAddress::getHostAddress).orElse(UNKNOWN));
            }
        }
        return addresses;
    }

    private boolean isTrusted(InetAddress address) {
        return trusted.stream().anyMatch(network -> network.contains(address));
    }

    /**
     * Returns the entries of a header, starting with the last, which the nearest proxy wrote. Quotes protect no separator,
     * because a client could otherwise hide the proxy's entry behind an open quote.
     *
     * @param entry returns the entry in a part of the header, or an empty string if the part has none
     */
    private List<String> entries(String name, UnaryOperator<String> entry) {
        String header = String.join(",", headers.apply(name)).replace(';', ',');
        List<String> entries = new ArrayList<>();
        int end = header.length();
        while (end > 0) {
            if (entries.size() == MAX_PER_HEADER) {
                entries.add(UNKNOWN);
                break;
            }
            int comma = header.lastIndexOf(',', end - 1);
            String found = entry.apply(header.substring(comma + 1, end).strip());
            if (!found.isEmpty()) {
                entries.add(found);
            }
            end = comma;
        }
        return entries;
    }

    private static String forParameter(String parameter) {
        return parameter.regionMatches(true, 0, FOR, 0, FOR.length())
                ? parameter.substring(FOR.length()).replace("\"", "")
                : "";
    }
}
