package io.redtier.kubectl.status;

/** An object in the output of {@code status}. */
public sealed interface StatusEntry permits ClusterSummary, PolicyState {

    /** Returns false if the object makes the command exit with 3. */
    boolean isWell();
}
