package io.redtier.runtime.protocol;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a Redis as a user writes it: {@code [redis[s]://][[user:]password@]host[:port][/0]}. Unlike {@link
 * java.net.URI}, it accepts the underscores that names of Compose services may have.
 *
 * @param endpoint {@code host:port}, with an IPv6 address in brackets
 * @param username empty if there is none
 * @param password null if the address has no credentials
 */
public record RedisUrl(String endpoint, boolean tls, String username, String password) {
    private static final int DEFAULT_PORT = 6379;
    private static final int MAX_PORT = 65_535;

    private static final Pattern URL = Pattern.compile("(?:(?<scheme>rediss?)://)?"
            + "(?:(?:(?<user>[^:@/]*):)?(?<password>[^/]*)@)?"
            + "(?<host>[\\w.-]+|\\[[0-9A-Fa-f:.]+])(?::(?:0*(?<port>[1-9][0-9]{0,4}))?)?"
            + "(?:/(?:0|%30)?)?");

    /** Returns empty if the text is not such an address. Callers must not quote the text, which may contain a password. */
    public static Optional<RedisUrl> parse(String text) {
        Matcher parts = URL.matcher(text.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        int port = parts.group("port") == null ? DEFAULT_PORT : Integer.parseInt(parts.group("port"));
        if (port > MAX_PORT) {
            return Optional.empty();
        }
        String user = parts.group("user") == null ? "" : parts.group("user");
        String password = parts.group("password");
        if ("".equals(password)) {
            // Without a password, the user name may be unused, so a stray percent sign in it is not an error.
            user = user.replaceAll("%(?!\\p{XDigit}{2})", "%25");
        }
        try {
            return Optional.of(new RedisUrl(
                    parts.group("host") + ":" + port,
                    "rediss".equals(parts.group("scheme")),
                    PercentEncoding.decode(user),
                    password == null ? null : PercentEncoding.decode(password)));
        } catch (IllegalArgumentException malformedEscape) {
            return Optional.empty();
        }
    }

    /** Returns the endpoint, and never the credentials. */
    @Override
    public String toString() {
        return endpoint;
    }
}
