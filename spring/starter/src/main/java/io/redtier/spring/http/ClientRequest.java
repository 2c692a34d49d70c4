package io.redtier.spring.http;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.document.Network;
import io.redtier.runtime.policy.UntrustedProxies;
import java.util.List;
import java.util.function.Function;

/**
 * A request as limits see it.
 *
 * @param path    decoded
 * @param rawPath as the client sent it
 * @param query   undecoded; null without one
 * @param peer    address of who has connected
 * @param user    name of the known user; null without one
 * @param headers gives all values of a header
 */
public record ClientRequest(
        String method,
        String path,
        String rawPath,
        String query,
        String peer,
        String user,
        boolean preflight,
        Function<String, List<String>> headers) {

    /** Creates a request whose path has only one reading. */
    public ClientRequest(
            String method,
            String path,
            String query,
            String peer,
            String user,
            boolean preflight,
            Function<String, List<String>> headers) {
        this(method, path, "", query, peer, user, preflight, headers);
    }

    /**
     * Returns the attributes that limits match and count by.
     *
     * @param proxies the networks whose X-Forwarded-For is trusted
     * @param untrusted records all other proxies
     */
    public RequestAttributes attributes(List<Network> proxies, UntrustedProxies untrusted) {
        return RequestAttributes.builder()
                .method(method)
                .path(path)
                .rawPath(rawPath)
                .clientIp(client(proxies, untrusted))
                .fromTrustedProxy(!proxies.isEmpty()
                        && Network.address(peer)
                                .filter(address -> proxies.stream().anyMatch(proxy -> proxy.contains(address)))
                                .isPresent())
                .forwardingHeaders(headers, proxies)
                .principal(user)
                .headers(name -> single(headers.apply(name)))
                // Never from a form: its body is for the application to read.
                .queries(name -> query == null ? "" : single(QueryParameters.of(query, name)))
                .preflight(preflight)
                .build();
    }

    private String client(List<Network> proxies, UntrustedProxies untrusted) {
        return Network.address(peer)
                .map(address -> untrusted
                        .clientOf(address, headers.apply("X-Forwarded-For"), proxies)
                        .getHostAddress())
                .orElse(peer);
    }

    private static String single(List<String> values) {
        return values.isEmpty() ? "" : values.size() == 1 ? values.get(0) : RequestAttributes.REPEATED;
    }
}
