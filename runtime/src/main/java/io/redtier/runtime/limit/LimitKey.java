package io.redtier.runtime.limit;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import io.redtier.runtime.document.Network;
import io.redtier.runtime.identity.Identity;
import io.redtier.runtime.protocol.Sha256;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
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

    /** Precedes the client address of a request without the claim. An escaped value always has a digit after a '%'. */
    static final String ANONYMOUS = "%anonymous:";

    private static final String ISSUER = "%issuer:";

    private static final int MAX_LENGTH = 128;

    private LimitKey() {}

    /** The patterns of a limit as {@link RequestPath} is compared with them. */
    static List<PathPattern> paths(LimitEntry limit) {
        return limit.when().paths().stream()
                .map(path -> PathPattern.of(path.toLowerCase(Locale.ROOT)))
                .toList();
    }

    /**
     * Returns the subject that a limit counts a request as.
     *
     * @param template the result of {@link #template}
     */
    static String subject(LimitEntry limit, RequestAttributes request, String template, Identity identity) {
        List<KeyPart> key = limit.key();
        if (key.size() == 1) {
            return bounded(part(limit, key.get(0), request, template, identity));
        }
        StringJoiner parts = new StringJoiner("|");
        for (KeyPart part : key) {
            parts.add(part(limit, part, request, template, identity));
        }
        return bounded(parts.toString());
    }

    private static String part(
            LimitEntry limit, KeyPart part, RequestAttributes request, String template, Identity identity) {
        return part.from() == KeyPart.Source.Claim
                ? claim(limit, part, request, identity)
                : written(part, value(part, request, template));
    }

    /** Returns whether a token meets the conditions of a limit. {@link #template} checks all other conditions. */
    static boolean matches(LimitEntry.When when, Identity identity) {
        for (LimitEntry.ClaimMatch claim : when.claims()) {
            List<String> values = identity.values(claim.name());
            if (claim.value() == null ? values.isEmpty() : !values.contains(claim.value())) {
                return false;
            }
        }
        return when.authenticated() == null || when.authenticated() == identity.isVerified();
    }

    /**
     * The path of the limit that the request matches, or its own for a limit without; empty if it is none of this
     * limit's.
     */
    static Optional<String> template(
            LimitEntry limit, List<PathPattern> paths, RequestAttributes request, RequestPath asked) {
        LimitEntry.When when = limit.when();
        if (when.byNameOnly()
                || !request.selects(limit)
                || !RequestMethods.matches(when.methods(), request)
                || request.isPreflight() && !countsPreflights(limit)
                || !when.headers().isEmpty() && !when.headers().stream().allMatch(header -> matches(header, request))
                || !isFrom(limit, request)) {
            return Optional.empty();
        }
        if (paths.isEmpty()) {
            return Optional.of(asked.text());
        }
        int index = asked.firstMatch(paths);
        return index < 0 ? Optional.empty() : Optional.of(when.paths().get(index));
    }

    private static boolean countsPreflights(LimitEntry limit) {
        return rejectsAll(limit) || limit.when().methods().contains("OPTIONS");
    }

    private static boolean rejectsAll(LimitEntry limit) {
        return limit.rate().allowsNothing() && !limit.hasSeveralRates();
    }

    private static String claim(LimitEntry limit, KeyPart part, RequestAttributes request, Identity identity) {
        List<String> values = identity.values(part.name());
        if (values.isEmpty()) {
            return anonymous(request);
        }
        String value = values.size() == 1 ? values.get(0) : String.join(",", values);
        // Two issuers may give the same name to different users. The users of the first issuer keep short subjects.
        String issuer = limit.jwt().issuers().get(0).issuer().equals(identity.issuer())
                ? ""
                : ISSUER + escape(identity.issuer());
        return (part.secret() ? SecretValues.hash(value) : escape(value)) + issuer;
    }

    /** Returns the subject of a request without a verified claim. */
    static String anonymous(RequestAttributes request) {
        String address = client(request.clientIp());
        return ANONYMOUS + escape(address.isEmpty() ? ABSENT : address);
    }

    private static String written(KeyPart part, String value) {
        if (value.isEmpty()) {
            return ABSENT;
        }
        return part.secret() ? SecretValues.hash(value) : escape(value);
    }

    private static boolean matches(LimitEntry.HeaderMatch header, RequestAttributes request) {
        String value = request.header(header.name());
        return header.value() == null
                ? !value.isEmpty()
                : CredentialSpelling.usual(header.name(), value)
                                .equals(CredentialSpelling.usual(header.name(), header.value()))
                        || value.equals(RequestAttributes.REPEATED);
    }

    /** As with the readings of a path, a limit applies if it applies to any address that the client may have. */
    private static boolean isFrom(LimitEntry limit, RequestAttributes request) {
        LimitEntry.When when = limit.when();
        if (when.clientCidrs().isEmpty() && when.notClientCidrs().isEmpty()) {
            return true;
        }
        Optional<InetAddress> client = Network.address(request.clientIp());
        if (appliesTo(when, client)) {
            return true;
        }
        // A forged header must not let an outsider use up a counter of the clients in clientCidrs.
        return (isIncluded(when, client) || rejectsAll(limit))
                && request.forwardedAddresses().stream().anyMatch(other -> appliesTo(when, Network.address(other)));
    }

    private static boolean appliesTo(LimitEntry.When when, Optional<InetAddress> client) {
        return isIncluded(when, client) && !isIn(when.notClientCidrs(), client);
    }

    private static boolean isIncluded(LimitEntry.When when, Optional<InetAddress> client) {
        return when.clientCidrs().isEmpty() || isIn(when.clientCidrs(), client);
    }

    private static boolean isIn(List<Network> networks, Optional<InetAddress> client) {
        return client.isPresent()
                && networks.stream()
                        .anyMatch(network ->
                                network.contains(client.get()) || network.contains(Nat64.client(client.get())));
    }

    /** The subject as it is, or its hash where it is too long for a key. */
    static String bounded(String subject) {
        if (subject.length() <= MAX_LENGTH) {
            return subject;
        }
        return "sha256=" + Sha256.hex(subject);
    }

    private static String value(KeyPart part, RequestAttributes request, String template) {
        return switch (part.from()) {
            case ClientIp -> client(request.clientIp());
            case Header -> CredentialSpelling.usual(part.name(), request.header(part.name()));
            case Query -> request.query(part.name());
            case PathTemplate -> template;
            case Principal -> request.principal();
            case Constant -> part.name();
            case Claim -> throw new IllegalArgumentException("a claim is not an attribute of the request");
        };
    }

    /** The owner of one IPv6 address has its whole /64 network, so these addresses count together. */
    static String client(String address) {
        return address.indexOf(':') < 0
                ? address
                : Network.address(address)
                        .map(Nat64::client)
                        .map(LimitKey::network)
                        .orElse(address);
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
    static String escape(String value) {
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c == '%' || c == '|' || c == '{' || c == '}') {
                return value.replace("%", "%25")
                        .replace("|", "%7C")
                        .replace("{", "%7B")
                        .replace("}", "%7D");
            }
        }
        return value;
    }
}
