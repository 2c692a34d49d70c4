package io.redtier.operator.rediscluster.model;

import io.redtier.crds.conditions.Reason;

/** An error that keeps a spec from being applied until a person corrects it: the reason and the remedy. */
public record BlockingError(Reason reason, String message) {}
