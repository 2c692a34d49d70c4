package io.redtier.kubectl.probe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.redtier.httprules.routes.ProbeReport;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;

/**
 * The response to one probe.
 *
 * @param local the address from which the probe was sent
 * @param remote the address to which the probe was sent
 * @param clockSkew how far the response's {@code Date} is from the local clock; zero without that header
 */
record ProbeResponse(int status, String body, InetAddress local, InetAddress remote, Duration clockSkew) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Returns the problem document; a missing node if the body is not JSON. */
    JsonNode problem() {
        try {
            return JSON.readTree(body);
        } catch (JsonProcessingException e) {
            return MissingNode.getInstance();
        }
    }

    /** Returns the report of the rate limit service; empty if the service has not answered the probe. */
    Optional<ProbeReport> report() {
        try {
            return Optional.ofNullable(problem().get(ProbeReport.MEMBER))
                    .map(member -> JSON.convertValue(member, ProbeReport.class))
                    .filter(report -> report.host() != null
                            && report.path() != null
                            && report.hops() != null
                            && report.policies() != null
                            && report.limits() != null);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
