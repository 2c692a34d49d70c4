package io.redtier.kubectl.gateway;

import io.redtier.kubectl.text.SafeText;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Collects the configuration for one gateway: warnings, the steps to install and to remove it, and the configuration itself.
 * No text can end a comment, in YAML, in nginx's configuration or in a Caddyfile. Not thread-safe.
 */
final class Printout {

    /** nginx rejects a comment that is longer than its buffer of 4 KiB. */
    private static final int WIDTH = 118;

    private final GatewayPolicy policy;
    private final Set<String> warnings = new LinkedHashSet<>();
    private final StringBuilder comments = new StringBuilder();
    private final StringBuilder configuration = new StringBuilder();
    private int steps;

    /** @param gateway the gateway's name and minimum version */
    Printout(GatewayPolicy policy, String gateway) {
        this.policy = policy;
        note("Checks requests against the RateLimitPolicies of namespace " + policy.namespace()
                + ". Generated for policy " + policy.name() + ". Needs " + gateway + " or later.");
        note("One check applies all these policies, so a request that passes two checks counts twice.");
        policy.requests().trustedProxies().stream()
                .filter(network -> network.endsWith("/0"))
                .forEach(network -> warn("spec.gateway.trustedProxies contains " + network + ", so every client can"
                        + " choose the address that it is counted by; list only the networks of your load balancers"));
    }

    /** States what the gateway does while the service is unavailable. */
    Printout failureMode() {
        FailureMode failure = policy.failure();
        if (failure.allows() && !policy.othersFailure().allows()) {
            warn("this configuration fails open, but " + policy.othersFailure().reason()
                    + "; if the configuration also covers that policy's routes, add --on-failure deny");
        }
        return note("While the service is unavailable, requests are " + (failure.allows() ? "allowed" : "rejected")
                + ", because " + failure.reason() + ".");
    }

    /** Names the limited hosts, for gateways that do not take their host names from the routes. */
    Printout hosts() {
        return policy.hosts().isEmpty()
                ? this
                : note("The policy limits only the hosts " + String.join(", ", policy.hosts())
                        + ". Do not serve the app under other names, or as the default site.");
    }

    Printout note(String text) {
        comments.append(comment(text));
        return this;
    }

    /** Adds the next step of the installation. */
    Printout step(String text) {
        if (steps == 0) {
            comments.append("#\n# Install in this order:\n");
        }
        return note(++steps + ". " + text);
    }

    /** Adds YAML that belongs to the last step. */
    Printout example(Object yaml) {
        YamlText.of(yaml).lines().forEach(this::exampleLine);
        return this;
    }

    Printout exampleLine(String line) {
        comments.append("#   ").append(inert(line)).append('\n');
        return this;
    }

    Printout warn(String warning) {
        warnings.add(warning);
        return this;
    }

    /** Adds a YAML document. */
    Printout document(Object yaml) {
        return text("---\n" + YamlText.of(yaml));
    }

    /** Adds configuration as it is, so the text must contain only values whose syntax was checked. */
    Printout text(String text) {
        configuration.append(text);
        return this;
    }

    /** @param removal the steps that disconnect the gateway, in their order */
    Wiring finish(String... removal) {
        step("Run: kubectl redtier gateway " + policy.name() + " -n " + policy.namespace() + " --verify URL");
        List<String> all = new ArrayList<>(List.of(removal));
        all.add("Delete the policy. After the namespace's last one, delete the Service redtier-ratelimit.");
        comments.append("#\n# Remove in this order:\n");
        for (int i = 0; i < all.size(); i++) {
            note((i + 1) + ". " + all.get(i));
        }
        StringBuilder text = new StringBuilder();
        warnings.forEach(warning -> text.append(comment("WARNING: " + warning)));
        text.append(warnings.isEmpty() ? "" : "#\n").append(comments).append(configuration);
        return new Wiring(text.toString(), List.copyOf(warnings));
    }

    private static String comment(String text) {
        StringBuilder lines = new StringBuilder();
        String rest = inert(text).strip();
        while (rest.length() > WIDTH) {
            int space = rest.lastIndexOf(' ', WIDTH);
            int end = space > 0 ? space : rest.offsetByCodePoints(0, rest.codePointCount(0, WIDTH));
            lines.append("# ").append(rest, 0, end).append('\n');
            rest = rest.substring(end).strip();
        }
        return lines.append("# ").append(rest).append('\n').toString();
    }

    /** Traefik expands templates, and Caddy expands environment variables, even in comments. */
    private static String inert(String text) {
        return SafeText.of(text).replaceAll("\\{(?=[{$])", "\\\\x7b");
    }
}
