package io.redtier.runtime;

/**
 * An event of a job.
 *
 * @param type     what happened
 * @param id       the job's ID
 * @param attempt  the attempt, starting at 1
 * @param progress in percent
 * @param error    why the attempt failed; null unless it did
 * @param result   the JSON of {@link Job#result}; null unless the job completed with a result
 */
public record JobEvent(Type type, String id, int attempt, int progress, String error, String result) {

    /** What happened. */
    public enum Type {
        /** The handler told how far it is. */
        Progress,
        /** It is done. */
        Completed,
        /** An attempt failed; there is another one. */
        Failed,
        /** The last attempt failed. */
        Dead
    }
}
