package io.redtier.compiler.routes;

import io.redtier.runtime.document.GatewayEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.RouteEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Builds and reads the section {@code gateway} in the policy document of a rate limit service. */
public final class RouteTables {

    private RouteTables() {}

    /**
     * Returns the targeted routes, and the other routes of the namespace that may take requests away from them.
     *
     * @param attachments of the policies in effect, by {@code <namespace>/<name>}
     * @param published the previous document, or null. A route that the operator cannot read keeps its previous entries
     */
    public static GatewayEntry build(
            Map<String, Attachment> attachments, NamespaceRoutes known, PolicyDocument published) {
        Map<String, GatewayEntry.Policy> settings = new TreeMap<>();
        Map<RouteRef, List<String>> targeted = new HashMap<>();
        new TreeMap<>(attachments).forEach((policy, attachment) -> {
            settings.put(policy, attachment.settings());
            attachment.routes().forEach(ref -> targeted.computeIfAbsent(ref, any -> new ArrayList<>())
                    .add(policy));
        });
        List<RouteEntry> entries = new ArrayList<>();
        targeted.forEach((ref, policies) -> {
            Optional<Route> route = known.find(ref);
            if (route.isPresent()) {
                route.get().entries().forEach(entry -> entries.add(entry(ref, entry, policies)));
            } else if (known.isUnknown(ref)) {
                entries.addAll(previous(ref, policies, published));
            }
        });
        entries.addAll(competitors(entries, targeted.keySet(), known));
        entries.sort(Comparator.comparing(RouteEntry::name));
        return new GatewayEntry(settings, entries.stream().distinct().toList());
    }

    /** Returns the entries to which a policy, given as {@code <namespace>/<name>}, applies. The document may be null. */
    public static List<RouteEntry> of(String policy, PolicyDocument document) {
        return routes(document).stream()
                .filter(entry -> entry.policies().contains(policy))
                .toList();
    }

    /** Returns the part of the section that concerns one policy, to detect changes of that policy. */
    public static GatewayEntry partOf(String policy, PolicyDocument document) {
        return new GatewayEntry(
                document.gateway() == null
                        ? Map.of()
                        : Map.of(policy, document.gateway().policy(policy)),
                of(policy, document).stream()
                        .map(entry -> withPolicies(entry, List.of(policy)))
                        .toList());
    }

    private static List<RouteEntry> routes(PolicyDocument document) {
        return document == null || document.gateway() == null
                ? List.of()
                : document.gateway().routes();
    }

    private static List<RouteEntry> previous(RouteRef ref, List<String> policies, PolicyDocument published) {
        return routes(published).stream()
                .filter(entry -> entry.name().equals(ref.text()))
                .map(entry -> withPolicies(entry, policies))
                .toList();
    }

    /** A route that its gateway has rejected gets no requests, so it must not exempt any from a limit. */
    private static List<RouteEntry> competitors(
            List<RouteEntry> entries, Set<RouteRef> targeted, NamespaceRoutes known) {
        Map<String, Hosts> hostsByGroup = new HashMap<>();
        entries.forEach(entry ->
                hostsByGroup.computeIfAbsent(entry.group(), any -> new Hosts()).add(entry.hosts()));
        return known.routes().values().stream()
                .flatMap(route -> route.competitors().stream())
                .filter(route -> !targeted.contains(route.ref()))
                .flatMap(route -> route.entries().stream()
                        .filter(entry -> !entry.rejected()
                                && hostsByGroup.containsKey(entry.group())
                                && hostsByGroup.get(entry.group()).mayLoseTo(entry.hosts()))
                        .map(entry -> entry(route.ref(), entry, List.of())))
                .toList();
    }

    private static RouteEntry entry(RouteRef ref, Route.Entry entry, List<String> policies) {
        return new RouteEntry(ref.text(), entry.group(), entry.hosts(), entry.matches(), policies);
    }

    private static RouteEntry withPolicies(RouteEntry entry, List<String> policies) {
        return new RouteEntry(entry.name(), entry.group(), entry.hosts(), entry.matches(), policies);
    }

    /** The host names of the targeted routes of one group. */
    private static final class Hosts {

        private final Set<String> names = new HashSet<>();
        private boolean all;

        void add(List<String> hosts) {
            names.addAll(hosts);
            all |= hosts.isEmpty();
        }

        /** Only a route whose host name is the same or more specific can take precedence. */
        boolean mayLoseTo(List<String> others) {
            return all || others.stream().anyMatch(this::covers);
        }

        private boolean covers(String host) {
            for (int dot = host.indexOf('.'); dot >= 0; dot = host.indexOf('.', dot + 1)) {
                if (names.contains("*" + host.substring(dot))) {
                    return true;
                }
            }
            return names.contains(host);
        }
    }
}
