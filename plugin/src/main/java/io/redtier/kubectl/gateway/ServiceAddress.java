package io.redtier.kubectl.gateway;

import io.redtier.kubectl.kube.ExitCode;
import io.redtier.kubectl.kube.PluginFailure;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a gateway reaches one port of the rate limit service.
 *
 * @param host a DNS name, an IPv4 address, or an IPv6 address in brackets
 * @param clusterDomain the DNS domain that completes a host name that ends in {@code .svc}; null if unknown
 */
public record ServiceAddress(String host, int port, String clusterDomain) {

    private static final Pattern FORM =
            Pattern.compile("([A-Za-z0-9][A-Za-z0-9.-]{0,252}|\\[[0-9A-Fa-f:.]{2,45}]):([1-9]\\d{0,4})");
    private static final int HIGHEST_PORT = 65_535;

    /** Creates an address without a cluster domain. */
    public ServiceAddress(String host, int port) {
        this(host, port, null);
    }

    /**
     * Parses {@code HOST:PORT}. No other characters can reach a configuration file this way.
     *
     * @param source where the text comes from, for the error message
     */
    public static ServiceAddress parse(String source, String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(2)) > HIGHEST_PORT) {
            throw new PluginFailure(
                    ExitCode.USAGE,
                    source + " '" + text + "' is not a valid address; use HOST:PORT, such as 10.96.0.7:8080");
        }
        return new ServiceAddress(parts.group(1), Integer.parseInt(parts.group(2)));
    }

    /** Returns the name of the Kubernetes Service, which is the first label of the host name. */
    String service() {
        return host.split("\\.", -1)[0];
    }

    boolean isIpAddress() {
        return host.matches("\\[.*|[0-9.]+");
    }

    /** Returns the same address in another cluster domain. */
    ServiceAddress inDomain(String domain) {
        return new ServiceAddress(host, port, domain);
    }

    /** Returns the address with the cluster domain, for programs that do not use DNS search domains. */
    ServiceAddress fullyQualified() {
        return clusterDomain != null && host.endsWith(".svc")
                ? parse("status.gateway.clusterDomain", host + "." + clusterDomain + ":" + port)
                : this;
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
