package io.redtier.runtime.invalidation;

import io.redtier.runtime.redis.ScriptBatch;
import java.util.function.Supplier;

/**
 * Completes the invalidation of a {@link Target.Version}.
 *
 * @param marker applies in this process until then
 * @param call   returns the call that stores a new version, or null if the cache stores nothing
 */
public record Renewal(VersionMarker<?> marker, Supplier<ScriptBatch.Call> call) {}
