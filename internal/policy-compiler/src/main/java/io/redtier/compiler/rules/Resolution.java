package io.redtier.compiler.rules;

import io.redtier.runtime.document.PolicyDocument;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decisions and document for one workload. Immutable.
 *
 * @param decisions about each policy that is not being deleted
 * @param document what is to be published, with generation 0; empty if nothing is to be
 */
public record Resolution(Map<PolicyId, Decision> decisions, Optional<PolicyDocument> document) {

    public Resolution {
        decisions = Map.copyOf(decisions);
    }

    /** Those of the policies that have a part in the document. */
    public List<Policy> inForce(List<Policy> policies) {
        return policies.stream()
                .filter(policy -> decisions.containsKey(policy.id()))
                .filter(policy -> decisions.get(policy.id()).inForce() != InForce.NOTHING)
                .toList();
    }

    /** Returns the policies that own the published objects: those in effect, or all if the document has none of them. */
    public List<Policy> owners(List<Policy> policies) {
        List<Policy> inForce = inForce(policies);
        return inForce.isEmpty() ? decided(policies) : inForce;
    }

    /** Returns the policies that are not being deleted. */
    public List<Policy> decided(List<Policy> policies) {
        return policies.stream()
                .filter(policy -> decisions.containsKey(policy.id()))
                .toList();
    }

    /** What of a policy is in force. */
    public enum InForce {
        /** What its spec says now. */
        CURRENT,
        /** What it said when it was accepted last. */
        EARLIER,
        NOTHING
    }

    /**
     * About one policy.
     *
     * @param acceptance whether its present spec is accepted for this workload
     * @param inForce what of it is in the document
     */
    public record Decision(Acceptance acceptance, InForce inForce) {}
}
