package io.redtier.crds.policy;

/** Where the plan of a request comes from. */
public enum PlanSource {
    /** A claim of the verified token. */
    Claim,
    /** A header that a trusted proxy sets. */
    Header
}
