package io.redtier.runtime.recording.format;

import java.util.List;

/**
 * What one instance has recorded of one limit.
 *
 * @param threshold {@code sampled} has all requests of the subjects whose hash is at most this
 * @param requests  the exact number, of all subjects
 * @param heavy     the requests of the busiest subjects, whatever their hash; a subject's earliest requests may be missing
 */
public record LimitSample(
        String name, long threshold, long requests, List<RequestRun> sampled, List<RequestRun> heavy) {}
