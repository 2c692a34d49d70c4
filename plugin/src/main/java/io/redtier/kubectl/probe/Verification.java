package io.redtier.kubectl.probe;

import io.redtier.httprules.routes.ProbeReport;
import io.redtier.runtime.policy.ProbeTokens;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sends the probes of one verification: a plain one, and one with forged forwarding headers if the first has arrived. */
public final class Verification {

    private Verification() {}

    /**
     * Returns the findings.
     *
     * @param policy {@code <namespace>/<name>}
     * @param key the signing key of the rate limit service
     * @param client the address under which the gateway should know this computer; may be null
     */
    public static List<Finding> run(ProbeTarget target, String policy, String key, InetAddress client) {
        try (ProbeClient http = new ProbeClient(target)) {
            ProbeResponse response = http.get(target.path() + query(target, key), Map.of());
            Optional<ProbeReport> report = response.report();
            if (report.isEmpty()) {
                return List.of(Diagnosis.notArrived(response));
            }
            String query = query(target, key);
            return List.of(
                    Finding.ok("the check arrived at the rate limit service"),
                    Diagnosis.limits(report.get(), policy),
                    Diagnosis.address(report.get(), response, client),
                    Diagnosis.forgery(report.get(), http.get(target.path() + query, forgedHeaders(query))));
        }
    }

    private static String query(ProbeTarget target, String key) {
        String own = target.url().getRawQuery();
        return "?" + (own == null ? "" : own + "&") + ProbeTokens.PARAMETER + "="
                + ProbeTokens.issue(key, Instant.now());
    }

    /** The forged URI has the token too, so that the service recognizes the probe whichever URI it gets. */
    private static Map<String, String> forgedHeaders(String query) {
        return Map.of(
                "X-Forwarded-For", Diagnosis.FORGED_ADDRESS,
                "X-Real-IP", Diagnosis.FORGED_ADDRESS,
                "True-Client-IP", Diagnosis.FORGED_ADDRESS,
                "X-Forwarded-Host", Diagnosis.FORGED_HOST,
                "X-Forwarded-Uri", Diagnosis.FORGED_PATH + query);
    }
}
