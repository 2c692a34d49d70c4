package io.redtier.kubectl.probe;

import io.redtier.httprules.routes.ProbeReport;
import io.redtier.runtime.document.Network;
import io.redtier.runtime.policy.ProbeTokens;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives findings from the responses to probes. */
final class Diagnosis {

    /** What the second probe claims in its forwarding headers. The address is reserved for documentation. */
    static final String FORGED_ADDRESS = "192.0.2.64";

    static final String FORGED_HOST = "forged.invalid";
    static final String FORGED_PATH = "/redtier-forged";

    private static final List<Network> PRIVATE = Stream.of(
                    "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7")
            .map(Network::parse)
            .toList();

    private Diagnosis() {}

    /** Returns why the rate limit service has not answered a probe. */
    static Finding notArrived(ProbeResponse response) {
        int status = response.status();
        String type = response.problem().path("type").asText();
        String start = "the check did not arrive (status " + status + "): ";
        if (response.clockSkew().compareTo(ProbeTokens.VALIDITY) > 0) {
            return Finding.failed("the probe was not recognized: the gateway's clock differs from this computer's by "
                    + response.clockSkew().toSeconds() + " s; correct the clock");
        }
        if (type.equals("urn:redtier:problem:invalid-check")) {
            return Finding.failed("the check arrived, but is invalid: "
                    + response.problem().path("detail").asText());
        }
        if (type.startsWith("urn:redtier:problem:") || status == 429) {
            return Finding.failed("the probe was rejected without a report (status " + status + "): another namespace's"
                    + " rate limit service, a sidecar or an error page answered, or the service cannot reach Redis; see"
                    + " the policy's conditions");
        }
        if (status == 401 || status == 403 || status == 407) {
            return Finding.failed(start + "a login or an access rule answered first, or the gateway has no check for"
                    + " this URL; pass credentials with --header. Istio also answers 403 if its provider is unknown");
        }
        if (status >= 300 && status < 400) {
            return Finding.failed(start + "a redirect or a login answered first, or the gateway has no check for this"
                    + " URL; use the final URL, or pass credentials with --header");
        }
        if (status >= 500) {
            return Finding.failed(start + "the gateway cannot reach the rate limit service, or the app failed; check"
                    + " that spec.gateway.pods selects the gateway, and the condition ServiceReady");
        }
        return Finding.failed(start + "the check is not configured for this URL; apply the output of --for GATEWAY. If"
                + " it is applied, the gateway fails open because spec.gateway.pods does not select it, or the service or"
                + " its Redis is unavailable");
    }

    /** Returns whether the request is limited by the policy, given as {@code <namespace>/<name>}. */
    static Finding limits(ProbeReport report, String policy) {
        String request = "GET " + report.host() + report.path();
        if (!report.knownHost()) {
            return Finding.failed("the host " + report.host() + " matches no targeted route, so its requests are not"
                    + " limited; add the host name to the route, or stop serving the app under that name");
        }
        if (!report.mayMatch(policy)) {
            return Finding.failed(request + " matches no route of policy " + policy + "; use a URL of such a route, and"
                    + " make sure that the gateway checks requests before it rewrites their paths");
        }
        return report.limits().isEmpty()
                ? Finding.unknown(request + " matches a route, but no limit; see when and key of the limits, and pass"
                        + " the headers that they need with --header")
                : Finding.ok(request + " matches the limits " + String.join(", ", report.limits()));
    }

    /**
     * Returns whether the counted address is that of this computer.
     *
     * @param expected the address under which the gateway should know this computer; null if the user has named none
     */
    static Finding address(ProbeReport report, ProbeResponse response, InetAddress expected) {
        Optional<InetAddress> found = Optional.ofNullable(report.client()).flatMap(Network::address);
        if (found.isEmpty()) {
            return Finding.failed("the gateway sent no valid client address; apply the output of --for GATEWAY");
        }
        InetAddress counted = found.get();
        String subject = "the counted client address " + report.client();
        InetAddress own = expected == null ? response.local() : expected;
        if (counted.equals(own)) {
            return Finding.ok(subject + " is this computer's");
        }
        if (report.clientIsProxy()) {
            return Finding.failed(
                    subject + " is a trusted proxy's, so all its clients count as one; make the proxy send"
                            + " X-Forwarded-For, and make the gateway trust the proxy, as the output of --for GATEWAY shows");
        }
        boolean forwarded = !report.hops().isEmpty()
                && !Network.address(report.hops().get(0)).equals(found);
        // Only a private source address can be translated on the way out, and only to a public one.
        boolean mayBeOwnNat = expected == null && isPrivate(own) && !isPrivate(counted);
        if (mayBeOwnNat && !forwarded && !counted.equals(response.remote())) {
            return Finding.unknown(subject + " is either this computer's public address or a CDN's; pass your public"
                    + " address with --client to find out");
        }
        return Finding.failed(subject + " is a proxy's, not this computer's (" + own.getHostAddress() + "), so all"
                + " clients of that proxy count as one; add the proxy's network to spec.gateway.trustedProxies and print"
                + " the configuration again, or set externalTrafficPolicy: Local on the gateway's Service. If a VPN or"
                + " NAT gives this computer that address, pass it with --client");
    }

    /** Returns whether the forwarding headers of the second probe have changed what the service counts. */
    static Finding forgery(ProbeReport plain, ProbeResponse response) {
        if (response.report().isEmpty()) {
            return response.status() < 300
                    ? Finding.failed("a request with forged forwarding headers passed without a check; apply the output"
                            + " of --for GATEWAY")
                    : Finding.unknown("a request with forged forwarding headers got status " + response.status()
                            + " before the check");
        }
        ProbeReport forged = response.report().get();
        if (FORGED_ADDRESS.equals(forged.client())) {
            return Finding.failed("a client can choose the address that it is counted by; make the gateway and"
                    + " spec.gateway.trustedProxies trust only your load balancers, and let the gateway append to"
                    + " X-Forwarded-For");
        }
        return Objects.equals(forged.host(), plain.host()) && Objects.equals(forged.path(), plain.path())
                ? Finding.ok("forged forwarding headers change neither the address, the host nor the path")
                : Finding.failed("a client can choose the host or path that it is counted by; apply the output of --for"
                        + " GATEWAY, which overwrites X-Forwarded-Host and X-Forwarded-Uri");
    }

    private static boolean isPrivate(InetAddress address) {
        return address.isLoopbackAddress()
                || address.isLinkLocalAddress()
                || PRIVATE.stream().anyMatch(network -> network.contains(address));
    }
}
