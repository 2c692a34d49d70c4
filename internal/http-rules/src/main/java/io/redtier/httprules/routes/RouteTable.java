package io.redtier.httprules.routes;

import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.RouteEntry;
import io.vertx.core.MultiMap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Finds the policies that apply to a request. A route's policies apply if the route matches and no more specific route of
 * its group does. Where gateways differ in which route they choose, the policies of all candidates apply, so that a client
 * cannot escape a limit through such a difference. Immutable.
 */
public final class RouteTable {
    private static final List<RouteEntry.Match> EVERYTHING =
            List.of(RouteEntry.Match.ofPath(RouteEntry.MatchType.Prefix, "/"));

    /** Keyed by a host name, by a wildcard without its {@code *}, or by the empty string for all hosts. */
    private final Map<String, List<HostRule>> byHost = new HashMap<>();

    /** @param hostRank grows with the specificity of the host name */
    private record HostRule(RouteEntry route, RouteRule rule, int hostRank) {
        boolean outranks(HostRule other) {
            int byRule = rule.compareSpecificity(other.rule);
            return route.group().equals(other.route.group())
                    && hostRank >= other.hostRank
                    && byRule >= 0
                    && (hostRank > other.hostRank || byRule > 0);
        }
    }

    private RouteTable(List<RouteEntry> routes) {
        for (RouteEntry route : routes) {
            List<RouteRule> rules = (route.matches().isEmpty() ? EVERYTHING : route.matches())
                    .stream().map(RouteRule::new).toList();
            for (String host : route.hosts().isEmpty() ? List.of("*") : route.hosts()) {
                boolean wildcard = host.startsWith("*");
                String key = (wildcard ? host.substring(1) : host).toLowerCase(Locale.ROOT);
                int rank = wildcard ? key.length() : Integer.MAX_VALUE;
                List<HostRule> ofHost = byHost.computeIfAbsent(key, name -> new ArrayList<>());
                rules.forEach(rule -> ofHost.add(new HostRule(route, rule, rank)));
            }
        }
    }

    /** Returns the table of a document's routes; an empty table if {@code gateway} is null. */
    public static RouteTable of(GatewayEntry gateway) {
        return new RouteTable(gateway == null ? List.of() : gateway.routes());
    }

    /**
     * Returns the policies that apply to a request, as {@code <namespace>/<name>}. For a malformed path, which gateways
     * interpret in different ways, these are the policies of all routes of the host.
     *
     * @param host   the request's authority, with or without a port
     * @param target the path and the query, as the client sent them
     */
    public Set<String> policies(String method, String host, String target, MultiMap headers) {
        List<HostRule> candidates = candidates(hostName(host));
        Set<String> policies = new HashSet<>();
        if (candidates.isEmpty()) {
            return policies;
        }
        RoutedRequest request = new RoutedRequest(method, target, headers);
        List<String> paths = request.pathInterpretations();
        if (paths.isEmpty()) {
            candidates.forEach(candidate -> policies.addAll(candidate.route.policies()));
        }
        for (String path : paths) {
            addWinners(candidates, request, path, false, policies);
            addWinners(candidates, request, path, true, policies);
        }
        return policies;
    }

    /** Returns whether a targeted route has the host of this authority. */
    public boolean knowsHost(String host) {
        return candidates(hostName(host)).stream()
                .anyMatch(candidate -> !candidate.route.policies().isEmpty());
    }

    private static void addWinners(
            List<HostRule> candidates, RoutedRequest request, String path, boolean ignoreCase, Set<String> policies) {
        List<HostRule> matching = new ArrayList<>();
        List<HostRule> certain = new ArrayList<>();
        for (HostRule candidate : candidates) {
            RouteRule.Result result = candidate.rule.match(request, path, ignoreCase);
            if (result != RouteRule.Result.NO) {
                matching.add(candidate);
            }
            if (result == RouteRule.Result.YES) {
                certain.add(candidate);
            }
        }
        for (HostRule candidate : matching) {
            if (!policies.containsAll(candidate.route.policies()) && !isOutranked(candidate, certain)) {
                policies.addAll(candidate.route.policies());
            }
        }
    }

    private static boolean isOutranked(HostRule candidate, List<HostRule> others) {
        if (candidate.rule.hasRegexPath()) {
            // The Gateway API leaves the precedence of regular expressions to each gateway.
            return false;
        }
        for (HostRule other : others) {
            if (other.outranks(candidate)) {
                return true;
            }
        }
        return false;
    }

    private List<HostRule> candidates(String host) {
        List<HostRule> candidates = new ArrayList<>(byHost.getOrDefault("", List.of()));
        // No wildcard is longer than a DNS name, which bounds the work for an oversized host.
        int first = Math.max(1, host.length() - 253);
        for (int dot = host.indexOf('.', first); dot > 0; dot = host.indexOf('.', dot + 1)) {
            candidates.addAll(byHost.getOrDefault(host.substring(dot), List.of()));
        }
        if (!host.isEmpty()) {
            candidates.addAll(byHost.getOrDefault(host, List.of()));
        }
        return candidates;
    }

    /** Returns the host of an authority in lower case, without the port and without a trailing dot. */
    private static String hostName(String authority) {
        int colon = authority.lastIndexOf(':');
        int end = colon > authority.lastIndexOf(']') ? colon : authority.length();
        return authority
                .substring(0, end > 0 && authority.charAt(end - 1) == '.' ? end - 1 : end)
                .toLowerCase(Locale.ROOT);
    }
}
