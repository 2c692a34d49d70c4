package io.redtier.operator.policy.model;

import java.util.Optional;

/**
 * The state of a namespace's rate limit service. Immutable.
 *
 * @param objectRejection why the API server rejected the Deployment or another object of the service
 * @param podRejection why the API server rejects the pods, for example because of a quota
 */
public record ServiceHealth(int readyPods, Optional<String> objectRejection, Optional<String> podRejection) {

    /** The state in a namespace without the service. */
    public static final ServiceHealth ABSENT = new ServiceHealth(0, Optional.empty(), Optional.empty());
}
