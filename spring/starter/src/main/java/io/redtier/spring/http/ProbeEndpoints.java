package io.redtier.spring.http;

import io.redtier.runtime.RequestAttributes;
import io.redtier.runtime.limit.PathPattern;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** Exempts Actuator's health endpoints from the limits that do not name them, so that a flood restarts no pod. Immutable. */
public final class ProbeEndpoints {
    private static final String HEALTH = "management.endpoint.health.";

    /** For each endpoint's path, the prefix of all paths of its server. */
    private final Map<String, String> roots = new HashMap<>();

    private ProbeEndpoints(Environment settings, String root) {
        if (!ClassUtils.isPresent("org.springframework.boot.actuate.endpoint.annotation.Endpoint", null)) {
            return;
        }
        String port = settings.getProperty("management.server.port", "");
        boolean ownPort =
                port.equals("0") || !(port.isEmpty() || port.equals(settings.getProperty("server.port", "8080")));
        // In WebFlux, the app's filters also run on the management port.
        String management = ownPort ? settings.getProperty("management.server.base-path", "") : root;
        String health = settings.getProperty("management.endpoints.web.base-path", "/actuator") + "/"
                + settings.getProperty("management.endpoints.web.path-mapping.health", "health");
        add(management, health);
        for (String group : groups(settings)) {
            add(management, health + "/" + group);
            String[] additional = settings.getProperty(HEALTH + "group." + group + ".additional-path", "")
                    .split(":", 2);
            if (additional.length == 2) {
                add(additional[0].equalsIgnoreCase("server") ? root : management, additional[1]);
            }
        }
        if (settings.getProperty(HEALTH + "probes.add-additional-paths", Boolean.class, false)) {
            add(root, "livez");
            add(root, "readyz");
        }
    }

    /** Returns the endpoints of an app on Spring MVC. */
    public static ProbeEndpoints ofServlet(Environment settings) {
        return new ProbeEndpoints(
                settings,
                settings.getProperty("server.servlet.context-path", "") + "/"
                        + settings.getProperty("spring.mvc.servlet.path", ""));
    }

    /** Returns the endpoints of an app on Spring WebFlux. */
    public static ProbeEndpoints ofWebFlux(Environment settings) {
        return new ProbeEndpoints(settings, settings.getProperty("spring.webflux.base-path", ""));
    }

    private static Set<String> groups(Environment settings) {
        Set<String> groups = new HashSet<>(List.of("liveness", "readiness"));
        Binder.get(settings)
                .bind(HEALTH + "group", Bindable.mapOf(String.class, Object.class))
                .ifBound(declared -> groups.addAll(declared.keySet()));
        return groups;
    }

    private void add(String root, String path) {
        roots.put("/" + String.join("/", PathPattern.split(root + "/" + path)), root);
    }

    /** Restricts a probe to the limits that name its path. Another spelling of the path is not a probe. */
    public RequestAttributes exempt(RequestAttributes request) {
        String root = roots.get(request.rawPath());
        return root != null
                        && (request.method().equals("GET") || request.method().equals("HEAD"))
                ? request.onlyLimits(limit -> PathPattern.anyNames(limit.when().paths(), root, request.rawPath()))
                : request;
    }
}
