package io.redtier.relay.source;

/** The address of a server of the source. */
public record Address(String host, int port) {

    /** Parses {@code host:port}. An IPv6 address can be in brackets. */
    static Address parse(String text) {
        int colon = text.lastIndexOf(':');
        return new Address(
                text.substring(0, colon).replace("[", "").replace("]", ""),
                Integer.parseInt(text.substring(colon + 1)));
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
