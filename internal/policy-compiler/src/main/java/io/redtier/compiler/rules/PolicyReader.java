package io.redtier.compiler.rules;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.redtier.compiler.requests.PurgeRequest;
import io.redtier.compiler.requests.QueueRequest;
import io.redtier.compiler.requests.QuotaRequest;
import io.redtier.compiler.requests.RecordRequest;
import io.redtier.compiler.routes.Attachment;
import io.redtier.compiler.rules.Policy.ClusterUse;
import io.redtier.compiler.rules.Policy.ClusterUse.Purpose;
import io.redtier.crds.ClusterKind;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.crds.policy.CachePolicy;
import io.redtier.crds.policy.RateLimitPolicy;
import io.redtier.crds.values.ValueWarnings;
import io.redtier.runtime.document.CacheEntry;
import io.redtier.runtime.document.InvalidDocumentException;
import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PrefixEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Reads a policy object. The entries of its spec are those of the document plus where they come from, so the document's
 * own decoder checks them: what it refuses is refused here, with the same words. Pure and thread-safe.
 */
public final class PolicyReader {

    private static final ObjectMapper JSON = new ObjectMapper();

    private PolicyReader() {}

    /** Reads a CachePolicy; never fails: what is wrong with it is in {@link Policy.Validation#errors()}. */
    public static Policy read(CachePolicy policy) {
        return read(PolicyKind.CACHE, policy.getMetadata(), JSON.valueToTree(policy.getSpec()), List.of());
    }

    /** Reads a RateLimitPolicy; never fails: what is wrong with it is in {@link Policy.Validation#errors()}. */
    public static Policy read(RateLimitPolicy policy) {
        return read(PolicyKind.RATE_LIMIT, policy.getMetadata(), JSON.valueToTree(policy.getSpec()), List.of());
    }

    /**
     * Reads a RateLimitPolicy whose references to Secrets are resolved.
     *
     * @param jwt replaces {@code spec.jwt}; null if the policy has none
     * @param problems the references that could not be resolved
     */
    public static Policy read(RateLimitPolicy policy, JsonNode jwt, List<String> problems) {
        JsonNode spec = JSON.valueToTree(policy.getSpec());
        if (jwt != null) {
            ((ObjectNode) spec).set("jwt", jwt);
        }
        return read(PolicyKind.RATE_LIMIT, policy.getMetadata(), spec, problems);
    }

