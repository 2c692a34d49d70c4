package io.redtier.quarkus.http;

import io.redtier.runtime.LoadRejectedException;

/** Answers 503 when a cache's load limit rejects a call. */
public class LoadRejectedMapper extends ProblemMapper<LoadRejectedException> {}
