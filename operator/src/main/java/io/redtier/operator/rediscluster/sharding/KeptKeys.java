package io.redtier.operator.rediscluster.sharding;

import io.redtier.operator.rediscluster.plan.Step;

/**
 * The renaming of keys that a slot migration found on both Redis nodes. It is reported as done, but never planned.
 *
 * @param first describes the first of the keys
 */
public record KeptKeys(String pod, int count, String first) implements Step {

    public static final String PREFIX = "redtier-conflict:";

    @Override
    public String describe() {
        return "Kept " + count + (count == 1 ? " key" : " keys") + " of " + pod + " as " + PREFIX + "*";
    }

    @Override
    public String reason() {
        return first + " had two values after an interrupted slot migration. Restore or delete the kept keys";
    }
}
