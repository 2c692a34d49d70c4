package io.redtier.operator.rediscluster.plan;

import io.redtier.crds.conditions.Reason;

/**
 * An issue that a running Redis reports, and that keeps it from serving all clients. Immutable.
 *
 * @param message what is wrong and what to do, to be read after the name of the pod
 */
public record NodeIssue(Reason reason, String message) {}
