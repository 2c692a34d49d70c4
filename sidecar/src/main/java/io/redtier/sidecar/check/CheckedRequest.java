package io.redtier.sidecar.check;

import io.vertx.core.MultiMap;
import java.util.List;

/**
 * A client's request, as a gateway describes it to the rate limit service.
 *
 * @param host    the authority that the client asked for
 * @param target  the path and the query, as the client sent them
 * @param hops    the values of {@code X-Forwarded-For}, whose last entry is the address that connected to the gateway
 * @param headers the client's headers that the gateway has passed on
 */
public record CheckedRequest(String method, String host, String target, List<String> hops, MultiMap headers) {}
