package io.redtier.sidecar.cache;

import io.redtier.httprules.request.Requests;
import io.vertx.core.MultiMap;
import java.net.URI;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the paths that an unsafe request has changed besides its own (RFC 9111, section 4.4). Pure functions. */
final class ChangedPaths {
    private static final Logger LOG = LoggerFactory.getLogger(ChangedPaths.class);
    private static final List<String> NAMING = List.of("Location", "Content-Location");

    private ChangedPaths() {}

    /**
     * The paths, as the app sees them, of {@code Location} and {@code Content-Location}. Those of another origin than the
     * request's are left out, and so is what is no URI.
     *
     * @param requestUri see {@link #requestUri}
     * @param response   headers of the response
     */
    static Set<String> of(URI requestUri, MultiMap response) {
        Set<String> paths = new LinkedHashSet<>();
        for (String name : NAMING) {
            for (String value : response.getAll(name)) {
                try {
                    URI named = requestUri.resolve(value.strip());
                    if (origin(named).equals(origin(requestUri))) {
                        paths.add(Requests.path(named.getRawPath()));
                    }
                } catch (IllegalArgumentException e) {
                    LOG.debug("ignoring {}: it is not a path that a client could request", name, e);
                }
            }
        }
        return paths;
    }

    /**
     * The URI of a request as the client wrote it.
     *
     * @param headers   of the request; a proxy that ends TLS says so there, and which host the client has requestUri for
     * @param authority of the request
     * @param path      as it was sent
     * @throws IllegalArgumentException if that is no URI
     */
    static URI requestUri(MultiMap headers, String authority, String path) {
        String scheme = first(headers, "X-Forwarded-Proto", "http").toLowerCase(Locale.ROOT);
        return URI.create(scheme + "://" + first(headers, "X-Forwarded-Host", authority) + path);
    }

    private static String first(MultiMap headers, String name, String otherwise) {
        String value = headers.get(name);
        String first = value == null ? "" : value.split(",", 2)[0].strip();
        return first.isEmpty() ? otherwise : first;
    }

    private static List<Object> origin(URI uri) {
        String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
        int port = uri.getPort() >= 0 ? uri.getPort() : scheme.equals("https") ? 443 : 80;
        return List.of(scheme, String.valueOf(uri.getHost()).toLowerCase(Locale.ROOT), port);
    }
}
