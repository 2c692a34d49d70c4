package io.redtier.kubectl.gateway;

import java.util.List;

/**
 * The configuration for one gateway.
 *
 * @param text what to apply; the warnings and the manual steps are comments in it
 * @param warnings where the gateway cannot do what the policy asks for, and what the command could not check
 */
public record Wiring(String text, List<String> warnings) {

    public Wiring {
        warnings = List.copyOf(warnings);
    }
}
