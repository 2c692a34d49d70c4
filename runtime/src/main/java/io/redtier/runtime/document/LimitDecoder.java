package io.redtier.runtime.document;

import io.redtier.runtime.document.LimitEntry.Algorithm;
import io.redtier.runtime.document.LimitEntry.ClaimMatch;
import io.redtier.runtime.document.LimitEntry.HeaderMatch;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.document.LimitEntry.When;
import io.redtier.runtime.document.values.Durations;
import io.redtier.runtime.document.values.LimitArithmetic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Decodes the parts of a rate limit. Pure functions, apart from the errors they collect. */
final class LimitDecoder {
    private static final Pattern METHOD = Pattern.compile("[A-Z]+");
    private static final When BY_NAME_ONLY = new When(
            List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), null, List.of(), List.of(), true);

    private LimitDecoder() {}

    static Rate rate(DocumentNode node, Algorithm algorithm, Duration window) {
        long limit = node.integer("limit", null, 0, Long.MAX_VALUE);
        Long burst = node.has("burst") ? (Long) node.integer("burst", null, 1, Long.MAX_VALUE) : null;
        Long queueSize = node.has("queueSize") ? (Long) node.integer("queueSize", null, 1, Long.MAX_VALUE - 1) : null;
        if (burst != null && burst != limit && algorithm != Algorithm.TokenBucket) {
            node.error("burst", burst + " applies only to algorithm TokenBucket; remove it or change the algorithm");
        }
        if (queueSize != null && algorithm != Algorithm.LeakyBucket) {
            node.error(
                    "queueSize",
                    queueSize + " applies only to algorithm LeakyBucket; remove it or change the algorithm");
        }
        if (limit == 0 && (burst != null || queueSize != null)) {
            node.error("limit", "0 rejects every request; remove burst and queueSize, or use 1 or more");
        }
        if (algorithm == Algorithm.SlidingWindowLog && limit > LimitArithmetic.LARGEST_LOG) {
            node.error(
                    "limit",
                    limit + " is too large for SlidingWindowLog, which stores every request in the window, up to "
                            + LimitArithmetic.logMemory(limit) + " per subject; use at most "
                            + LimitArithmetic.LARGEST_LOG
                            + ", or use algorithm SlidingWindowCounter, which needs only a few bytes for any limit");
        } else {
            long largest =
                    switch (algorithm) {
                        case FixedWindow, SlidingWindowLog, CalendarWindow, Concurrency ->
                            LimitArithmetic.LARGEST_COUNT;
                        case SlidingWindowCounter, TokenBucket, LeakyBucket -> LimitArithmetic.largestAmount(window);
                    };
            bounded(node, "limit", limit, largest, window);
            bounded(node, "burst", burst, largest, window);
            bounded(node, "queueSize", queueSize, largest - 1, window);
        }
        return new Rate(limit, window, burst, queueSize);
    }

    private static void bounded(DocumentNode node, String field, Long value, long largest, Duration window) {
        if (value != null && value > largest) {
            node.error(
                    field, value + " is too large for window " + Durations.format(window) + "; use at most " + largest);
        }
    }

    static long cost(DocumentNode node, Rate rate) {
        long cost = node.integer("cost", 1L, 1, Long.MAX_VALUE);
        if (cost > rate.capacity() && !rate.allowsNothing()) {
            String field = rate.queueSize() != null ? "queueSize" : rate.burst() != null ? "burst" : "limit";
            node.error(
                    "cost",
                    cost + " exceeds the capacity of the limit; use at most " + rate.capacity() + " or increase rate."
                            + field);
        }
        return cost;
    }

    static KeyPart keyPart(DocumentNode node) {
        KeyPart.Source from = node.constant("from", KeyPart.Source.class, null);
        boolean named =
                from == KeyPart.Source.Header || from == KeyPart.Source.Query || from == KeyPart.Source.Constant;
        String name = from == KeyPart.Source.Claim
                ? node.text("name", "sub")
                : named ? node.text("name", "X-User-Id") : node.optionalText("name", null);
        return new KeyPart(from, name, node.bool("secret", false));
    }

    static When when(DocumentNode limit, Algorithm algorithm, Rate rate) {
        DocumentNode node = limit.object("when");
        When when = conditions(node);
        if (when.byNameOnly() && !when.equals(BY_NAME_ONLY)) {
            node.error(
                    "byNameOnly",
                    "a check by name has no request or response to match; remove byNameOnly or the other fields of when");
        }
        if (!when.statuses().isEmpty()) {
            if (algorithm == Algorithm.Concurrency || rate.queueSize() != null) {
                node.error(
                        "statuses",
                        "Concurrency and queues cannot refund a request; remove statuses, or use SlidingWindowLog");
            } else if (limit.has("reservation") || limit.has("responseCost")) {
                node.error("statuses", "cannot be combined with reservation or responseCost; remove one of them");
            }
        }
        return when;
    }

    private static When conditions(DocumentNode node) {
        List<String> paths = node.texts("paths");
        checkPaths(node, paths);
        List<String> notPaths = node.texts("notPaths");
        checkPaths(node, "notPaths", notPaths);
        List<String> methods = node.texts("methods");
        for (int i = 0; i < methods.size(); i++) {
            if (!METHOD.matcher(methods.get(i)).matches()) {
                node.error(
                        "methods[" + i + "]",
                        '"' + methods.get(i) + "\" is not a valid HTTP method; use upper case, such as \"POST\"");
            }
        }
        return new When(
                paths,
                methods,
                node.objects(
                        "headers",
                        header -> new HeaderMatch(header.text("name", "X-Plan"), header.optionalText("value", null))),
                networks(node, "clientCidrs"),
                networks(node, "notClientCidrs"),
                node.objects(
                        "claims",
                        claim -> new ClaimMatch(claim.text("name", "plan"), claim.optionalText("value", null))),
                node.has("authenticated") ? (Boolean) node.bool("authenticated", true) : null,
                notPaths,
                node.integers("statuses", 200, 599),
                node.bool("byNameOnly", false));
    }

    static List<Network> networks(DocumentNode node, String field) {
        List<Network> networks = new ArrayList<>();
        List<String> texts = node.texts(field);
        for (int i = 0; i < texts.size(); i++) {
            try {
                networks.add(Network.parse(texts.get(i)));
            } catch (IllegalArgumentException e) {
                node.error(field + "[" + i + "]", e.getMessage());
            }
        }
        return networks;
    }

    static void checkPaths(DocumentNode node, List<String> paths) {
        checkPaths(node, "paths", paths);
    }

    private static void checkPaths(DocumentNode node, String field, List<String> paths) {
        for (int i = 0; i < paths.size(); i++) {
            if (!paths.get(i).startsWith("/")) {
                node.error(
                        field + "[" + i + "]",
                        '"' + paths.get(i) + "\" is not a valid path; a path must start with '/'");
            }
        }
    }
}
