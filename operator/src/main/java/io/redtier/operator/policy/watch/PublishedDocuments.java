package io.redtier.operator.policy.watch;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.compiler.moves.MovedEntries;
import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.DocumentClaims;
import io.redtier.compiler.rules.Generations.Published;
import io.redtier.compiler.rules.KeyClaim;
import io.redtier.compiler.rules.PublishedNames;
import io.redtier.operator.acl.UserSecret;
import io.redtier.operator.policy.model.ClusterObject;
import io.redtier.runtime.document.InvalidDocumentException;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.redtier.runtime.document.Workload;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/** Reads published policy documents from their ConfigMaps. Stateless. */
public final class PublishedDocuments {

    private static final Logger LOG = Logger.getLogger(PublishedDocuments.class);

    private PublishedDocuments() {}

    /** The document in a ConfigMap (may be null), unless it has none that can be read. */
    static Optional<PolicyDocument> parse(ConfigMap map) {
        String json =
                map == null || map.getData() == null ? null : map.getData().get(PublishedNames.DOCUMENT);
        if (json == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(PolicyDocuments.read(json.getBytes(StandardCharsets.UTF_8)));
        } catch (InvalidDocumentException e) {
            LOG.warnf(
                    "%s contains no valid policy document and will be replaced: %s",
                    map.getFullResourceName(), e.getMessage());
            return Optional.empty();
        }
    }

    /** The document in a ConfigMap (may be null) as it was written. */
    public static Optional<Published> publishedIn(ConfigMap map) {
        return parse(map)
                .map(document ->
                        new Published(document.generation(), map.getData().get(PublishedNames.DOCUMENT)));
    }

    /** The RedisClusters that a document names, without aliases. */
    public static Set<ClusterId> clusters(PolicyDocument document) {
        return ClusterId.allOf(document);
    }

    /**
     * A document that counts.
     *
     * @param unproven the Redis servers in it that did not exist, or that neither allowed the namespace nor had the workload's
     *     user. Instances keep the entries on a missing Redis until it exists, but these entries grant nothing
     * @param claims the key prefixes that the workload owns by it
     */
    public record Recalled(PolicyDocument document, Set<ClusterId> unproven, Set<KeyClaim> claims) {}

    /**
     * Loads what was published before this operator started; empty if there is nothing that counts. A document counts only
     * if the workload's users have the rights that it needs: it lies in the workload's own namespace, and who may write
     * there must not get the keys of others by it. Their rights lie in the namespaces of the RedisClusters, and are deleted
     * with these.
     */
    public static Optional<Recalled> load(Workload workload, PolicyWatch watch) {
        Optional<PolicyDocument> document = parse(
                        watch.configMaps().get(workload.namespace(), PublishedNames.configMap(workload)))
                .filter(found -> found.workload().equals(workload))
                .filter(DocumentClaims::areWellFormed)
                .map(found -> withPermittedLocations(found, watch));
        Optional<Recalled> recalled = document.map(found -> recalled(found, watch));
        Optional<KeyClaim> strange = recalled.stream()
                .flatMap(found -> found.claims().stream())
                .filter(claim -> !isAllowed(workload, claim, watch))
                .findFirst();
        strange.ifPresent(claim -> LOG.warnf(
                "The policy document of %s claims the key prefix \"%s\" on %s without permission and will be"
                        + " replaced",
                PublishedNames.text(workload), claim.prefix(), claim.cluster().described()));
        return strange.isPresent() ? Optional.empty() : recalled;
    }

    /** The permission of a released location is revoked before the ConfigMap changes, so the rest still counts. */
    private static PolicyDocument withPermittedLocations(PolicyDocument document, PolicyWatch watch) {
        return document.withPreviousLocations(document.previousLocations().stream()
                .filter(location -> MovedEntries.target(location, document).isPresent())
                .filter(location -> isAllowed(document.workload(), KeyClaim.ofLocation(location), watch))
                .toList());
    }

    private static Recalled recalled(PolicyDocument document, PolicyWatch watch) {
        Workload workload = document.workload();
        TenantAccess access = new TenantAccess(watch, workload.namespace());
        Set<ClusterId> unproven = clusters(document);
        unproven.removeIf(id -> access.allows(id)
                || (watch.cluster(id).isPresent()
                        && userSecret(workload, id, watch).isPresent()));
        return new Recalled(
                document,
                unproven,
                KeyClaim.of(document).stream()
                        .filter(claim ->
                                access.mayClaim(claim.cluster(), claim.prefix()) || isPermitted(workload, claim, watch))
                        .filter(claim -> !unproven.contains(claim.cluster()))
                        .collect(Collectors.toSet()));
    }

    /** Without a password there are no users, and everybody may touch everything anyway. */
    private static boolean isAllowed(Workload workload, KeyClaim claim, PolicyWatch watch) {
        return watch.cluster(claim.cluster()).filter(ClusterObject::isOpen).isPresent()
                || isPermitted(workload, claim, watch);
    }

    private static boolean isPermitted(Workload workload, KeyClaim claim, PolicyWatch watch) {
        return userSecret(workload, claim.cluster(), watch)
                .filter(secret -> UserSecret.grants(secret).permitted().contains(claim.prefix()))
                .isPresent();
    }

    private static Optional<Secret> userSecret(Workload workload, ClusterId cluster, PolicyWatch watch) {
        return Optional.ofNullable(watch.secrets().get(cluster.namespace(), UserSecret.name(cluster.name(), workload)));
    }
}
