package io.redtier.kubectl.gateway;

import java.util.List;

/**
 * The configuration for one gateway.
 *
 * @param text what to apply; the remaining manual steps are comments in it
 * @param warnings where the gateway cannot do what the policy asks for
 */
public record Wiring(String text, List<String> warnings) {

    public Wiring {
        warnings = List.copyOf(warnings);
    }

    Wiring(String text) {
        this(text, List.of());
    }
}
