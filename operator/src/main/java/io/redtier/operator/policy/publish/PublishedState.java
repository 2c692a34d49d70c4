package io.redtier.operator.policy.publish;

import io.redtier.compiler.rules.ClusterId;
import io.redtier.compiler.rules.Generations;
import io.redtier.compiler.rules.Generations.Published;
import io.redtier.operator.policy.model.UnchangedSince;
import io.redtier.operator.policy.redis.DocumentSigner;
import io.redtier.operator.policy.redis.RedisDocumentSync;
import io.redtier.operator.policy.watch.PublishedDocuments;
import io.redtier.operator.policy.watch.PublishedDocuments.Recalled;
import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocument.PreviousLocation;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Published state of one workload, as the operator remembers it. Not thread-safe: the workload's lock guards it. */
final class PublishedState {

    private final RedisDocumentSync documents;
    private final WorkloadUsers users;
    private final DocumentSigner signer;
    private final Set<ClusterId> clusters = new TreeSet<>();
    private final Set<ClusterId> unproven = new TreeSet<>();
    private final Set<ClusterId> proven = new TreeSet<>();
    private final UnchangedSince unchanged = new UnchangedSince();
    private final VolumeRefresh volumeRefresh = new VolumeRefresh();
    private final Map<PreviousLocation, PreviousLocations.Check> locationChecks = new HashMap<>();
    private PolicyDocument document;
    private String json;

    PublishedState(RedisDocumentSync mirror, WorkloadUsers users, DocumentSigner signer) {
        this.documents = mirror;
        this.users = users;
        this.signer = signer;
    }

    /** From which generation on the policies' parts are as they are. */
    UnchangedSince unchanged() {
        return unchanged;
    }

    Map<PreviousLocation, PreviousLocations.Check> locationChecks() {
        return locationChecks;
    }

    VolumeRefresh volumeRefresh() {
        return volumeRefresh;
    }

    /** Its keys in Redis. */
    RedisDocumentSync documents() {
        return documents;
    }

    /** Its users in Redis. */
    WorkloadUsers users() {
        return users;
    }

    /** Signs what goes to Redis. */
    DocumentSigner signer() {
        return signer;
    }

    /** The document published last; null if there is none. */
    PolicyDocument document() {
        return document;
    }

    /** Returns whether no Redis has a document to withdraw. */
    boolean isInNoRedis() {
        return document == null || (document.clusters().isEmpty() && clusters.isEmpty());
    }

    /** Its generation; 0 if there is none. */
    long generation() {
        return document == null ? 0 : document.generation();
    }

    /** The document as it was written. */
    Optional<Published> published() {
        return document == null ? Optional.empty() : Optional.of(new Published(document.generation(), json));
    }

    /** The RedisClusters that have a key, or may have one. */
    Set<ClusterId> clusters() {
        return clusters;
    }

    /**
     * Notes what was published.
     *
     * @param unremoved clusters that the document doesn't name any more but whose key is still there
     */
    void set(PolicyDocument newDocument, String newJson, Set<ClusterId> named, Set<ClusterId> unremoved) {
        document = newDocument;
        json = newJson;
        clusters.clear();
        clusters.addAll(named);
        clusters.addAll(unremoved);
        proven.retainAll(clusters);
    }

    /** Notes what an earlier operator has published. */
    void recall(Recalled recalled) {
        document = recalled.document();
        json = Generations.json(document);
        clusters.addAll(PublishedDocuments.clusters(document));
        unproven.addAll(recalled.unproven());
        clusters.stream().filter(id -> !unproven.contains(id)).forEach(proven::add);
    }

    /** Returns the Redis servers that are known to have allowed the document. */
    Set<ClusterId> proven() {
        return proven;
    }

    /** The RedisClusters in the document on which nobody has said yet that the workload may have keys there. */
    Set<ClusterId> unproven() {
        return unproven;
    }

    /** Notes that nothing is published. */
    void clear() {
        unproven.clear();
        proven.clear();
        document = null;
        json = null;
        clusters.clear();
    }
}
