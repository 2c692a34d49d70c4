package io.redtier.compiler.injection;

import io.fabric8.kubernetes.api.model.Pod;
import io.redtier.runtime.document.Network;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Annotations of a pod about its sidecar. What is wrong is left out, so that the pod starts all the same. Immutable.
 *
 * @param trustedProxies networks; null if nothing is said about them
 * @param appProtocol what the app speaks; null if nothing is said about it that can be used
 * @param sourceAddress from where the app sees clients come; null if the annotation is missing or invalid
 * @param waitForPolicy whether the sidecar is unready until it has a policy document
 * @param mistakes what is left out, and what to write instead
 */
public record SidecarAnnotations(
        List<String> trustedProxies,
        String appProtocol,
        String sourceAddress,
        boolean waitForPolicy,
        List<String> mistakes) {

    private static final String TRUSTED_PROXIES = "redtier.io/trusted-proxies";
    static final String APP_PROTOCOL = "redtier.io/app-protocol";
    private static final String SOURCE_ADDRESS = "redtier.io/source-address";
    private static final String WAIT_FOR_POLICY = "redtier.io/wait-for-policy";
    private static final Set<String> PROTOCOLS = Set.of("Http1", "H2c");

    public static SidecarAnnotations of(Pod pod) {
        Map<String, String> annotations =
                Objects.requireNonNullElse(pod.getMetadata().getAnnotations(), Map.of());
        String said = annotations.get(TRUSTED_PROXIES);
        TrustedProxies proxies = TrustedProxies.of(said == null ? "" : said);
        List<String> mistakes = new ArrayList<>();
        proxies.mistakes().forEach(mistake -> mistakes.add("annotation " + TRUSTED_PROXIES + ": " + mistake));
        String protocol = annotations.get(APP_PROTOCOL);
        if (protocol != null && !PROTOCOLS.contains(protocol)) {
            mistakes.add("annotation " + APP_PROTOCOL + ": \"" + protocol
                    + "\" is not a supported protocol; use Http1 or H2c");
            protocol = null;
        }
        String source = annotations.get(SOURCE_ADDRESS);
        if (source != null && !source.equals("Pod") && !source.equals("Loopback")) {
            mistakes.add("annotation " + SOURCE_ADDRESS + ": \"" + source + "\" is ignored; use Pod or Loopback");
            source = null;
        }
        String wait = Objects.requireNonNullElse(annotations.get(WAIT_FOR_POLICY), "false");
        if (!wait.equals("true") && !wait.equals("false")) {
            mistakes.add("annotation " + WAIT_FOR_POLICY + ": \"" + wait + "\" is ignored; use \"true\" or \"false\"");
        }
        mistakes.addAll(LocalApiAnnotations.of(pod).mistakes());
        return new SidecarAnnotations(
                said == null ? null : proxies.networks(), protocol, source, wait.equals("true"), List.copyOf(mistakes));
    }

    /**
     * Networks whose {@code X-Forwarded-For} a sidecar believes. A wrong one would keep it, and with it the pod, from
     * starting, so it is left out. Immutable.
     *
     * @param networks those that are some
     * @param mistakes about the others, and what to write instead
     */
    public record TrustedProxies(List<String> networks, List<String> mistakes) {

        public static final String NONE = "none";

        /** @param text CIDRs separated by commas */
        public static TrustedProxies read(String text) {
            List<String> networks = new ArrayList<>();
            List<String> mistakes = new ArrayList<>();
            for (String part : text.split(",", -1)) {
                try {
                    if (!part.isBlank()) {
                        networks.add(Network.parse(part.strip()).text());
                    }
                } catch (IllegalArgumentException e) {
                    mistakes.add(e.getMessage());
                }
            }
            return new TrustedProxies(List.copyOf(networks), List.copyOf(mistakes));
        }

        /** Reads a setting, which may be {@code none}. */
        public static TrustedProxies of(String setting) {
            return read(setting.equals(NONE) ? "" : setting);
        }
    }
}
