package io.redtier.redisgateway;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Settings of the gateway, from the environment variable {@code REDTIER_GATEWAY}, which the operator writes as JSON. Immutable.
 *
 * @param host        what clients outside call it
 * @param certified   the host that the certificate of each server names; null where servers speak without TLS
 * @param certificate the folder with {@code tls.crt}, {@code tls.key} and {@code ca.crt}; null without TLS
 * @param clients     whether clients are asked for a certificate: no, optional or yes; null without TLS
 * @param protocols   the TLS versions that clients may use; null for the defaults
 * @param cipherSuites the cipher suites that clients may use; null for the defaults
 * @param routes      where each of its ports leads
 */
record GatewayConfig(
        String host,
        String certified,
        String certificate,
        String clients,
        List<String> protocols,
        List<String> cipherSuites,
        List<Route> routes) {

    static final String VARIABLE = "REDTIER_GATEWAY";

    /** Replaces {@link #VARIABLE} if the configuration has a setting that versions before 1.0.0 must not ignore. */
    private static final String VARIABLE_V2 = VARIABLE + "_V2";

    private static final ObjectMapper MAPPER =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    GatewayConfig {
        Objects.requireNonNull(host, "host");
        routes = List.copyOf(routes);
    }

    /**
     * One port.
     *
     * @param listen   the port that the gateway listens on
     * @param host     a server, or a Service of them
     * @param port     the server's own
     * @param outside  the port by which clients outside get here
     * @param node     whether {@code host} is a single server, so that answers that name it can name this route
     * @param sentinel whether servers are sentinels
     */
    record Route(int listen, String host, int port, int outside, boolean node, boolean sentinel) {}

    boolean hasTls() {
        return certificate != null;
    }

    /** @throws IllegalArgumentException with what is wrong */
    static GatewayConfig from(Map<String, String> environment) {
        String json = environment.getOrDefault(VARIABLE_V2, environment.getOrDefault(VARIABLE, ""));
        try {
            return MAPPER.readValue(json, GatewayConfig.class);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    VARIABLE + " is set by the operator and cannot be parsed: " + e.getOriginalMessage(), e);
        }
    }
}
