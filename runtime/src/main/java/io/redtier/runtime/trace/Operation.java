package io.redtier.runtime.trace;

import java.util.function.BiConsumer;

/** The operations that get a span. Jobs follow OpenTelemetry's conventions for messaging. */
public enum Operation {
    CACHE_GET("cache get", "redtier.cache.name"),
    CACHE_LOAD("cache load", "redtier.cache.name"),
    LOCK_ACQUIRE("lock acquire", "redtier.lock.name"),
    LIMIT_CHECK("limit check", "redtier.limit.name"),
    SEMAPHORE_ACQUIRE("semaphore acquire", "redtier.limit.name"),
    JOB_SEND("send", "messaging.destination.name"),
    JOB_PROCESS("process", "messaging.destination.name");

    private final String verb;
    private final String targetAttribute;

    Operation(String verb, String targetAttribute) {
        this.verb = verb;
        this.targetAttribute = targetAttribute;
    }

    /** Returns the name of a span. The target may be null. */
    public String spanName(String target) {
        return target == null ? verb : verb + ' ' + target;
    }

    /** Passes the attributes that a span starts with. The target may be null. */
    public void describe(String target, BiConsumer<String, String> attributes) {
        if (target != null) {
            attributes.accept(targetAttribute, target);
        }
        if (this == JOB_SEND || this == JOB_PROCESS) {
            attributes.accept("messaging.system", "redtier");
            attributes.accept("messaging.operation.name", verb);
            attributes.accept("messaging.operation.type", verb);
        }
    }
}
