package io.redtier.runtime.limit;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import io.redtier.runtime.document.Network;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;

/** Decides whether a limit counts a request, and derives the key that is counted. Pure functions. */
final class LimitKey {
    /**
     * Stands for a part that the request lacks: all such requests count together, so leaving it out is no way around.
     */
    static final String ABSENT = "-";

    private static final int MAX_LENGTH = 128;

    private LimitKey() {}

    /** The subject to count, or empty if the request is none of this limit's. */
    static Optional<String> of(LimitEntry limit, RequestAttributes request) {
        return of(limit, paths(limit), request, RequestPath.of(request));
    }

    /** The patterns of a limit as {@link RequestPath} is compared with them. */
    static List<PathPattern> paths(LimitEntry limit) {
        return limit.when().paths().stream()
                .map(path -> PathPattern.of(path.toLowerCase(Locale.ROOT)))
                .toList();
    }

    /**
     * The same for who has many limits.
     *
     * @param paths of {@link #paths}
     * @param asked that of the request
     */
    static Optional<String> of(
            LimitEntry limit, List<PathPattern> paths, RequestAttributes request, RequestPath asked) {
        return template(limit, paths, request, asked).map(template -> bounded(joined(limit.key(), request, template)));
    }

    /**
     * The path of the limit that the request matches, or its own for a limit without; empty if it is none of this
     * limit's.
     */
    static Optional<String> template(
            LimitEntry limit, List<PathPattern> paths, RequestAttributes request, RequestPath asked) {
        LimitEntry.When when = limit.when();
        if (!when.methods().isEmpty() && !when.methods().contains(request.method())
                || request.isPreflight() && !countsPreflights(limit)
                || !when.headers().isEmpty() && !when.headers().stream().allMatch(header -> matches(header, request))
                || !isFrom(when, request)) {
            return Optional.empty();
        }
        if (paths.isEmpty()) {
            return Optional.of(asked.text());
        }
        for (int i = 0; i < paths.size(); i++) {
            if (paths.get(i).matches(asked.segments())) {
                return Optional.of(when.paths().get(i));
            }
        }
        return Optional.empty();
    }

    private static boolean countsPreflights(LimitEntry limit) {
        return limit.rate().allowsNothing() || limit.when().methods().contains("OPTIONS");
    }

    private static String joined(List<KeyPart> key, RequestAttributes request, String template) {
        StringJoiner parts = new StringJoiner("|");
        for (KeyPart part : key) {
            parts.add(escape(value(part, request, template)));
        }
        return parts.toString();
    }

    private static boolean matches(LimitEntry.HeaderMatch header, RequestAttributes request) {
        String value = request.header(header.name());
        return header.value() == null
                ? !value.isEmpty()
                : value.equals(header.value()) || value.equals(RequestAttributes.REPEATED);
    }

    private static boolean isFrom(LimitEntry.When when, RequestAttributes request) {
        if (when.clientCidrs().isEmpty() && when.notClientCidrs().isEmpty()) {
            return true;
        }
        Optional<InetAddress> client = Network.address(request.clientIp());
        return (when.clientCidrs().isEmpty() || isIn(when.clientCidrs(), client))
                && !isIn(when.notClientCidrs(), client);
    }

    private static boolean isIn(List<Network> networks, Optional<InetAddress> client) {
        return client.isPresent() && networks.stream().anyMatch(network -> network.contains(client.get()));
    }

    /** The subject as it is, or its hash where it is too long for a key. */
    static String bounded(String subject) {
        if (subject.length() <= MAX_LENGTH) {
            return subject;
        }
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(subject.getBytes(StandardCharsets.UTF_8));
            return "sha256=" + HexFormat.of().formatHex(hash);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime does not provide SHA-256", e);
        }
    }

    private static String value(KeyPart part, RequestAttributes request, String template) {
        String value =
                switch (part.from()) {
                    case ClientIp -> client(request.clientIp());
                    case Header -> request.header(part.name());
                    case Query -> request.query(part.name());
                    case PathTemplate -> template;
                    case Principal -> request.principal();
                    case Constant -> part.name();
                };
        return value.isEmpty() ? ABSENT : value;
    }

    /** The owner of one IPv6 address has its whole /64 network, so these addresses count together. */
    private static String client(String address) {
        return address.indexOf(':') < 0
                ? address
                : Network.address(address).map(LimitKey::network).orElse(address);
    }

    private static String network(InetAddress address) {
        if (!(address instanceof Inet6Address)) {
            return address.getHostAddress();
        }
        ByteBuffer bytes = ByteBuffer.wrap(address.getAddress());
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 4; i++) {
            text.append(Integer.toHexString(bytes.getShort() & 0xffff)).append(':');
        }
        return text.append(":/64").toString();
    }

    /** Escapes the separator of parts and the braces of the key. */
    private static String escape(String value) {
        return value.replace("%", "%25").replace("|", "%7C").replace("{", "%7B").replace("}", "%7D");
    }
}
