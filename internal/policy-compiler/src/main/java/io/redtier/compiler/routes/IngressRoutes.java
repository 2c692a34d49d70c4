package io.redtier.compiler.routes;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.runtime.document.RouteEntry.Match;
import io.redtier.runtime.document.RouteEntry.MatchType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the rules of an Ingress. Where ingress controllers differ, an entry matches what any of them would route. */
final class IngressRoutes {

    private static final Pattern EXPRESSION = Pattern.compile("[*+?|()\\[\\]{}^$\\\\]");

    private static final Pattern HOST = Pattern.compile("(\\*\\.)?[a-z0-9_-][a-z0-9_.-]{0,250}");

    private IngressRoutes() {}

    /** Returns one entry for each rule, and one for the default backend. */
    static List<Route.Entry> of(JsonNode ingress) {
        String group = "IngressClass/"
                + ingress.at("/spec/ingressClassName")
                        .asText(ingress.at("/metadata/annotations/kubernetes.io~1ingress.class")
                                .asText(""));
        boolean hasDefault = ingress.at("/spec/defaultBackend").isObject();
        List<String> aliases = aliases(ingress);
        List<Route.Entry> entries = new ArrayList<>();
        for (JsonNode rule : ingress.at("/spec/rules")) {
            String host = rule.path("host").asText("");
            List<Match> matches = rule.at("/http/paths")
                    .valueStream()
                    .map(IngressRoutes::match)
                    .distinct()
                    .toList();
            // A rule without paths sends its host to the default backend.
            if (!matches.isEmpty() || hasDefault) {
                entries.add(new Route.Entry(group, host.isEmpty() ? List.of() : hosts(host, aliases), matches, false));
                if (aliases.stream().anyMatch(alias -> !HOST.matcher(alias).matches())) {
                    // A pattern may match any host. In a group of its own, the entry takes no requests from other
                    // routes.
                    entries.add(new Route.Entry("Alias/" + group, List.of(), matches, false));
                }
            }
        }
        if (hasDefault) {
            entries.add(new Route.Entry(group, List.of(), List.of(), false));
        }
        return entries;
    }

    /** Returns the further names under which ingress-nginx serves each host. To nginx, .a.b means a.b and *.a.b. */
    private static List<String> aliases(JsonNode ingress) {
        String aliases = ingress.at("/metadata/annotations/nginx.ingress.kubernetes.io~1server-alias")
                .asText("");
        return Stream.of(aliases.toLowerCase(Locale.ROOT).split("[,\\s]", -1))
                .filter(alias -> !alias.isEmpty())
                .flatMap(alias -> alias.startsWith(".") ? Stream.of(alias.substring(1), "*" + alias) : Stream.of(alias))
                .toList();
    }

    private static List<String> hosts(String host, List<String> aliases) {
        return Stream.concat(Stream.of(host), aliases.stream().filter(HOST.asMatchPredicate()))
                .distinct()
                .toList();
    }

    private static Match match(JsonNode entry) {
        String path = entry.path("path").asText("");
        String type = entry.path("pathType").asText();
        if (path.isEmpty() || path.equals("/*") || (path.equals("/") && !type.equals("Exact"))) {
            return Match.ofPath(MatchType.Prefix, "/");
        }
        if (type.equals("Exact")) {
            return Match.ofPath(MatchType.Exact, path);
        }
        // ImplementationSpecific is a prefix of characters, a pattern that ends in /*, or a regular expression that
        // ignores case. This expression covers all three.
        return type.equals("Prefix") && !EXPRESSION.matcher(path).find()
                ? Match.ofPath(MatchType.Prefix, path)
                : Match.ofPath(MatchType.Regex, "(?i)^" + path);
    }
}
