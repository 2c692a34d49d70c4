package io.redtier.operator.rediscluster.redis.steps;

import io.redtier.operator.rediscluster.plan.Step;

/**
 * The nodes have chosen a primary themselves since the plan was made: the step was not carried out and is not needed.
 */
public final class StalePlanException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    StalePlanException(Step step) {
        super(step.describe() + " was skipped: its nodes now replicate from a different primary");
    }
}
