package io.redtier.runtime.document;

import static io.redtier.runtime.document.values.Names.NAME;

import com.fasterxml.jackson.databind.JsonNode;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import io.redtier.runtime.document.LimitEntry.Rate;
import io.redtier.runtime.document.LimitEntry.Response;
import io.redtier.runtime.document.PolicyDocument.PreviousLocation;
import io.redtier.runtime.document.values.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Decodes a JSON tree to a {@link PolicyDocument}, or throws with all its errors. Pure. */
final class DocumentDecoder {
    private static final String NAME_RULE = "use at most 63 letters, digits, '-', '_' and '.'";
    /** See {@link GatewayEntry#qualifiedLimit}. */
    private static final Pattern QUALIFIED_NAME = Pattern.compile("([a-z0-9.-]{1,253}/)?" + NAME.pattern());

    private static final Pattern CLUSTER_NAME = Pattern.compile("[^/]+/[^/]+");
    private static final Pattern ENDPOINT = Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[^:\\s\\[\\]]+):([0-9]{1,5})");
    private static final Pattern KEY_PREFIX = Pattern.compile("[^{}*?\\[\\]\\\\\\s]+");
    // As keys of a Secret are: a path could lead out of the binding folder.
    private static final Pattern BINDING_PATH = Pattern.compile("[A-Za-z0-9._-]*");
    private static final Duration MILLISECOND = Duration.ofMillis(1);
    private static final long MAX_PORT = 65_535;
    private static final long MAX_REPLICAS = 15;
    private static final long MAX_WORKERS = 1000;
    private static final long MAX_ATTEMPTS = 100;
    private static final long MAX_QUEUE_RATE = 1_000_000;
    private static final long MAX_DEAD_LETTERS = QueueEntry.DEFAULT_MAX_DEAD_LETTERS;

    private final List<DocumentError> errors = new ArrayList<>();
    private Set<String> clusterNames = Set.of();

    private DocumentDecoder() {}

    static PolicyDocument decode(JsonNode tree) {
        if (!tree.isObject()) {
            throw new InvalidDocumentException(
                    List.of(new DocumentError("", "the document is not a JSON object; enclose it in braces")));
        }
        DocumentDecoder decoder = new DocumentDecoder();
        PolicyDocument document = decoder.document(new DocumentNode("", tree, decoder.errors));
        if (!decoder.errors.isEmpty()) {
            throw new InvalidDocumentException(decoder.errors);
        }
        return document;
    }

    private PolicyDocument document(DocumentNode root) {
        long schemaVersion = root.integer("schemaVersion", null, 1, Integer.MAX_VALUE);
        if (schemaVersion != PolicyDocument.SCHEMA_VERSION) {
            root.error(
                    "schemaVersion",
                    schemaVersion + " is not supported; this library reads version " + PolicyDocument.SCHEMA_VERSION
                            + ", so upgrade the library to read newer documents");
        }
        long generation = root.integer("generation", null, 0, Long.MAX_VALUE);
        String revision = root.optionalText("revision", "");
        Workload workload = workload(root.object("workload"));
        Map<String, ClusterEntry> clusters =
                root.entries("clusters", CLUSTER_NAME, "use <namespace>/<name>", (name, node) -> cluster(node));
        clusterNames = clusters.keySet();
        GatewayEntry gateway = root.has("gateway") ? GatewayDecoder.gateway(root.object("gateway")) : null;
        return new PolicyDocument(
                (int) schemaVersion,
                generation,
                revision,
                workload,
                clusters,
                root.entries(
                        "caches",
                        NAME,
                        NAME_RULE,
                        (name, node) ->
                                CacheDecoder.cache(node, clusterOf(node), keyPrefix(node), !revision.isEmpty())),
                root.entries("locks", NAME, NAME_RULE, (name, node) -> lock(node)),
                root.entries("queues", NAME, NAME_RULE, (name, node) -> queue(node)),
                limits(root, gateway == null ? NAME : QUALIFIED_NAME),
                gateway,
                root.objects("previousLocations", DocumentDecoder::previousLocation),
                root.entries(
                        "prefixes",
                        CLUSTER_NAME,
                        "use <namespace>/<name>",
                        (name, node) -> new PrefixEntry(clusterOf(node), keyPrefix(node))));
    }

    private static PreviousLocation previousLocation(DocumentNode node) {
        String cluster = node.text("cluster", "shop/shop");
        if (!cluster.isEmpty() && !CLUSTER_NAME.matcher(cluster).matches()) {
            node.error("cluster", "is not a valid name; use <namespace>/<name>");
        }
        DocumentNode move = node.object("move");
        return new PreviousLocation(
                node.constant("kind", PreviousLocation.Kind.class, null),
                node.text("name", "mails"),
                node.optionalText("policy", ""),
                cluster,
                keyPrefix(node),
                cluster(node.object("connection")),
                new PreviousLocation.Move(
                        move.integer("lastGeneration", 0L, 0, Long.MAX_VALUE),
                        move.integer("startedAt", 0L, 0, Long.MAX_VALUE),
                        move.integer("closedAt", 0L, 0, Long.MAX_VALUE)));
    }

    /**
     * Reads the limits. A stored document can have a limit in {@code extendedLimits}, and only a placeholder that never
     * rejects in {@code limits}. The extended limit replaces its placeholder, unless it requires an unknown feature.
     */
    private Map<String, LimitEntry> limits(DocumentNode root, Pattern names) {
        Map<String, LimitEntry> limits = root.entries("limits", names, NAME_RULE, (name, node) -> limit(node));
        root.entries("extendedLimits", names, NAME_RULE, (name, node) -> node).forEach((name, node) -> {
            if (Features.SUPPORTED.containsAll(node.texts("requires"))) {
                limits.put(name, limit(node));
            }
        });
        return limits;
    }

    private static Workload workload(DocumentNode node) {
        return new Workload(
                node.text("namespace", "shop"), node.text("kind", "Deployment"), node.text("name", "catalog"));
    }

    private static ClusterEntry cluster(DocumentNode node) {
        ClusterEntry.Mode mode = node.constant("mode", ClusterEntry.Mode.class, null);
        List<String> endpoints = node.texts("endpoints");
        if (endpoints.isEmpty()) {
            node.error("endpoints", "is empty; list at least one endpoint, such as [\"shop.shop.svc:6379\"]");
        }
        for (int i = 0; i < endpoints.size(); i++) {
            var matcher = ENDPOINT.matcher(endpoints.get(i));
            if (!matcher.matches()
                    || Long.parseLong(matcher.group(2)) > MAX_PORT
                    || matcher.group(2).equals("0")) {
                node.error(
                        "endpoints[" + i + "]",
                        '"' + endpoints.get(i)
                                + "\" is not a valid host and port; use the form \"shop.shop.svc:6379\"");
            }
        }
        String primaryName = mode == ClusterEntry.Mode.Sentinel
                ? node.text("primaryName", "shop")
                : node.optionalText("primaryName", null);
        String bindingPath = node.optionalText("bindingPath", "");
        if (!BINDING_PATH.matcher(bindingPath).matches()) {
            node.error(
                    "bindingPath",
                    '"' + bindingPath + "\" is not a valid file name prefix; use letters,"
                            + " digits, '-', '_' and '.', such as \"shop.shop.\"");
        }
        return new ClusterEntry(
                mode,
                endpoints,
                primaryName,
                node.bool("tls", false),
                bindingPath,
                node.bool("sharded", false),
                node.has("reservePercent") ? Integer.valueOf((int) node.integer("reservePercent", null, 0, 50)) : null);
    }

    private LockEntry lock(DocumentNode node) {
        return new LockEntry(
                clusterOf(node),
                node.optionalText("policy", ""),
                keyPrefix(node),
                node.duration("lease", null, Duration.ofMillis(100)),
                node.duration("maxWait", Duration.ZERO, Duration.ZERO),
                node.bool("renew", true),
                node.bool("fencing", false),
                (int) node.integer("minReplicasAcked", 0L, 0, MAX_REPLICAS));
    }

    private QueueEntry queue(DocumentNode node) {
        DocumentNode backoff = node.object("backoff");
        Duration initial = backoff.duration("initial", Duration.ofSeconds(2), MILLISECOND);
        Duration max = backoff.duration("max", Duration.ofMinutes(1), MILLISECOND);
        if (initial.compareTo(max) > 0) {
            backoff.error(
                    "max",
                    '"' + Durations.format(max) + "\" is shorter than initial; use \"" + Durations.format(initial)
                            + "\" or more");
        }
        return new QueueEntry(
                clusterOf(node),
                node.optionalText("policy", ""),
                keyPrefix(node),
                (int) node.integer("workers", 5L, 1, MAX_WORKERS),
                (int) node.integer("maxAttempts", 3L, 1, MAX_ATTEMPTS),
                new QueueEntry.Backoff(initial, (int) backoff.integer("factor", 2L, 1, 10), max),
                node.duration("visibilityTimeout", Duration.ofSeconds(30), Duration.ofSeconds(1)),
                node.duration("keepCompleted", Duration.ofHours(1), Duration.ZERO),
                (int) node.integer("maxDeadLetters", MAX_DEAD_LETTERS, 1, MAX_DEAD_LETTERS),
                node.bool("paused", false),
                node.has("rate") ? queueRate(node.object("rate")) : null,
                node.has("timeout") ? node.duration("timeout", null, Duration.ofSeconds(1)) : null);
    }

    private static QueueEntry.Rate queueRate(DocumentNode node) {
        return new QueueEntry.Rate(
                (int) node.integer("limit", null, 1, MAX_QUEUE_RATE),
                node.duration("window", Duration.ofSeconds(1), Duration.ofSeconds(1)));
    }

    private LimitEntry limit(DocumentNode node) {
        LimitEntry.Algorithm algorithm =
                node.constant("algorithm", LimitEntry.Algorithm.class, LimitEntry.Algorithm.SlidingWindowCounter);
        QuotaCalendar calendar = CountingDecoder.calendar(node, algorithm);
        Duration lease = CountingDecoder.lease(node, algorithm);
        DocumentNode rateNode = node.object("rate");
        Rate rate = LimitDecoder.rate(rateNode, algorithm, CountingDecoder.window(rateNode, calendar, lease));
        long cost = LimitDecoder.cost(node, rate);
        List<KeyPart> key = node.objects("key", LimitDecoder::keyPart);
        if (key.isEmpty()) {
            node.error("key", "is empty; list at least one entry, such as [{\"from\": \"ClientIp\"}]");
        }
        DocumentNode response = node.object("response");
        LimitEntry limit = LimitEntry.builder(clusterOf(node), keyPrefix(node), algorithm, rate, key)
                .policy(node.optionalText("policy", ""))
                .mode(node.constant("mode", LimitEntry.Mode.class, LimitEntry.Mode.Enforce))
                .when(LimitDecoder.when(node, algorithm, rate))
                .cost(cost)
                .response(new Response(
                        (int) response.integer("status", 429L, 400, 599),
                        response.constant("headers", Response.Headers.class, Response.Headers.Draft)))
                .onRedisFailure(node.constant(
                        "onRedisFailure", LimitEntry.OnRedisFailure.class, LimitEntry.OnRedisFailure.Allow))
                .jwt(JwtDecoder.of(node))
                .calendar(calendar)
                .lease(lease)
                .responseCost(CountingDecoder.responseCost(node, algorithm, rate))
                .reservation(CountingDecoder.reservation(node, algorithm, rate))
                .build();
        limit = PlanDecoder.addTo(limit, node);
        if (limit.usesToken() && limit.jwt() == null) {
            node.error("jwt", "is missing; a limit that uses a token needs jwt.issuers");
        }
        return limit.usesToken() ? limit : limit.withJwt(null);
    }

    private String clusterOf(DocumentNode node) {
        String cluster = node.text("cluster", "shop/shop");
        if (!cluster.isEmpty() && !clusterNames.contains(cluster)) {
            node.error("cluster", '"' + cluster + "\" is not listed in clusters; use one of " + clusterNames);
        }
        return cluster;
    }

    private static String keyPrefix(DocumentNode node) {
        String prefix = node.text("keyPrefix", "catalog:");
        if (!prefix.isEmpty() && !KEY_PREFIX.matcher(prefix).matches()) {
            node.error(
                    "keyPrefix",
                    '"' + prefix + "\" contains whitespace or one of { } * ? [ ] \\; remove these characters");
        }
        return prefix;
    }
}
