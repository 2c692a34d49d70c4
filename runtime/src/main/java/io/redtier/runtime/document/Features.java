package io.redtier.runtime.document;

import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * Names the policy features that instances report to the operator. The names are part of the stored formats: a stored
 * document can name each of them in the {@code requires} of a limit, and a reader that lacks the name skips that limit.
 */
@ApiStatus.Internal
public final class Features {
    /** Every instance of version 1.4.0 or later reports this feature, and no instance of an earlier version does. */
    public static final String IGNORE_RELOADS = "ignoreReloads";

    /** The features that this version implements. Never remove a name. */
    public static final Set<String> SUPPORTED = Set.of(
            "jwt",
            "secretKeys",
            "tags",
            "plans",
            "calendar",
            "concurrency",
            "responseCost",
            "notPaths",
            "statuses",
            "byNameOnly",
            "identityHeaders",
            "maxDeadLetters",
            "paused",
            "queueRate",
            "loadLimit",
            "staleIfError",
            "purgeOnOverflow",
            "ignoreQueryParameters",
            IGNORE_RELOADS,
            "recording");

    private Features() {}
}
