package io.redtier.quarkus.config;

import io.quarkus.runtime.annotations.ConfigGroup;
import io.quarkus.runtime.annotations.ConfigPhase;
import io.quarkus.runtime.annotations.ConfigRoot;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithName;
import io.smallrye.config.WithParentName;
import java.util.Map;
import java.util.Optional;

/** Queues that apply while no policy document is mounted. */
@ConfigMapping(prefix = "redtier.queues")
@ConfigRoot(phase = ConfigPhase.RUN_TIME)
public interface DeclaredQueues {
    /** Queues by name. */
    @WithParentName
    Map<String, Entry> byName();

    /** A queue that the application's properties declare. */
    @ConfigGroup
    interface Entry {
        /** Prefix of the queue's keys in Redis; by default derived from redtier.redis.key-prefix. */
        Optional<String> keyPrefix();

        /** How many jobs a process runs concurrently. */
        Optional<Integer> workers();

        /** After how many failures a job becomes a dead letter. */
        Optional<Integer> maxAttempts();

        /** Delay before the first retry. */
        @WithName("backoff.initial")
        Optional<String> backoffInitial();

        /** Factor by which the delay grows with each retry. */
        @WithName("backoff.factor")
        Optional<Integer> backoffFactor();

        /** Longest delay before a retry. */
        @WithName("backoff.max")
        Optional<String> backoffMax();

        /** How long a worker may send no heartbeat before its job is reassigned. */
        Optional<String> visibilityTimeout();

        /** How long the id of a completed job is remembered. */
        Optional<String> keepCompleted();

        /** How many dead letters are kept. */
        Optional<Integer> maxDeadLetters();

        /** Whether workers start no jobs. */
        Optional<Boolean> paused();

        /** How many jobs may begin per window, across all workers. */
        @WithName("rate.limit")
        Optional<Integer> rateLimit();

        /** The period of the rate. */
        @WithName("rate.window")
        Optional<String> rateWindow();
    }
}
