package io.redtier.runtime;

import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.Network;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The attributes of a request that rate limits may use. Immutable; attributes that were not given are empty texts.
 *
 * <p>The path must be decoded and without query. The client address must be the one your proxies vouch for: a limit by
 * an address that clients choose themselves limits nobody.
 */
public final class RequestAttributes {
    /**
     * Stands for a header or parameter that a request has more than once. Apps differ in which one they take, so all
     * such requests count together, and meet each condition on its value.
     */
    public static final String REPEATED = ",";

    private final String method;
    private final String path;
    private final String rawPath;
    private final String clientIp;
    private final String principal;
    private final Map<String, String> headers;
    private final Map<String, String> query;
    private final UnaryOperator<String> otherHeaders;
    private final UnaryOperator<String> otherQuery;
    private final boolean preflight;
    private final boolean fromTrustedProxy;
    private final ForwardedAddresses forwarded;
    private final Predicate<LimitEntry> limits;

    private RequestAttributes(Builder builder) {
        this.method = builder.method;
        this.path = builder.path;
        this.rawPath = builder.rawPath;
        this.clientIp = builder.clientIp;
        this.principal = builder.principal;
        this.headers = builder.headers.isEmpty() ? Map.of() : Map.copyOf(builder.headers);
        this.query = builder.query.isEmpty() ? Map.of() : Map.copyOf(builder.query);
        this.otherHeaders = builder.otherHeaders;
        this.otherQuery = builder.otherQuery;
        this.preflight = builder.preflight;
        this.fromTrustedProxy = builder.fromTrustedProxy;
        this.forwarded = builder.forwarded;
        this.limits = limit -> true;
    }

    private RequestAttributes(RequestAttributes original, Predicate<LimitEntry> limits) {
        this.method = original.method;
        this.path = original.path;
        this.rawPath = original.rawPath;
        this.clientIp = original.clientIp;
        this.principal = original.principal;
        this.headers = original.headers;
        this.query = original.query;
        this.otherHeaders = original.otherHeaders;
        this.otherQuery = original.otherQuery;
        this.preflight = original.preflight;
        this.fromTrustedProxy = original.fromTrustedProxy;
        this.forwarded = original.forwarded;
        this.limits = limits;
    }

    /** Starts a request. */
    public static Builder builder() {
        return new Builder();
    }

    /** HTTP method in capitals. */
    public String method() {
        return method;
    }

    /** Decoded path without query. */
    public String path() {
        return path;
    }

    /** Returns the path as the client sent it, without the query. */
    public String rawPath() {
        return rawPath;
    }

    /** Address of the client. */
    public String clientIp() {
        return clientIp;
    }

    /** Name of the authenticated user. */
    public String principal() {
        return principal;
    }

    /** Value of a header; its name is matched without regard to case. */
    public String header(String name) {
        String given = headers.isEmpty() ? null : headers.get(name.toLowerCase(Locale.ROOT));
        return given == null ? Builder.text(otherHeaders.apply(name)) : given;
    }

    /** Value of a query parameter. */
    public String query(String name) {
        String given = query.get(name);
        return given == null ? Builder.text(otherQuery.apply(name)) : given;
    }

    /** Whether a browser only asks what it may send. */
    public boolean isPreflight() {
        return preflight;
    }

    /** Returns whether a trusted proxy sent the request, so that the headers which the proxy sets can be believed. */
    public boolean isFromTrustedProxy() {
        return fromTrustedProxy;
    }

    /**
     * Returns the other addresses that the client may have, as set by {@link Builder#forwardingHeaders}. A client can forge
     * them. An entry that is no IP address is an empty string.
     */
    public List<String> forwardedAddresses() {
        return forwarded.read(fromTrustedProxy);
    }

    /** Returns a copy to which a limit applies only if the filter accepts the limit, in addition to earlier filters. */
    public RequestAttributes onlyLimits(Predicate<LimitEntry> filter) {
        return new RequestAttributes(this, limits.and(filter));
    }

    /** Returns whether the filters of {@link #onlyLimits} accept a limit. */
    public boolean selects(LimitEntry limit) {
        return limits.test(limit);
    }

    /** Collects attributes; null stands for an empty text. Not thread-safe. */
    public static final class Builder {
        private String method = "";
        private String path = "";
        private String rawPath = "";
        private String clientIp = "";
        private String principal = "";
        private final Map<String, String> headers = new TreeMap<>();
        private final Map<String, String> query = new TreeMap<>();

        private UnaryOperator<String> otherHeaders = name -> "";
        private UnaryOperator<String> otherQuery = name -> "";
        private boolean preflight;
        private boolean fromTrustedProxy;
        private ForwardedAddresses forwarded = ForwardedAddresses.NONE;

        private Builder() {}

        /** HTTP method. */
        public Builder method(String value) {
            method = text(value).toUpperCase(Locale.ROOT);
            return this;
        }

        /** Decoded path without query. */
        public Builder path(String value) {
            path = text(value);
            return this;
        }

        /**
         * Sets the path as the client sent it: not decoded, not normalized, and without the query. A limit then also
         * applies if any common router would read this path as one of the limit's paths.
         */
        public Builder rawPath(String value) {
            rawPath = text(value);
            return this;
        }

        /** Address of the client. */
        public Builder clientIp(String value) {
            clientIp = text(value);
            return this;
        }

        /** Name of the authenticated user. */
        public Builder principal(String value) {
            principal = text(value);
            return this;
        }

        /** One header. */
        public Builder header(String name, String value) {
            headers.put(name.toLowerCase(Locale.ROOT), text(value));
            return this;
        }

        /**
         * Where headers are looked up that are not given one by one, since limits look at few of them. It gets a name
         * as the policy writes it, returns null or a value, and must always answer the same.
         */
        public Builder headers(UnaryOperator<String> lookup) {
            otherHeaders = lookup;
            return this;
        }

        /** One query parameter. */
        public Builder query(String name, String value) {
            query.put(name, text(value));
            return this;
        }

        /** Where query parameters are looked up that are not given one by one; the same holds as for headers. */
        public Builder queries(UnaryOperator<String> lookup) {
            otherQuery = lookup;
            return this;
        }

        /**
         * Whether it is a preflight of a browser (CORS): one that is over a limit would keep scripts from learning of
         * it, so only limits that name OPTIONS count it, and those that allow nothing reject it.
         */
        public Builder preflight(boolean value) {
            preflight = value;
            return this;
        }

        /** Sets whether the direct peer of the connection is a trusted proxy. The default is false. */
        public Builder fromTrustedProxy(boolean value) {
            fromTrustedProxy = value;
            return this;
        }

        /**
         * Sets where {@code X-Forwarded-For}, {@code X-Real-IP} and {@code Forwarded} are read. {@code notClientCidrs} then
         * exempts the request only if it also lists the addresses in these headers.
         *
         * @param headers returns all values of a header in their order, and never null
         * @param trustedProxies addresses that are passed over if the request is {@link #fromTrustedProxy}
         */
        public Builder forwardingHeaders(Function<String, List<String>> headers, List<Network> trustedProxies) {
            forwarded = new ForwardedAddresses(headers, trustedProxies);
            return this;
        }

        /** The finished attributes. */
        public RequestAttributes build() {
            return new RequestAttributes(this);
        }

        private static String text(String value) {
            return value == null ? "" : value;
        }
    }
}
