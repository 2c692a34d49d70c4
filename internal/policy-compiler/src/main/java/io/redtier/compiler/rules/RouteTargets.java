package io.redtier.compiler.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.compiler.routes.Attachment;
import io.redtier.compiler.routes.RouteRef;
import io.redtier.crds.policy.GatewayPods;
import io.redtier.crds.policy.GatewaySpec;
import io.redtier.crds.policy.RouteKind;
import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.Network;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Reads the routes in {@code spec.targetRefs} of a RateLimitPolicy, and its {@code spec.gateway}. */
final class RouteTargets {

    private static final ObjectMapper JSON = new ObjectMapper();

    private RouteTargets() {}

    /** Returns the route that an entry of {@code targetRefs} names; empty for a workload. */
    static Optional<RouteRef> route(JsonNode ref) {
        return RouteKind.of(ref.path("group").asText(), ref.path("kind").asText())
                .filter(kind -> !ref.path("selector").isObject())
                .map(kind -> new RouteRef(
                        kind, ref.path("name").asText(), ref.path("sectionName").asText("")));
    }

    /** Returns the attachment of a policy, and adds the problems of {@code spec.gateway} to {@code errors}. */
    static Attachment read(PolicyKind kind, JsonNode spec, List<String> errors) {
        List<Optional<RouteRef>> targets =
                spec.path("targetRefs").valueStream().map(RouteTargets::route).toList();
        List<RouteRef> routes =
                targets.stream().flatMap(Optional::stream).distinct().toList();
        if (routes.isEmpty() || kind != PolicyKind.RATE_LIMIT) {
            return Attachment.NONE;
        }
        GatewaySpec gateway = spec.hasNonNull("gateway")
                ? JSON.convertValue(spec.get("gateway"), GatewaySpec.class)
                : new GatewaySpec();
        List<String> problems = new ArrayList<>();
        checkCallers(gateway, problems);
        List<Network> proxies = networks("trustedProxies", gateway.getTrustedProxies(), problems);
        errors.addAll(problems);
        if (!targets.contains(Optional.empty())) {
            checkWithoutWorkload(spec, errors);
        }
        return new Attachment(
                routes,
                problems.isEmpty() ? Optional.of(gateway) : Optional.empty(),
                new GatewayEntry.Policy(proxies, targets.contains(Optional.empty())));
    }

    private static void checkWithoutWorkload(JsonNode spec, List<String> errors) {
        String remedy = "; also target the workload behind the route, or remove the field";
        spec.path("limits").properties().forEach(limit -> {
            JsonNode when = limit.getValue().path("when");
            String field = "spec.limits." + limit.getKey() + ".when.";
            if (!when.path("statuses").isEmpty()) {
                errors.add(field + "statuses: the rate limit service does not see responses" + remedy);
            }
            if (when.path("byNameOnly").asBoolean()) {
                errors.add(field + "byNameOnly: the rate limit service has no checks by name" + remedy);
            }
        });
    }

    private static void checkCallers(GatewaySpec gateway, List<String> problems) {
        List<GatewayPods> pods = Objects.requireNonNullElse(gateway.getPods(), List.of());
        for (int i = 0; i < pods.size(); i++) {
            if (pods.get(i).getSelector() != null) {
                problems.addAll(Targets.Selectors.problems(
                        "spec.gateway.pods[" + i + "].selector", pods.get(i).getSelector()));
            }
        }
        if (networks("networks", gateway.getNetworks(), problems).isEmpty() && pods.isEmpty() && problems.isEmpty()) {
            problems.add("spec.gateway.pods: no gateway could call the rate limit service; set for example"
                    + " [{namespace: traefik}]");
        }
    }

    private static List<Network> networks(String field, List<String> blocks, List<String> problems) {
        List<Network> networks = new ArrayList<>();
        for (String block : Objects.requireNonNullElse(blocks, List.<String>of())) {
            try {
                networks.add(Network.parse(block));
            } catch (IllegalArgumentException e) {
                problems.add("spec.gateway." + field + ": " + e.getMessage());
            }
        }
        return networks;
    }
}
