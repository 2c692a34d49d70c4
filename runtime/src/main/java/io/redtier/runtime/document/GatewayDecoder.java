package io.redtier.runtime.document;

import io.redtier.runtime.document.RouteEntry.Match;
import io.redtier.runtime.document.RouteEntry.MatchType;
import io.redtier.runtime.document.RouteEntry.ValueMatch;
import java.util.regex.Pattern;

/** Decodes the section {@code gateway} of a policy document. Pure functions, apart from the errors they collect. */
final class GatewayDecoder {
    private static final Pattern POLICY = Pattern.compile("[^/]+/[^/]+");

    private GatewayDecoder() {}

    static GatewayEntry gateway(DocumentNode node) {
        return new GatewayEntry(
                node.entries("policies", POLICY, "use <namespace>/<name>", (name, policy) -> policy(policy)),
                node.objects("routes", GatewayDecoder::route));
    }

    private static GatewayEntry.Policy policy(DocumentNode node) {
        return new GatewayEntry.Policy(
                LimitDecoder.networks(node, "trustedProxies"), node.bool("targetsWorkloads", false));
    }

    private static RouteEntry route(DocumentNode node) {
        return new RouteEntry(
                node.text("name", "HTTPRoute/shop"),
                node.optionalText("group", ""),
                node.texts("hosts"),
                node.objects("matches", GatewayDecoder::match),
                node.texts("policies"));
    }

    private static Match match(DocumentNode node) {
        return new Match(
                node.constant("pathType", MatchType.class, MatchType.Prefix),
                node.optionalText("path", "/"),
                node.optionalText("method", null),
                node.objects("headers", GatewayDecoder::valueMatch),
                node.objects("query", GatewayDecoder::valueMatch));
    }

    private static ValueMatch valueMatch(DocumentNode node) {
        MatchType type = node.constant("type", MatchType.class, MatchType.Exact);
        if (type == MatchType.Prefix) {
            node.error("type", "Prefix applies only to paths; use Exact or Regex");
        }
        return new ValueMatch(node.text("name", "X-Canary"), type, node.optionalText("value", ""));
    }
}