    /** The size of a spec, as JSON. */
    public static long size(Object spec) {
        try {
            return JSON.writeValueAsBytes(spec).length;
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /**
     * What the rules have to know of a policy that is not read: whose it is, so that what was published of it before
     * can stay. It claims no keys and has no entries.
     *
     * @param why the reason, with the remedy
     */
    public static Policy unread(PolicyKind kind, ObjectMeta metadata, Object spec, String why) {
        return rejected(kind, metadata, spec, new Policy.Validation(Accepted.QUOTA_EXCEEDED, List.of(why), List.of()));
    }

    /** As {@link #unread}, for a policy whose spec has a value that cannot be read. */
    public static Policy unreadable(PolicyKind kind, ObjectMeta metadata, Object spec, String why) {
        return rejected(kind, metadata, spec, new Policy.Validation(Accepted.INVALID, List.of(why), List.of()));
    }

    private static Policy rejected(PolicyKind kind, ObjectMeta metadata, Object spec, Policy.Validation validation) {
        PolicyId id = new PolicyId(kind, metadata.getNamespace(), metadata.getName());
        JsonNode content = JSON.valueToTree(spec);
        Targets targets = Targets.read(id, content.path("targetRefs"), new ArrayList<>());
        return new Policy(
                id,
                metadata(metadata),
                targets,
                RouteTargets.read(kind, content, new ArrayList<>()),
                List.of(new ClusterUse("spec.clusterRef", cluster(id, content, content), Purpose.DEFAULT)),
                PolicyPart.EMPTY,
                validation,
                new Policy.Options(
                        content.path("reportTopKeys").asBoolean(true), null, false, PurgeRequest.NONE, "", ""));
    }

    private static Policy.Metadata metadata(ObjectMeta metadata) {
        long generation = metadata.getGeneration() == null ? 0 : metadata.getGeneration();
        return new Policy.Metadata(
                metadata.getUid(), generation, created(metadata), metadata.getDeletionTimestamp() != null);
    }

    /** When it was made; one of which that is not known is the newest. */
    public static Instant created(ObjectMeta metadata) {
        return metadata.getCreationTimestamp() == null ? Instant.MAX : Instant.parse(metadata.getCreationTimestamp());
    }

    private static Policy read(PolicyKind kind, ObjectMeta metadata, JsonNode spec, List<String> problems) {
        PolicyId id = new PolicyId(kind, metadata.getNamespace(), metadata.getName());
        List<String> errors = new ArrayList<>(problems);
        Targets targets = Targets.read(id, spec.path("targetRefs"), errors);
        Attachment attachment = RouteTargets.read(kind, spec, errors);
        String keyPrefix = kind == PolicyKind.CACHE ? spec.path("keyPrefix").asText("") : null;
        Optional<String> badPrefix = Optional.ofNullable(keyPrefix).flatMap(KeyPrefixes::check);
        badPrefix.ifPresent(problem -> errors.add("spec.keyPrefix: " + problem));
        List<ClusterUse> uses = uses(id, spec);
        // The decoder would repeat a bad prefix or an unresolved Secret for each entry.
        PolicyPart part = problems.isEmpty()
                ? part(id, spec, badPrefix.isPresent() ? "valid:" : keyPrefix, errors)
                : PolicyPart.EMPTY;
        return new Policy(
                id,
                metadata(metadata),
                targets,
                attachment,
                uses,
                errors.isEmpty() ? part : PolicyPart.EMPTY,
                new Policy.Validation(
                        errors.isEmpty() ? Accepted.ACCEPTED : Accepted.INVALID, errors, doubts(spec, part)),
                new Policy.Options(
                        spec.path("reportTopKeys").asBoolean(true),
                        keyPrefix,
                        PolicyFragment.isSuspended(spec),
                        emptyRequest(kind, metadata),
                        request(kind, metadata),
                        annotation(metadata, RecordRequest.ANNOTATION)));
    }

    private static List<String> doubts(JsonNode spec, PolicyPart part) {
        List<String> doubts =
                new ArrayList<>(ValueWarnings.ofPolicy(JSON.convertValue(spec, new TypeReference<>() {})));
        if (spec.hasNonNull("jwt")
                && !part.isEmpty()
                && part.limits().values().stream().noneMatch(LimitEntry::usesToken)) {
            doubts.add(
                    "spec.jwt: has no effect, because no limit uses a token; count by {from: Claim, name: sub}, or remove jwt");
        }
        return doubts;
    }

    private static String request(PolicyKind kind, ObjectMeta metadata) {
        return annotation(metadata, kind == PolicyKind.CACHE ? QueueRequest.ANNOTATION : QuotaRequest.ANNOTATION);
    }

    private static String annotation(ObjectMeta metadata, String annotation) {
        return metadata.getAnnotations() == null
                ? ""
                : metadata.getAnnotations().getOrDefault(annotation, "");
    }

    private static PurgeRequest emptyRequest(PolicyKind kind, ObjectMeta metadata) {
        return kind != PolicyKind.CACHE || metadata.getAnnotations() == null
                ? PurgeRequest.NONE
                : new PurgeRequest(metadata.getAnnotations().getOrDefault(PurgeRequest.ANNOTATION, ""));
    }

    /**
     * Returns each place in a spec that names a Redis. The spec may be incomplete.
     *
     * @throws IllegalArgumentException if a reference has an unknown kind
     */
    public static List<ClusterUse> uses(PolicyId id, JsonNode spec) {
        List<ClusterUse> uses = new ArrayList<>();
        Purpose ofPolicy = isPrefixOnly(id, spec) ? Purpose.PREFIX : Purpose.DEFAULT;
        uses.add(new ClusterUse("spec.clusterRef", cluster(id, spec, spec), ofPolicy));
        eachEntry(
                spec,
                id.kind(),
                (section, entry) -> uses.add(new ClusterUse(
                        "spec." + section.field + "." + entry.getKey(),
                        cluster(id, spec, entry.getValue()),
                        purpose(section, entry.getValue()))));
        return uses;
    }

    private static boolean isPrefixOnly(PolicyId id, JsonNode spec) {
        return id.kind() == PolicyKind.CACHE
                && Stream.of(Section.values())
                        .allMatch(section -> spec.path(section.field).isEmpty());
    }

    private static Purpose purpose(Section section, JsonNode entry) {
        boolean behind = section == Section.CACHES
                && CacheEntry.Strategy.WriteBehind.name()
                        .equals(entry.path("strategy").asText());
        if (behind) {
            return Purpose.WRITE_BEHIND;
        }
        return entry.path("onlyCopy").asBoolean() ? Purpose.ONLY_COPY : section.purpose;
    }

    private static ClusterId cluster(PolicyId id, JsonNode spec, JsonNode entry) {
        JsonNode ref = entry.hasNonNull("clusterRef") ? entry.get("clusterRef") : spec.path("clusterRef");
        return ClusterId.of(
                ClusterKind.valueOf(ref.path("kind").asText(ClusterKind.RedisCluster.name())),
                ref.path("namespace").asText(id.namespace()),
                ref.path("name").asText());
    }

    private static PolicyPart part(PolicyId id, JsonNode spec, String keyPrefix, List<String> errors) {
        if (isPrefixOnly(id, spec)) {
            PrefixEntry prefix = new PrefixEntry(cluster(id, spec, spec).text(), keyPrefix);
            return new PolicyPart(Map.of(), Map.of(), Map.of(), Map.of(), Map.of(id.source(), prefix));
        }
        PolicyFragment document = new PolicyFragment(id);
        eachEntry(spec, id.kind(), (section, entry) -> {
            ObjectNode content =
                    document.add(section.field, entry.getKey(), cluster(id, spec, entry.getValue()), entry.getValue());
            if (section.purpose == Purpose.LIMIT) {
                document.limit(content, entry.getKey(), spec);
            } else {
                content.put("keyPrefix", keyPrefix);
                PolicyFragment.removeOverriddenDefaults(content);
            }
        });
        try {
            PolicyDocument read = document.read();
            Map<String, CacheEntry> caches = new TreeMap<>(read.caches());
            if (PolicyFragment.isSuspended(spec)) {
                caches.replaceAll((name, cache) -> PolicyFragment.suspended(cache));
            }
            return new PolicyPart(caches, read.locks(), read.queues(), read.limits());
        } catch (InvalidDocumentException e) {
            // Each limit has a copy of spec.jwt.
            e.errors().stream()
                    .map(error -> "spec." + error.path().replaceFirst("^limits\\.[^.]+\\.jwt\\b", "jwt") + ": "
                            + error.problem())
                    .distinct()
                    .forEach(errors::add);
            return PolicyPart.EMPTY;
        }
    }

    private static void eachEntry(
            JsonNode spec, PolicyKind kind, BiConsumer<Section, Map.Entry<String, JsonNode>> action) {
        for (Section section : Section.values()) {
            if (section.kind == kind) {
                spec.path(section.field).properties().forEach(entry -> action.accept(section, entry));
            }
        }
    }

    private enum Section {
        CACHES(PolicyKind.CACHE, "caches", Purpose.CACHE),
        LOCKS(PolicyKind.CACHE, "locks", Purpose.LOCK),
        QUEUES(PolicyKind.CACHE, "queues", Purpose.QUEUE),
        LIMITS(PolicyKind.RATE_LIMIT, "limits", Purpose.LIMIT);

        private final PolicyKind kind;
        private final String field;
        private final Purpose purpose;

        Section(PolicyKind kind, String field, Purpose purpose) {
            this.kind = kind;
            this.field = field;
            this.purpose = purpose;
        }
    }
}
