package io.redtier.operator.rediscluster.resources;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.inputs.WorkflowInput;
import io.redtier.operator.rediscluster.memory.ClusterMemory;
import io.redtier.operator.rediscluster.memory.ClusterMemory.Slot;
import io.redtier.operator.rediscluster.model.BlockingError;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Skips the workflow, which builds and compares all Kubernetes objects of a RedisCluster, while its inputs are unchanged.
 * The objects themselves are inputs, so drift is corrected immediately. {@code WorkflowInputsTest} fails if the workflow
 * reads a clock or anything else that is not compared here. Thread-safe.
 */
public final class AppliedInputs {

    /** After this time, the workflow runs even with the same inputs. */
    private static final Duration VALID = Duration.ofMinutes(10);

    /** The same, if the workflow has read from the API server. */
    private static final Duration VALID_WITH_UNWATCHED = Duration.ofSeconds(30);

    /** @param inputs may hold passwords */
    private record Applied(List<Object> inputs, WorkflowInput run, Instant until) {
        @Override
        public String toString() {
            return "Applied";
        }
    }

    private final ToLongFunction<Context<RedisCluster>> creations;
    private final Clock clock;
    private final Slot<Applied> last;

    public AppliedInputs(ClusterMemory memory, Clock clock) {
        this(memory, clock, AppliedInputs::creations);
    }

    AppliedInputs(ClusterMemory memory, Clock clock, ToLongFunction<Context<RedisCluster>> creations) {
        this.creations = creations;
        this.last = memory.slot();
        this.clock = clock;
    }

    /** Runs {@code workflow} and returns its error, unless it has recently succeeded with the same inputs. */
    public Optional<BlockingError> ifChanged(
            WorkflowInput input, Context<RedisCluster> context, Supplier<Optional<BlockingError>> workflow) {
        RedisCluster cluster = input.cluster();
        String uid = cluster.getMetadata().getUid();
        List<Object> inputs = Arrays.asList(
                cluster.getMetadata().getResourceVersion(),
                // Earlier phases replace the spec and the status of the working copy.
                cluster.getSpec(),
                cluster.getStatus(),
                versions(context),
                input.state(),
                input.access());
        Applied applied = last.get(uid);
        if (applied != null
                && applied.inputs().equals(inputs)
                && applied.until().isAfter(clock.instant())
                && applied.run().areTrackedReadsCurrent()) {
            return Optional.empty();
        }
        last.remove(uid);
        long created = creations.applyAsLong(context);
        Optional<BlockingError> error = workflow.get();
        // If a created object is deleted again, the inputs are the same as before, but the work is not done.
        if (error.isEmpty() && creations.applyAsLong(context) == created) {
            Duration valid = input.dependsOnUnwatched() ? VALID_WITH_UNWATCHED : VALID;
            last.put(uid, new Applied(inputs, input, clock.instant().plus(valid)));
        }
        return error;
    }

    /** Returns the resource versions of the watched objects of a RedisCluster, by UID. */
    public static Map<String, String> versions(Context<RedisCluster> context) {
        Map<String, String> byUid = new HashMap<>();
        for (Class<? extends HasMetadata> kind : Informers.KINDS) {
            for (HasMetadata object : context.getSecondaryResources(kind)) {
                byUid.put(object.getMetadata().getUid(), object.getMetadata().getResourceVersion());
            }
        }
        return byUid;
    }

    private static long creations(Context<RedisCluster> context) {
        long creations = 0;
        for (Class<? extends HasMetadata> kind : Informers.KINDS) {
            for (Object source : context.eventSourceRetriever().getEventSourcesFor(kind)) {
                creations += source instanceof OwnedObjects<?> objects ? objects.creations() : 0;
            }
        }
        return creations;
    }
}
