package io.redtier.operator.policy.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.redtier.compiler.rules.Policy;
import io.redtier.compiler.rules.Resolution.Decision;
import io.redtier.compiler.rules.Resolution.InForce;
import io.redtier.crds.conditions.PolicyConditions.Accepted;
import io.redtier.crds.policy.PolicyStatus;
import io.redtier.crds.policy.PublishedDocument;
import io.redtier.runtime.document.PolicyDocument;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * The first document of a workload that holds a policy as it is now, and the RedisClusters that it names. Later ones
 * differ in what other policies say, so an instance with one of them runs this policy, and its status need not change
 * with theirs.
 *
 * @param revision of that document
 * @param generation of that document
 * @param time when the policy came into force as it is in force now, in seconds (RFC 3339)
 */
record EffectiveSince(String revision, long generation, String time) {

    /**
     * What {@code before}, which may be null, says, if the policy has not changed since; else the present document. Pure.
     *
     * @param decision about the policy for the document's workload
     * @param unchangedSince an earlier generation than this one says something else of it
     */
    static EffectiveSince of(
            Policy policy,
            Decision decision,
            PolicyDocument document,
            long unchangedSince,
            PolicyStatus before,
            Instant now) {
        Optional<PublishedDocument> known = known(document, before);
        boolean same = before != null
                && decision.inForce() == InForce.CURRENT
                && Long.valueOf(policy.metadata().generation()).equals(before.getObservedGeneration())
                && Accepted.TYPE
                        .findIn(before.getConditions())
                        .map(Condition::getStatus)
                        .filter("True"::equals)
                        .isPresent();
        Optional<PublishedDocument> first = known.filter(published -> same
                && published.getGeneration() >= unchangedSince
                && published.getGeneration() <= document.generation());
        String revision = first.map(PublishedDocument::getRevision).orElse(document.revision());
        long generation = first.map(PublishedDocument::getGeneration).orElse(document.generation());
        // What is left of a rejected policy is as it was, whatever others change in the document.
        String time = known.filter(published -> decision.inForce() == InForce.EARLIER
                        || (published.getGeneration() == generation
                                && published.getRevision().equals(revision)))
                .map(PublishedDocument::getSince)
                .orElseGet(() -> now.truncatedTo(ChronoUnit.SECONDS).toString());
        return new EffectiveSince(revision, generation, time);
    }

    private static Optional<PublishedDocument> known(PolicyDocument document, PolicyStatus before) {
        return Optional.ofNullable(before).map(PolicyStatus::getDocuments).orElse(List.of()).stream()
                .filter(known -> known.getKind().equals(document.workload().kind()))
                .filter(known -> known.getName().equals(document.workload().name()))
                .filter(known -> known.getGeneration() != null && known.getRevision() != null)
                .findFirst();
    }
}
