package io.redtier.operator.status;

import io.redtier.crds.conditions.StatusCondition;
import io.redtier.crds.conditions.StatusCondition.Truth;

/** Builds conditions from their names in the API, independently of the catalog. */
public final class TestConditions {

    private TestConditions() {}

    public static StatusCondition isTrue(String type, String reason, String message) {
        return new StatusCondition(type, Truth.TRUE, reason, message);
    }

    public static StatusCondition isFalse(String type, String reason, String message) {
        return new StatusCondition(type, Truth.FALSE, reason, message);
    }

    public static StatusCondition isUnknown(String type, String reason, String message) {
        return new StatusCondition(type, Truth.UNKNOWN, reason, message);
    }
}
