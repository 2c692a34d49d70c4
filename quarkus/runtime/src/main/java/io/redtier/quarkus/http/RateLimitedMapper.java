package io.redtier.quarkus.http;

import io.redtier.runtime.RateLimitedException;

/** Answers a request that a limit rejects, usually with 429. */
public class RateLimitedMapper extends ProblemMapper<RateLimitedException> {}
